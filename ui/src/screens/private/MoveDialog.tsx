// The questions before a move to a recreated topic, and before its undoing. `topic` is the new one.
import { History, Phone, TriangleAlert, Undo2 } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isolated, nameOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, TopicView } from "../../ipc/bindings";
import { useToasts } from "../../stores/app/toasts";
import { useTopic, useTopicName, useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { Fact } from "./RemoveDialog";
import { SafetyWords } from "./SafetyWords";

type MoveProps = { topic: string; onClose: () => void };

/** Opens the topic that an answer leads to, which closes the dialog. Returns the error of a failed answer. */
function arrive(answer: TopicView | AppError, done?: (t: Text) => string): AppError | null {
  if ("code" in answer) return answer;
  useView.getState().openTopic(answer.id);
  if (done !== undefined) useToasts.getState().show({ kind: "done", text: done });
  return null;
}

const QUOTED_MAX = 5;
const QUOTE_CHARS = 40;

/** The user's messages and values that the move leaves behind. */
function LeftBehind({ texts }: { texts: readonly string[] }) {
  const p = useText().moves;
  if (texts.length === 0) return null;
  const quotes = texts.slice(0, QUOTED_MAX).map((text) => {
    const start = Array.from(text).slice(0, QUOTE_CHARS).join("");
    return `“${isolated(start === text ? text : `${start}…`)}”`;
  });
  return <Fact icon={TriangleAlert}>{[p.leftBehind(texts.length), ...quotes].join(" ")}</Fact>;
}

/** No button has the first focus: the dialog may open by itself while the user types. */
export function MoveDialog({ topic, onClose }: MoveProps) {
  const p = useText().moves;
  const { value: offer, error: unread } = useRead(ipc.moveOffer, [topic]);
  const { isBusy, error, ask } = useAsking();
  const oldName = isolated(useTopicName(useTopic(topic)?.replaces?.topic_id ?? topic));
  const move = async () => arrive(await useTopics.getState().move(topic), (t) => t.moves.done);
  const stay = async () => arrive(await useTopics.getState().stay(topic));
  const failure = error ?? unread;
  const name = offer === null ? "" : isolated(nameOf(offer.by));
  return (
    <Dialog
      title={p.title}
      onClose={onClose}
      footer={
        <>
          <Button onClick={() => void ask(stay)}>{p.stay}</Button>
          <Button
            look="main"
            disabled={offer === null}
            aria-busy={isBusy}
            onClick={() => void ask(move)}
          >
            {p.move}
          </Button>
        </>
      }
    >
      {offer === null ? null : (
        <>
          <ul className="facts-list">
            <Fact icon={History}>{p.does(name, oldName)}</Fact>
            <LeftBehind texts={offer.unconfirmed} />
            {offer.words === null ? null : <Fact icon={Phone}>{p.compare(name)}</Fact>}
          </ul>
          {offer.words === null ? null : <SafetyWords words={offer.words} />}
        </>
      )}
      {failure === null ? null : <ErrorNotice error={failure} />}
    </Dialog>
  );
}

export function UndoMoveDialog({ topic, onClose }: MoveProps) {
  const t = useText();
  const p = t.moves.undo;
  const { isBusy, error, ask } = useAsking();
  const undo = async () =>
    arrive(await useTopics.getState().undoMove(topic), (now) => now.moves.undo.done);
  return (
    <Dialog
      isNarrow
      title={p.title}
      onClose={onClose}
      footer={
        <>
          <Button data-first-focus onClick={onClose}>
            {t.cancel}
          </Button>
          <Button aria-busy={isBusy} onClick={() => void ask(undo)}>
            {p.link}
          </Button>
        </>
      }
    >
      <ul className="facts-list">
        <Fact icon={Undo2}>{p.does}</Fact>
        <Fact icon={TriangleAlert}>{p.risk}</Fact>
      </ul>
      {error === null ? null : <ErrorNotice error={error} />}
    </Dialog>
  );
}
