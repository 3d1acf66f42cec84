// In place of the composer, in a private topic that its owner has recreated.
import { Button } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { ReplacedView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

/** Before the user has chosen. */
export function Replaced({ topic, replaced }: { topic: string; replaced: ReplacedView }) {
  const t = useText();
  const p = t.moves;
  const { isBusy, error, ask } = useAsking();
  const name = isolated(nameOf(replaced.by));
  const isOwn = useOwn()?.pubkey === replaced.by.pubkey;
  const next = replaced.new_topic_id;
  const isWaiting = replaced.waits_for !== undefined;
  const howToJoin = isOwn ? p.pairAgain : p.askForInvite(name);
  const advice = isWaiting ? p.waitsToBeLetIn(name) : howToJoin;
  const goOn = () => {
    const { setOverlay } = useView.getState();
    setOverlay(next === null ? { kind: "join", as: "invite" } : { kind: "move", topic: next });
  };
  const stay = async () => {
    const old = await useTopics.getState().stay(topic);
    return "code" in old ? old : null;
  };
  return (
    <div className="timeline-over timeline-replaced" data-arrows="4">
      <Notice kind="warn">
        <p>{p.recreated(name)}</p>
        {isOwn ? <p>{p.inYourName}</p> : null}
        {next === null ? <p>{advice}</p> : null}
        <div className="notice-actions">
          {isWaiting ? null : (
            <Button size="small" look="main" onClick={goOn}>
              {next === null ? t.private.add.invite : p.move}
            </Button>
          )}
          <Button size="small" aria-busy={isBusy} onClick={() => void ask(stay)}>
            {p.stay}
          </Button>
        </div>
      </Notice>
      {error === null ? null : <ErrorNotice error={error} />}
    </div>
  );
}

/** After the move. */
export function MovedAway({ to, isRunning }: { to: string; isRunning: boolean }) {
  const p = useText().moves;
  const open = () => {
    useView.getState().openTopic(to);
  };
  return (
    <div className="timeline-over" data-arrows="4">
      <p>{isRunning ? p.hasMoved : p.hasStopped}</p>
      <div className="device-buttons">
        <Button size="small" onClick={open}>
          {p.openNew}
        </Button>
      </div>
    </div>
  );
}
