// The questions before a move to a recreated topic, and before its undoing. `topic` is the new one.
import { useState } from "react";
import { History, Laptop, Phone, TriangleAlert, Undo2 } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { ErrorNotice } from "../../components/Notice";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isolated, nameOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, MoveOfferView, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useToasts } from "../../stores/app/toasts";
import { forwardUnconfirmed } from "../../stores/private/moves";
import { useTopic, useTopicName, useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { SafetyWords } from "./SafetyWords";
import { Unconfirmed } from "./Unconfirmed";

type MoveProps = { topic: string; onClose: () => void };

/** Opens the topic that an answer leads to, which closes the dialog. Returns the error of a failed answer. */
function arrive(answer: TopicView | AppError, done?: (t: Text) => string): AppError | null {
  if ("code" in answer) return answer;
  useView.getState().openTopic(answer.id);
  if (done !== undefined) useToasts.getState().show({ kind: "done", text: done });
  return null;
}

type LeftBehindProps = {
  offer: MoveOfferView;
  forwards: boolean;
  onForwards: (forwards: boolean) => void;
};

/** The user's messages that the move may keep from somebody. */
function LeftBehind({ offer, forwards, onForwards }: LeftBehindProps) {
  const p = useText().moves;
  const { messages } = offer;
  return (
    <Unconfirmed title={p.leftBehind(messages.length)} messages={messages}>
      <Tick isOn={forwards} onChange={onForwards}>
        {p.forward}
      </Tick>
    </Unconfirmed>
  );
}

/** No button has the first focus: the dialog may open by itself while the user types. */
export function MoveDialog({ topic, onClose }: MoveProps) {
  const p = useText().moves;
  const { value: offer, error: unread } = useRead(ipc.moveOffer, [topic]);
  const { isBusy, error, ask } = useAsking();
  const oldName = isolated(useTopicName(useTopic(topic)?.replaces?.topic_id ?? topic));
  const own = useOwn();
  const [forwards, setForwards] = useState(false);
  const move = async () => {
    const failed = arrive(await useTopics.getState().move(topic), (t) => t.moves.done);
    if (failed === null && forwards && offer !== null) await forwardUnconfirmed(offer);
    return failed;
  };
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
            {offer.by.pubkey === own?.pubkey ? (
              <Fact icon={TriangleAlert}>{p.inYourName}</Fact>
            ) : null}
            <Fact icon={Laptop}>{p.eachDevice}</Fact>
            {offer.words === null ? null : <Fact icon={Phone}>{p.compare(name)}</Fact>}
          </ul>
          {offer.words === null ? null : <SafetyWords words={offer.words} />}
          <LeftBehind offer={offer} forwards={forwards} onForwards={setForwards} />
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
      startsOnCancel
      action={
        <Button aria-busy={isBusy} onClick={() => void ask(undo)}>
          {p.link}
        </Button>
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
