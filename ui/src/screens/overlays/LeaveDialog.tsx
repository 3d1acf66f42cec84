// Asks before the user leaves a topic. An owner or the last admin first hears what the others lose.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { OnComputer } from "../../components/OnComputer";
import { Tick } from "../../components/Tick";
import { useRead } from "../../components/useRead";
import { isMember } from "../../domain/groups";
import { isolated, nameOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, TopicView } from "../../ipc/bindings";
import { closeTopic } from "../../stores/posts/actions";
import { forgetUnsent } from "../../stores/writing/outbox";
import { useToasts } from "../../stores/app/toasts";
import { useTopics } from "../../stores/topics/topics";
import { useUnheard } from "../../stores/private/unheard";
import { OnlyCopies, useOnlyHere } from "../files/OnlyCopies";
import { Unconfirmed } from "../private/Unconfirmed";

export function LeaveDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.private.leave;
  const { id } = topic;
  const isPrivate = topic.visibility === "private";
  const { value: preview, error: unread } = useRead(isPrivate ? ipc.leavePreview : null, [id]);
  const [notLeft, setNotLeft] = useState<AppError | null>(null);
  const error = notLeft ?? unread;
  // A public topic that was left is in no list, so this is the place to erase it.
  const [erases, setErases] = useState(false);
  const isLoading = isPrivate && preview === null && error === null;
  const leave = async () => {
    const failed = await useTopics.getState().leave(id);
    if (failed !== null) {
      setNotLeft(failed);
      return;
    }
    closeTopic(id);
    onClose();
    if (erases) await erase(topic);
    else if (isMember(topic)) await sayWhetherHeard(topic);
  };
  const others = preview?.others ?? 0;
  return (
    <Dialog
      isNarrow
      title={t.leaveTitle(isolated(titleOf(topic)))}
      onClose={onClose}
      startsOnCancel
      action={
        <Button look="danger" disabled={isLoading} onClick={() => void leave()}>
          {t.leaveDo}
        </Button>
      }
    >
      <p className="dialog-text">
        {!isPrivate ? t.leaveText : isMember(topic) ? p.text : p.onlyHere}
      </p>
      {isPrivate ? null : ipc.can("topic.erase") ? (
        <Tick isOn={erases} onChange={setErases}>
          {t.leaveErase}
        </Tick>
      ) : (
        <OnComputer command={`topic erase id:${id}`}>{t.private.erase.afterLeaving}</OnComputer>
      )}
      {erases ? <FilesAtStake topic={id} /> : null}
      <WaitingRequests topic={id} />
      {isMember(topic) ? <OwnMessages topic={id} /> : null}
      {preview?.has_owner_key === false ? <Notice kind="info">{p.cannot}</Notice> : null}
      {preview?.is_owner === true && (others > 0 || !preview.has_owner_key) ? (
        <Notice kind="warn">{p.owner(others)}</Notice>
      ) : null}
      {preview?.is_last_admin === true && others > 0 ? (
        <Notice kind="warn">{p.lastAdmin}</Notice>
      ) : null}
      {preview?.has_owner_key === true ? <Notice kind="info">{p.keyStays}</Notice> : null}
      {error === null ? null : <ErrorNotice error={error} title={t.notLeft} />}
    </Dialog>
  );
}

function WaitingRequests({ topic }: { topic: string }) {
  const p = useText().devices.sent;
  const { value: sent } = useRead(ipc.sentRequests, []);
  const waiting = (sent ?? []).filter((one) => one.through.includes(topic) && !one.is_undelivered);
  return waiting.map((one) => {
    const name = isolated(nameOf(one.to));
    return (
      <Notice key={`${one.topic_id} ${one.to.pubkey}`} kind="warn">
        {one.is_talk ? p.talkWaits(name) : p.inviteWaits(name, isolated(one.topic))}
      </Notice>
    );
  });
}

function OwnMessages({ topic }: { topic: string }) {
  const p = useText().mailbox;
  const messages = useRead(ipc.unconfirmed, [topic]).value ?? [];
  return <Unconfirmed title={p.unconfirmed(messages.length)} messages={messages} />;
}

function FilesAtStake({ topic }: { topic: string }) {
  return <OnlyCopies count={useOnlyHere(topic)} where="here" />;
}

async function erase(topic: TopicView): Promise<void> {
  const failed = await useTopics.getState().erase(topic.id);
  // The node knows nothing of a topic without events.
  if (failed !== null && failed.code !== "not_joined") {
    useToasts
      .getState()
      .show({ kind: "error", text: (t) => t.private.erase.failed, error: failed });
    return;
  }
  forgetUnsent(topic.id);
  const name = isolated(titleOf(topic));
  useToasts.getState().show({ kind: "done", text: (t) => t.private.erase.done(name) });
}

async function sayWhetherHeard(topic: TopicView): Promise<void> {
  const [id, name] = [topic.id, titleOf(topic)];
  // The topic is left, so a failure only loses the toast.
  const view = await ipc.heard(id).catch(() => null);
  if (view === null || (!view.heard && !view.has_others)) return;
  if (!view.heard) useUnheard.getState().watch(view);
  useToasts.getState().show({
    kind: view.heard ? "done" : "trying",
    text: ({ private: p }) => p.leave[view.heard ? "heard" : "unheard"](isolated(name)),
    key: `heard ${id}`,
  });
}
