// The reserved line above the composer: who is typing, or else why the user's post still waits.
import { useHasPassed } from "../../components/useHasPassed";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useTyping } from "../../stores/people/presence";
import { MailboxLink } from "../mailbox/Offer";

/** A post waits this long before the line explains why. */
const EXPLAIN_AFTER_MS = 60_000;
const NAMED_MAX = 3;

type StatusLineProps = {
  topic: TopicView;
  /** Since when a post waits for somebody to come online; null if none does. */
  waitingSince: number | null;
};

export function StatusLine({ topic, waitingSince }: StatusLineProps) {
  const c = useText().conversation;
  const typists = useTyping(topic.id);
  const isLong = useHasPassed(waitingSince, EXPLAIN_AFTER_MS);
  const names = typists.slice(0, NAMED_MAX).map((one) => isolated(nameOf(one)));
  return (
    <div className="status-line">
      {names.length === 0 ? null : (
        <p className="typing" aria-hidden="true">
          <svg width="20" height="6" viewBox="0 0 20 6">
            <circle cx="3" cy="3" r="2.2" />
            <circle cx="10" cy="3" r="2.2" opacity="0.7" />
            <circle cx="17" cy="3" r="2.2" opacity="0.4" />
          </svg>
          <span className="ellipsis">{c.typing(names, typists.length - names.length)}</span>
        </p>
      )}
      <p className="why-waiting" aria-live="polite">
        {isLong && names.length === 0 ? (
          <>
            {c.whyWaiting[topic.talk === undefined ? topic.visibility : "talk"]}{" "}
            <MailboxLink topic={topic} />
          </>
        ) : null}
      </p>
    </div>
  );
}
