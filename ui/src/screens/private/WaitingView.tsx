// A topic to which somebody invited, before a member has let this device in, or after none would.
// Must never say that kukuri may be closed unless the request waits in the mailbox.
import { KeyRound } from "lucide-react";
import { Button } from "../../components/Button";
import { Details } from "../../components/Details";
import { Notice } from "../../components/Notice";
import { isAnsweredEarly } from "../../domain/first-messages";
import { hasWrongClock, isOn } from "../../domain/mailbox";
import { isNotes, isolated, nameOf, titleOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { inviterOf } from "../../stores/private/inviters";
import { useMembers } from "../../stores/people/members";
import { useView } from "../../stores/app/view";
import { CauseNotice } from "../connection/CauseNotice";
import { useExplain } from "../connection/useExplain";
import { Proposal } from "../mailbox/MailboxNotices";
import { useMailbox } from "../mailbox/useMailbox";
import { EarlyPosts } from "./EarlyPosts";
import { EarlyTalk } from "./EarlyTalk";
import { SafetyWords } from "./SafetyWords";

export function WaitingView({ topic }: { topic: TopicView }) {
  const isEarly = topic.standing === "waiting" || isAnsweredEarly(topic);
  if (topic.talk !== undefined && !isNotes(topic) && isEarly) {
    return <EarlyTalk key={topic.id} topic={topic} talk={topic.talk} />;
  }
  return <Wait key={topic.id} topic={topic} />;
}

function Wait({ topic }: { topic: TopicView }) {
  const t = useText();
  const p = t.private.standing;
  const { wait, words } = t.joiningByInvite;
  const { setOverlay } = useView.getState();
  const isOffline = useMembers((store) => store.offlineSince !== null);
  const { joining, mailbox } = topic;
  const isOver = topic.standing !== "waiting" || joining?.is_no_longer_valid === true;
  const inviter =
    joining?.inviter.name == null ? inviterOf(topic.id) : isolated(nameOf(joining.inviter));
  const field = {
    placeholder: t.writeTo(isolated(titleOf(topic))),
    remark: t.private.composerUnknown,
  };
  return (
    <section className="timeline conversation early-talk" aria-label={t.timeline}>
      <div className="empty waiting">
        <KeyRound size={24} strokeWidth={1.75} aria-hidden="true" />
        <p className="heading" role="status">
          {sentenceOf(topic, inviter, isOffline, t)}
        </p>
        {isOver || joining === undefined ? null : <p>{wait.canWrite}</p>}
        {isOver || isOffline || joining?.is_in_mailbox === true ? null : <Why topic={topic} />}
        {isOver || mailbox?.proposal == null ? null : (
          <Proposal topic={topic} proposal={mailbox.proposal} />
        )}
        {isOver || mailbox?.declined == null ? null : (
          <Details label={wait.useMailbox}>
            <Proposal topic={topic} proposal={mailbox.declined} />
          </Details>
        )}
        {isOver || joining === undefined ? null : (
          <Details label={words.compare}>
            <SafetyWords words={joining.words} />
            <p className="help">{words.how}</p>
            <p className="help">{words.asGuest}</p>
          </Details>
        )}
        <div className="empty-actions">
          {isOver || joining?.has_expired === true ? (
            <Button look="main" onClick={() => setOverlay({ kind: "join", as: "invite" })}>
              {p.useAnother}
            </Button>
          ) : null}
          <Button
            look={isOver ? "plain" : "quiet"}
            onClick={() => setOverlay({ kind: "leave", topic: topic.id })}
          >
            {p.discard}
          </Button>
        </div>
      </div>
      <EarlyPosts topic={topic} field={joining === undefined ? null : field} />
    </section>
  );
}

/** Why it takes time. A topic that waits has no Connection view to say so. */
function Why({ topic }: { topic: TopicView }) {
  const isByMailbox = topic.joining?.is_kept === true && isOn(topic.mailbox);
  return isByMailbox ? <MailboxTrouble topic={topic} /> : <MeetingTrouble topic={topic} />;
}

function MailboxTrouble({ topic }: { topic: TopicView }) {
  const t = useText();
  const mailbox = useMailbox(topic);
  if (hasWrongClock(mailbox)) return <Notice kind="warn">{t.mailbox.wrongClock}</Notice>;
  const isFailing = isOn(mailbox) && mailbox?.relays.every(({ state }) => state === "failing");
  return isFailing ? <Notice kind="warn">{t.joiningByInvite.wait.noServer}</Notice> : null;
}

/** The heading says who has to be online for this very invite, so the general advice about that is left out. */
function MeetingTrouble({ topic }: { topic: TopicView }) {
  const explain = useExplain(topic.id).value;
  return explain === null ? null : <CauseNotice explain={explain} except="no_member_online" />;
}

function sentenceOf(topic: TopicView, inviter: string | null, isOffline: boolean, t: Text): string {
  const p = t.private.standing;
  const { wait } = t.joiningByInvite;
  const { standing, joining } = topic;
  if (standing === "false_ticket") return p.false_ticket(inviter);
  if (standing !== undefined && standing !== "waiting" && standing !== "in") return p[standing];
  if (joining?.is_no_longer_valid === true) return wait.noLongerValid(inviter);
  if (joining?.has_expired === true) return wait.expired(inviter);
  if (joining?.is_in_mailbox === true) return wait.inMailbox(inviter);
  if (isOffline) return p.waitsOffline;
  if (joining?.is_kept !== true) return p.waits(inviter);
  return isOn(topic.mailbox) ? wait.sending : wait.forMaker(inviter);
}
