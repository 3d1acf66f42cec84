// Offers the mailbox where a user misses one. It must name every server before a press makes the node contact it.
import { Button, LinkButton } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useHasPassed } from "../../components/useHasPassed";
import { useRead } from "../../components/useRead";
import { isUnasked, lacksMailbox } from "../../domain/mailbox";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import { addServers, dropServers, useTrials } from "../../stores/private/mailbox";
import { WhoSees } from "./Facts";

/** A post reaches nobody for this long before the mailbox is offered. */
const OFFER_AFTER_MS = 10_000;

/** Draws nothing if the topic has a mailbox, or can have none. */
export function MailboxLink({ topic }: { topic: TopicView }) {
  const p = useText().mailbox.offer;
  if (!lacksMailbox(topic)) return null;
  const open = () => useView.getState().setOverlay({ kind: "mailbox", topic: topic.id });
  return <LinkButton onClick={open}>{p.open}</LinkButton>;
}

type OfferProps = {
  topic: TopicView;
  /** Since when a post of the user has reached nobody; null if there is none. */
  waitingSince: number | null;
  onAnswered: () => void;
};

/** Offers the suggested servers to a member who has neither a mailbox nor said no. */
export function Offer({ topic, waitingSince, onAnswered }: OfferProps) {
  const p = useText().mailbox;
  const hasWaited = useHasPassed(waitingSince, OFFER_AFTER_MS);
  const isDue = hasWaited && isUnasked(topic);
  const suggested = useRead(isDue ? ipc.suggestedRelays : null, []).value ?? [];
  const isTrying = useTrials((trials) => trials[topic.id] instanceof Promise);
  const { error, ask } = useAsking();
  if (!isDue || suggested.length === 0) return null;
  const answer = (change: typeof addServers | typeof dropServers) => () => {
    if (isTrying) return;
    void ask(async () => {
      await change(topic.id, []);
      onAnswered();
    });
  };
  return (
    <section className="timeline-notice mailbox-proposal" aria-label={p.title}>
      <Notice kind="info">
        <p role="status">{isTrying ? p.trying : p.offer.why}</p>
        <p>{p.tries}</p>
        <WhoSees urls={suggested} />
        <div className="notice-actions">
          <Button size="small" look="main" aria-busy={isTrying} onClick={answer(addServers)}>
            {p.proposal.accept}
          </Button>
          <Button size="small" aria-disabled={isTrying} onClick={answer(dropServers)}>
            {p.proposal.decline}
          </Button>
        </div>
      </Notice>
      {error === null ? null : <ErrorNotice error={error} />}
    </section>
  );
}
