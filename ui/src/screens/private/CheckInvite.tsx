// An invite before it is used: what it claims, its mailbox, and the words to compare. Nothing is sent before the
// button is pressed. If the inviter has recreated a topic, the same words answer for the move, and only then is the
// user asked whether they have compared them.
import { useState } from "react";
import { History, Lock, Laptop, Phone } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { ErrorNotice, Notice } from "../../components/Notice";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { inviterInMessage } from "../../domain/invite-link";
import { cleanName, isolated, nameOf, shortNpub } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { TicketPreview, TopicId } from "../../ipc/bindings";
import { agreeToMove } from "../../stores/private/moves";
import { answerProposal, dropServers, storeFirstAnswer } from "../../stores/private/mailbox";
import { openAdded } from "../../stores/topics/joining";
import { useTopicName, useTopics } from "../../stores/topics/topics";
import { MailboxQuestion } from "../mailbox/Question";
import { SafetyWords } from "./SafetyWords";

type CheckProps = { ticket: string; claims: TicketPreview; onClose: () => void };

/**
 * The topic from which joining also moves the user. There is none if a member may lack messages of theirs: the
 * question of the move then comes by itself, because it offers to forward them. Undefined until that is known.
 */
function useOldTopic(ticket: string, claims: TicketPreview): TopicId | null | undefined {
  // The inviter's notice may arrive while the dialog is open.
  const hasNotice = useTopics(({ topics }) =>
    topics.some(({ replaced }) => replaced?.by.pubkey === claims.inviter.pubkey),
  );
  const wasKnown = claims.replaces !== undefined;
  const later = useRead(hasNotice && !wasKnown ? ipc.readInvite : null, [ticket]).value;
  const old = (later ?? claims).replaces?.topic_id;
  const { value, error } = useRead(old === undefined ? null : ipc.unconfirmed, [old ?? ""]);
  if (wasKnown && value === null && error === null) return undefined;
  // Disappearing messages cannot be forwarded.
  const hasNone = value?.every(({ expires_at }) => expires_at !== undefined) === true;
  return old !== undefined && hasNone ? old : null;
}

/** Opens once its question is known, so that the checkbox does not jump away from under the pointer. */
export function CheckInvite(props: CheckProps) {
  const old = useOldTopic(props.ticket, props.claims);
  // If the question changes, the key makes the user answer it again.
  return old === undefined ? null : <Question key={old} {...props} old={old} />;
}

function Question({ ticket, claims, old, onClose }: CheckProps & { old: TopicId | null }) {
  const t = useText();
  const p = t.private.check;
  const language = useLanguage();
  const [isCompared, setCompared] = useState(false);
  const [wantsMailbox, setWantsMailbox] = useState(true);
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const { inviter, topic, relays = [] } = claims;
  const { preview } = t.joiningByInvite;
  const title = cleanName(claims.title ?? "") || (claims.spelling ?? topic);
  const name = inviter.name ?? inviterInMessage(ticket);
  const by = name === null ? null : isolated(nameOf({ ...inviter, name }));
  const oldName = isolated(useTopicName(old));
  const owner = isolated(nameOf(inviter));
  const moveVerb = isCompared ? t.moves.joinAndMove : p.joinUnchecked;
  const verb = old === null ? p.join(isolated(title)) : moveVerb;
  const isCut = claims.is_cut === true;
  const now = Date.now();
  const endsAt = claims.expires_at === null ? null : Date.parse(claims.expires_at);
  const end = endsAt === null ? null : moment(endsAt, now, language);
  const isExpired = endsAt !== null && endsAt <= now;
  const join = async () => {
    const { accept, topics } = useTopics.getState();
    const joined = await accept(ticket, { ...inviter, name });
    if ("code" in joined) return joined;
    if (relays.length > 0) {
      await storeFirstAnswer(
        wantsMailbox ? answerProposal(joined.id, { relays }, true) : dropServers(joined.id, []),
      );
    }
    const moves = old !== null && isCompared;
    if (moves) await agreeToMove(joined.id, old);
    onClose();
    // The move settles the topic's name, and may have done so already.
    const hasName = moves || topics.some(({ id }) => id === joined.id);
    openAdded(joined, hasName ? joined.name : topic);
  };
  return (
    <Dialog
      title={p.title}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{p.discard}</Button>
          {isExpired ? null : (
            <Button
              look={(old === null && !isCut) || isCompared ? "main" : "plain"}
              aria-busy={isBusy}
              onClick={() => void ask(join)}
            >
              {isBusy ? t.joining : verb}
            </Button>
          )}
        </>
      }
    >
      <div className="invited-to">
        <Lock size={24} strokeWidth={1.75} aria-hidden="true" />
        <div className="grow">
          <h3 className="heading">
            <bdi>{title}</bdi>
          </h3>
          <p className="dialog-text">
            {by === null ? t.start.accept.fromKey : t.start.accept.from(by)}
          </p>
          {by === null ? <p className="key">{shortNpub(inviter.npub)}</p> : null}
        </div>
      </div>
      {isExpired && end !== null ? <Notice kind="warn">{p.expired(by, end)}</Notice> : null}
      {isCut && !isExpired ? <Notice kind="warn">{preview.isCut}</Notice> : null}
      {old === null ? null : (
        <ul className="facts-list">
          <Fact icon={History}>{t.moves.alsoMoves(owner, oldName)}</Fact>
          <Fact icon={Laptop}>{t.moves.eachDevice}</Fact>
          <Fact icon={Phone}>{t.moves.compare(owner)}</Fact>
        </ul>
      )}
      <SafetyWords words={claims.words} />
      {old === null ? null : (
        <Tick isOn={isCompared} onChange={setCompared} hasFirstFocus>
          {t.moves.heardWords(owner)}
        </Tick>
      )}
      {old === null ? <p className="help">{preview.compare(by)}</p> : null}
      <p className={old === null ? "help" : "help dialog-remark"}>{t.start.accept.why}</p>
      <p className="help">{t.start.accept.seen}</p>
      {relays.length === 0 || isExpired ? null : (
        <MailboxQuestion
          urls={relays}
          intro={t.mailbox.question.uses}
          isOn={wantsMailbox}
          onChange={setWantsMailbox}
          otherwise={claims.is_kept === true ? preview.mustMeet(by) : t.mailbox.question.otherwise}
        />
      )}
      {error === null ? null : (
        <ErrorNotice error={error} title={p.notJoined(meaningOf(error, language))} />
      )}
    </Dialog>
  );
}
