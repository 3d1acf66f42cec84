// Chooses how long the new messages of a topic last, and names the risk.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { daysOf, RECOMMENDED_TIMER_MS, timerOf, TIMERS_MS } from "../../domain/timer";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useTopics } from "../../stores/topics/topics";
import { useEdited } from "../../components/useEdited";

export function TimerDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const text = useText();
  const t = text.timer;
  const { value: chosen, set: setChosen, isChanged } = useEdited(timerOf(topic));
  const { isBusy, error, ask } = useAsking();
  // A script may have set another time.
  const choices = [...new Set([0, ...TIMERS_MS, timerOf(topic)])].sort((a, b) => a - b);
  const save = async () => {
    if (isChanged) await ipc.setTimer(topic.id, chosen);
    // The composer must have the new timer before the next message.
    await useTopics.getState().load();
    onClose();
  };
  return (
    <Dialog
      isNarrow
      title={t.title}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{text.cancel}</Button>
          <Button look="main" aria-busy={isBusy} onClick={() => void ask(save)}>
            {t.save}
          </Button>
        </>
      }
    >
      <div className="timer-form">
        <fieldset className="question">
          <legend className="setting-label">{t.choose}</legend>
          {choices.map((ms) => (
            <label key={ms} className="choice">
              <input
                type="radio"
                name="timer"
                checked={ms === chosen}
                data-first-focus={ms === chosen ? true : undefined}
                onChange={() => setChosen(ms)}
              />
              {ms === 0 ? t.off : t.time(daysOf(ms))}
              {ms === RECOMMENDED_TIMER_MS ? t.recommended : null}
            </label>
          ))}
        </fieldset>
        {chosen === 0 ? null : (
          <Notice kind="warn">
            {t.risk(daysOf(chosen))} {daysOf(chosen) === 1 ? t.dayRisk : null}
          </Notice>
        )}
        <p className="help">{t.about}</p>
        {error === null ? null : <ErrorNotice error={error} title={t.notSet} />}
      </div>
    </Dialog>
  );
}
