// Asks into which topic's draft a share goes.
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { countOf } from "../../domain/files";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import { kindOf } from "../../stores/files/attachments";
import { draftShare, dropShare, type Share } from "../../stores/browser/share";
import { useTopics } from "../../stores/topics/topics";
import { Targets, topicOf, type Target } from "../overlays/ForwardDialog";

export function ShareDialog({ share }: { share: Share }) {
  const t = useText();
  const { error, ask } = useAsking();
  const { text, files } = share;
  const kinds = files.map(({ type }) => kindOf(type));
  const choose = (target: Target) =>
    ask(async () => {
      const topic = await topicOf(target);
      if (topic === null) return;
      if ("person" in target) useTopics.getState().set(await ipc.topics());
      return draftShare(share, topic);
    });
  return (
    <Dialog isNarrow title={t.outbox.share.title} onClose={dropShare}>
      <div className="share-content">
        {files.length === 0 ? null : <p>{countOf(kinds, t.files.counted) ?? files[0]?.name}</p>}
        {text === "" ? null : <p dir="auto">{text}</p>}
      </div>
      <Targets
        chosen={null}
        help={t.outbox.share.help}
        onChoose={(target) => void choose(target)}
      />
      {error === null ? null : <ErrorNotice error={error} title={t.files.notAttached} />}
    </Dialog>
  );
}
