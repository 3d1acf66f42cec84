// Above a composer: the topic's timer, who has changed it, and how many own messages missed it or ended
// unconfirmed. A dialog that posts into a topic shows only the timer.
import { Timer } from "lucide-react";
import { isolated, nameOf } from "../domain/names";
import { daysOf } from "../domain/timer";
import { useText } from "../i18n";
import * as ipc from "../ipc";
import type { TimerView, TopicId, TopicView } from "../ipc/bindings";
import { useApp } from "../stores/app/app";
import { useView } from "../stores/app/view";
import { attempt } from "../stores/files/files";
import { showPostById } from "../stores/posts/navigation";
import { useTopics } from "../stores/topics/topics";
import { Button } from "./Button";
import { Notice } from "./Notice";

export function TimerLine({ id, onDismissed }: { id: TopicId; onDismissed: () => void }) {
  const t = useText().timer;
  const topic = useTopics((store) => store.topics.find((one) => one.id === id));
  const own = useApp(({ state }) => (state.stage === "ready" ? state.status.author.pubkey : null));
  if (topic === undefined) return null;
  const { timer, timer_change: change, expired_unconfirmed: unconfirmed } = topic;
  const button = (revision: string | null, count: number) => {
    const dismiss = () => {
      onDismissed();
      void attempt(
        (text) => text.timer.notDismissed,
        () => ipc.dismissTimerNotices(id, revision, count),
      );
    };
    return (
      <Button size="small" onClick={dismiss}>
        {t.dismiss}
      </Button>
    );
  };
  const describe = ({ by, duration_ms: ms }: TimerView) => {
    const name = by.pubkey === own ? t.ownDevice : t.person(isolated(nameOf(by)));
    return ms === 0 ? t.turnedOff(name) : t.changed(name, daysOf(ms));
  };
  const missed = change?.missed_posts ?? [];
  const [newestMissed] = missed;
  return (
    <>
      {newestMissed === undefined ? null : (
        <Notice
          kind="warn"
          isAlert
          actions={
            <Button
              size="small"
              onClick={() => {
                showPostById(id, newestMissed);
              }}
            >
              {t.showMissed}
            </Button>
          }
        >
          {t.ownMissed(missed.length)}
        </Notice>
      )}
      {unconfirmed === undefined ? null : (
        <Notice kind="warn" actions={button(null, unconfirmed)}>
          {t.unconfirmed(unconfirmed)}
        </Notice>
      )}
      {change === undefined ? null : (
        <Notice kind="info" isAlert actions={button(change.revision, 0)}>
          {describe(change)}
        </Notice>
      )}
      {timer === undefined ? null : (
        <button
          type="button"
          className="timer-line"
          aria-haspopup="dialog"
          onClick={() => useView.getState().setOverlay({ kind: "timer", topic: id })}
        >
          <TimerLabel timer={timer} />
        </button>
      )}
    </>
  );
}

/**
 * The timer of the topic that a dialog posts into, for its footer. It is no button, since the timer's
 * dialog would replace this one. The element stays while empty, so that screen readers announce a change.
 */
export function TargetTimer({ topic }: { topic: TopicView | undefined }) {
  return (
    <p className="timer-line target-timer grow" role="status">
      {topic?.timer === undefined ? null : <TimerLabel timer={topic.timer} />}
    </p>
  );
}

function TimerLabel({ timer }: { timer: TimerView }) {
  const t = useText().timer;
  return (
    <>
      <Timer size={14} strokeWidth={2} aria-hidden="true" />
      {t.composer(daysOf(timer.duration_ms))}
    </>
  );
}
