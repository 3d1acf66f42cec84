// Asks before the user leaves a topic. An owner or the last admin first hears what the others lose.
import { useEffect, useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { isolated } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, LeavePreview, TopicView } from "../../ipc/bindings";
import { useTimeline } from "../../stores/timeline";
import { useTopics } from "../../stores/topics";
import { useView } from "../../stores/view";

export function LeaveDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.private.leave;
  const { id } = topic;
  const isPrivate = topic.visibility === "private";
  const [preview, setPreview] = useState<LeavePreview | null>(null);
  const [error, setError] = useState<AppError | null>(null);
  useEffect(() => {
    if (!isPrivate) return;
    ipc.leavePreview(id).then(setPreview, (thrown: unknown) => {
      setError(ipc.errorOf(thrown));
    });
  }, [id, isPrivate]);
  const isLoading = isPrivate && preview === null && error === null;
  const leave = async () => {
    const failed = await useTopics.getState().leave(id);
    if (failed !== null) {
      setError(failed);
      return;
    }
    useTimeline.getState().forget(id);
    useView.getState().openTopic(useTopics.getState().topics[0]?.id ?? null);
    onClose();
  };
  const others = preview?.others ?? 0;
  return (
    <Dialog
      isNarrow
      title={t.leaveTitle(isolated(topic.name))}
      onClose={onClose}
      footer={
        <>
          <Button data-first-focus onClick={onClose}>
            {t.cancel}
          </Button>
          <Button look="danger" disabled={isLoading} onClick={() => void leave()}>
            {t.leaveDo}
          </Button>
        </>
      }
    >
      <p className="dialog-text">{isPrivate ? p.text : t.leaveText}</p>
      {isPrivate ? <Notice kind="info">{p.cannot}</Notice> : null}
      {preview?.is_owner === true ? <Notice kind="warn">{p.owner(others)}</Notice> : null}
      {preview?.is_last_admin === true && others > 0 ? (
        <Notice kind="warn">{p.lastAdmin}</Notice>
      ) : null}
      {preview?.has_owner_key === true ? <Notice kind="info">{p.keyStays}</Notice> : null}
      {error === null ? null : <ErrorNotice error={error} title={t.notLeft} />}
    </Dialog>
  );
}
