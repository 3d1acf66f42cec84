// Above the posts: what keeps the mailbox from working, and a member's proposal with its two answers.
import { Button } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { useText } from "../../i18n";
import type { MailboxProposal, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { answerProposal } from "../../stores/private/mailbox";
import { proposalText, warningsOf } from "./sentences";

type NoticesProps = { topic: TopicView; onAnswered: () => void };

export function MailboxNotices({ topic, onAnswered }: NoticesProps) {
  const t = useText();
  const proposal = topic.mailbox?.proposal ?? null;
  return (
    <>
      {warningsOf(topic.mailbox, t).map((warning) => (
        <div key={warning} className="timeline-notice">
          <Notice kind="warn">
            <Told text={warning} />
          </Notice>
        </div>
      ))}
      {proposal === null ? null : (
        <Proposal topic={topic} proposal={proposal} onAnswered={onAnswered} />
      )}
    </>
  );
}

function Proposal({ topic, proposal, onAnswered }: NoticesProps & { proposal: MailboxProposal }) {
  const t = useText();
  const p = t.mailbox;
  const own = useOwn()?.pubkey;
  const { isBusy, error, ask } = useAsking();
  const answer = (isAccepted: boolean) =>
    ask(async () => {
      await answerProposal(topic.id, proposal, isAccepted);
      onAnswered();
    });
  return (
    <section className="timeline-notice mailbox-proposal" aria-label={p.title}>
      <Notice kind="info">
        <p>
          <Told text={proposalText(proposal, own, t)} />
        </p>
        <p>{p.proposal.means(topic.talk === undefined)}</p>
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
