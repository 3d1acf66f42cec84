// A topic to which somebody invited, before a member has let this device in, or after none would.
import { KeyRound } from "lucide-react";
import { Button } from "../../components/Button";
import { isAnsweredEarly, firstMessagesOf } from "../../domain/first-messages";
import { isNotes } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { inviterOf } from "../../stores/private/inviters";
import { useMembers } from "../../stores/people/members";
import { useView } from "../../stores/app/view";
import { CauseNotice } from "../connection/CauseNotice";
import { EarlyTalk } from "./EarlyTalk";
import { FirstMessages } from "./FirstMessages";
import { useExplain } from "../connection/useExplain";

export function WaitingView({ topic }: { topic: TopicView }) {
  const t = useText();
  const p = t.private.standing;
  const isOffline = useMembers((store) => store.offlineSince !== null);
  const isWaiting = topic.standing === "waiting";
  const sentence =
    isWaiting && isOffline ? p.waitsOffline : sentenceOf(topic, inviterOf(topic.id), t);
  if (topic.talk !== undefined && !isNotes(topic) && (isWaiting || isAnsweredEarly(topic))) {
    return <EarlyTalk key={topic.id} topic={topic} talk={topic.talk} />;
  }
  return (
    <section className="empty" aria-label={t.timeline}>
      <FirstMessages topic={topic} messages={firstMessagesOf(topic)} />
      <KeyRound size={24} strokeWidth={1.75} aria-hidden="true" />
      <p className="heading" role="status">
        {sentence}
      </p>
      {isWaiting && !isOffline ? <Why topic={topic.id} /> : null}
      <div className="empty-actions">
        {isWaiting ? null : (
          <Button
            look="main"
            onClick={() => {
              useView.getState().setOverlay({ kind: "join", as: "invite" });
            }}
          >
            {p.useAnother}
          </Button>
        )}
        <Button
          onClick={() => {
            useView.getState().setOverlay({ kind: "leave", topic: topic.id });
          }}
        >
          {p.discard}
        </Button>
      </div>
    </section>
  );
}

/** Why it takes time. A topic that waits has no Connection view to say so. */
function Why({ topic }: { topic: string }) {
  const explain = useExplain(topic).value;
  return explain === null ? null : <CauseNotice explain={explain} />;
}

function sentenceOf({ standing }: TopicView, inviter: string | null, t: Text): string {
  const p = t.private.standing;
  if (standing === undefined || standing === "waiting" || standing === "in") {
    return p.waits(inviter);
  }
  return standing === "false_ticket" ? p.false_ticket(inviter) : p[standing];
}
