// Leads to the mailbox where a user misses one. It switches nothing on.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Notice } from "../../components/Notice";
import { lacksMailbox } from "../../domain/mailbox";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { keep, kept } from "../../stores/app/storage";
import { useView } from "../../stores/app/view";
import { useRosterOf } from "../../stores/private/roster";

const isTrue = (value: unknown): value is boolean => value === true;

function open(topic: TopicView): void {
  useView.getState().setOverlay({ kind: "mailbox", topic: topic.id });
}

/** Draws nothing if the topic has a mailbox, or can have none. */
export function MailboxLink({ topic }: { topic: TopicView }) {
  const p = useText().mailbox.offer;
  if (!lacksMailbox(topic)) return null;
  return (
    <button type="button" className="link" onClick={() => open(topic)}>
      {p.open}
    </button>
  );
}

/** Asks an admin once, when somebody has joined. */
export function FirstOffer({ topic, onAnswered }: { topic: TopicView; onAnswered: () => void }) {
  const p = useText().mailbox.offer;
  const key = `mailbox-offered.${topic.id}`;
  const [answered, setAnswered] = useState<string | null>(null);
  const roster = useRosterOf(topic.id);
  const isDue = roster?.access === "admin" && roster.members.length > 1 && topic.talk === undefined;
  const isNew = lacksMailbox(topic) && topic.mailbox?.declined == null;
  if (!isDue || !isNew || answered === key || kept(key, isTrue, false)) return null;
  const answer = (isWanted: boolean) => {
    keep(key, true);
    setAnswered(key);
    onAnswered();
    if (isWanted) open(topic);
  };
  return (
    <div className="timeline-notice">
      <Notice kind="info">
        <p>{p.why}</p>
        <div className="notice-actions">
          <Button size="small" onClick={() => answer(true)}>
            {p.open}
          </Button>
          <Button size="small" look="quiet" onClick={() => answer(false)}>
            {p.later}
          </Button>
        </div>
      </Notice>
    </div>
  );
}
