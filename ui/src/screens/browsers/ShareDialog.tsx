// Asks into which topic's draft a share goes.
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { countOf } from "../../domain/files";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import { useOwn } from "../../stores/app/app";
import { kindOf } from "../../stores/files/attachments";
import { draftShare, dropShare, type Share } from "../../stores/browser/share";
import { useTopics } from "../../stores/topics/topics";
import { NOTES, Targets } from "../overlays/ForwardDialog";

export function ShareDialog({ share }: { share: Share }) {
  const t = useText();
  const own = useOwn()?.pubkey ?? "";
  const { error, ask } = useAsking();
  const { text, files } = share;
  const kinds = files.map(({ type }) => kindOf(type));
  const choose = (id: string) =>
    ask(async () => {
      if (id !== NOTES) return draftShare(share, id);
      const notes = await ipc.talk(own);
      useTopics.getState().set(await ipc.topics());
      return draftShare(share, notes.id);
    });
  return (
    <Dialog isNarrow title={t.outbox.share.title} onClose={dropShare}>
      <div className="share-content">
        {files.length === 0 ? null : <p>{countOf(kinds, t.files.counted) ?? files[0]?.name}</p>}
        {text === "" ? null : <p dir="auto">{text}</p>}
      </div>
      <Targets chosen={null} help={t.outbox.share.help} onChoose={(id) => void choose(id)} />
      {error === null ? null : <ErrorNotice error={error} title={t.files.notAttached} />}
    </Dialog>
  );
}
