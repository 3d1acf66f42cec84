// Above the posts: what keeps the mailbox from working, what may not have arrived, and a member's proposal with its two answers.
import { Button } from "../../components/Button";
import { Details } from "../../components/Details";
import { ErrorNotice, Notice } from "../../components/Notice";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { hostOf, unansweredFileServers } from "../../domain/mailbox";
import { isolated } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { MailboxProposal, TopicView } from "../../ipc/bindings";
import { answerProposal, dismissWarnings, replaceServers } from "../../stores/private/mailbox";
import { Facts, ProposalLines, WhoSees } from "./Facts";
import { FileQuestion } from "./FileServers";
import { Offer } from "./Offer";
import { lossesOf, warningsOf } from "./sentences";

type NoticesProps = { topic: TopicView; onAnswered: () => void };

type MailboxNoticesProps = NoticesProps & {
  /** Since when a post of the user has reached nobody; null if there is none. */
  waitingSince: number | null;
};

export function MailboxNotices({ topic, waitingSince, onAnswered }: MailboxNoticesProps) {
  const t = useText();
  const proposal = topic.mailbox?.proposal ?? null;
  const files = unansweredFileServers(topic.mailbox);
  const hasFailing = topic.mailbox?.relays.some((relay) => relay.is_replaceable === true) === true;
  return (
    <>
      {warningsOf(topic.mailbox, t).map((warning) => (
        <div key={warning} className="timeline-notice">
          <Notice kind="warn">
            <Told text={warning} />
          </Notice>
        </div>
      ))}
      <Losses topic={topic} onAnswered={onAnswered} />
      {hasFailing ? <Replacement topic={topic} onAnswered={onAnswered} /> : null}
      {files === null ? null : (
        <FileQuestion topic={topic.id} files={files} onAnswered={onAnswered} />
      )}
      {proposal === null ? (
        <Offer topic={topic} waitingSince={waitingSince} onAnswered={onAnswered} />
      ) : (
        <Proposal topic={topic} proposal={proposal} onAnswered={onAnswered} />
      )}
    </>
  );
}

function Losses({ topic, onAnswered }: NoticesProps) {
  const t = useText();
  const losses = lossesOf(topic.mailbox, t, useLanguage());
  const { error, ask } = useAsking();
  if (losses.length === 0) return null;
  const dismiss = async () => {
    await dismissWarnings(topic.id);
    onAnswered();
  };
  const button = (
    <Button size="small" onClick={() => void ask(dismiss)}>
      {t.mailbox.dismiss}
    </Button>
  );
  return (
    <div className="timeline-notice">
      <Notice kind="warn" actions={button}>
        {losses.map((loss) => (
          <p key={loss}>{loss}</p>
        ))}
      </Notice>
      {error === null ? null : <ErrorNotice error={error} />}
    </div>
  );
}

/** It names the servers that the button makes the node contact. */
function Replacement({ topic, onAnswered }: NoticesProps) {
  const p = useText().mailbox;
  const { value: suggested } = useRead(ipc.suggestedRelays, []);
  const { isBusy, error, ask } = useAsking();
  const relays = topic.mailbox?.relays ?? [];
  const hosts = (urls: string[]) => urls.map((url) => isolated(hostOf(url)));
  const failing = relays.filter((relay) => relay.is_replaceable === true).map(({ url }) => url);
  const others = (suggested ?? []).filter((url) => relays.every((relay) => relay.url !== url));
  if (others.length === 0) return null;
  const replace = async () => {
    await replaceServers(topic.id);
    onAnswered();
  };
  const button = (
    <Button size="small" aria-busy={isBusy} onClick={() => void ask(replace)}>
      {p.replace}
    </Button>
  );
  return (
    <div className="timeline-notice">
      <Notice kind="info" actions={button}>
        {isBusy ? p.trying : <Told text={p.failing(hosts(failing), hosts(others))} />}
      </Notice>
      {error === null ? null : <ErrorNotice error={error} />}
    </div>
  );
}

type ProposalProps = { topic: TopicView; proposal: MailboxProposal; onAnswered?: () => void };

export function Proposal({ topic, proposal, onAnswered }: ProposalProps) {
  const t = useText();
  const p = t.mailbox;
  const { isBusy, error, ask } = useAsking();
  const answer = (isAccepted: boolean) =>
    ask(async () => {
      await answerProposal(topic.id, proposal, isAccepted);
      onAnswered?.();
    });
  return (
    <section className="timeline-notice mailbox-proposal" aria-label={p.title}>
      <Notice kind="info">
        {/* A newcomer does not know the members' names yet. */}
        {topic.standing === "waiting" ? (
          <>
            <p>{p.question.ofInvite}</p>
            <WhoSees urls={proposal.relays} />
          </>
        ) : (
          <>
            <ProposalLines proposal={proposal} files={topic.mailbox?.files} />
            <Details label={t.more}>
              <Facts isTalk={topic.talk !== undefined} />
            </Details>
          </>
        )}
        <div className="notice-actions">
          <Button size="small" look="main" aria-busy={isBusy} onClick={() => void answer(true)}>
            {p.proposal.accept}
          </Button>
          <Button size="small" onClick={() => void answer(false)}>
            {p.proposal.decline}
          </Button>
        </div>
      </Notice>
      {error === null ? null : <ErrorNotice error={error} />}
    </section>
  );
}
