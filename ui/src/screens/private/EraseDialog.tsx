// Asks before the posts, the log and the keys of a private topic are deleted from this device. Nothing
// can be erased before it is known whether an owner key goes.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isolated, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { closeTopic } from "../../stores/posts/actions";
import { forgetUnsent } from "../../stores/writing/outbox";
import { hasOwnerKey } from "../../stores/topics/left";
import { useToasts } from "../../stores/app/toasts";
import { useTopics } from "../../stores/topics/topics";
import { useUnheard } from "../../stores/private/unheard";
import { OnlyCopies, useOnlyHere } from "../files/OnlyCopies";
import { LockedTitle } from "./LockedTitle";

export function EraseDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.private.erase;
  const { id } = topic;
  const name = isolated(titleOf(topic));
  const { value: isOwner, error: unread } = useRead(hasOwnerKey, [id]);
  const { isBusy, error: notErased, ask } = useAsking({ keepsError: true });
  const error = notErased ?? unread;
  const onlyHere = useOnlyHere(id);
  const isUnheard = useUnheard((store) => store.topics.some((one) => one.topic_id === id));
  const erase = async () => {
    const failed = await useTopics.getState().erase(id);
    if (failed !== null) return failed;
    forgetUnsent(id);
    closeTopic(id);
    onClose();
    useToasts.getState().show({ kind: "done", text: (now) => now.private.erase.done(name) });
  };
  return (
    <Dialog
      isNarrow
      title={<LockedTitle text={p.title(name)} name={titleOf(topic)} />}
      onClose={onClose}
      startsOnCancel
      action={
        <Button
          look="danger"
          disabled={isOwner === null || onlyHere === null}
          aria-busy={isBusy}
          onClick={() => void ask(erase)}
        >
          {p.do}
        </Button>
      }
    >
      <p className="dialog-text">{p.text}</p>
      {isOwner === true ? <Notice kind="warn">{p.ownerKey(name)}</Notice> : null}
      <OnlyCopies count={onlyHere} where="here" />
      {isUnheard ? <Notice kind="warn">{p.unheard}</Notice> : null}
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </Dialog>
  );
}
