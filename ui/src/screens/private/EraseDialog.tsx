// Asks before the posts, the log and the keys of a private topic are deleted from this device. Nothing
// can be erased before it is known whether an owner key goes.
import { useEffect, useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { isolated, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, TopicView } from "../../ipc/bindings";
import { closeTopic } from "../../stores/actions";
import { useDrafts } from "../../stores/drafts";
import { hasOwnerKey } from "../../stores/left";
import { useToasts } from "../../stores/toasts";
import { useTopics } from "../../stores/topics";
import { useUnheard } from "../../stores/unheard";
import { OnlyCopies, useOnlyHere } from "../files/OnlyCopies";
import { LockedTitle } from "./LockedTitle";

export function EraseDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.private.erase;
  const { id } = topic;
  const name = isolated(titleOf(topic));
  const [isOwner, setOwner] = useState<boolean | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<AppError | null>(null);
  const onlyHere = useOnlyHere(id);
  const isUnheard = useUnheard((store) => store.topics.some((one) => one.topic_id === id));
  useEffect(() => {
    hasOwnerKey(id).then(setOwner, (thrown: unknown) => {
      setError(ipc.errorOf(thrown));
    });
  }, [id]);
  const erase = async () => {
    if (isBusy) return;
    setBusy(true);
    const failed = await useTopics.getState().erase(id);
    setBusy(false);
    setError(failed);
    if (failed !== null) return;
    useDrafts.getState().forget(id);
    closeTopic(id);
    onClose();
    useToasts.getState().show({ kind: "done", text: (now) => now.private.erase.done(name) });
  };
  return (
    <Dialog
      isNarrow
      title={<LockedTitle text={p.title(name)} name={titleOf(topic)} />}
      onClose={onClose}
      footer={
        <>
          <Button data-first-focus onClick={onClose}>
            {t.cancel}
          </Button>
          <Button
            look="danger"
            disabled={isOwner === null || onlyHere === null}
            aria-busy={isBusy}
            onClick={() => void erase()}
          >
            {p.do}
          </Button>
        </>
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
