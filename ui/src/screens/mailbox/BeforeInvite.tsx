// In the invite dialog of a topic without a mailbox: its trial, or what an invite then needs.
import { Button } from "../../components/Button";
import { ErrorNotice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { lacksMailbox } from "../../domain/mailbox";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { startTrial, useTrials } from "../../stores/private/mailbox";
import { MailboxLink } from "./Offer";

export function BeforeInvite({ topic }: { topic: TopicView }) {
  const t = useText();
  const p = t.joiningByInvite.invite;
  const trial = useTrials((trials) => trials[topic.id]);
  if (trial instanceof Promise) {
    return (
      <p className="heard" role="status">
        <StatusIcon kind="trying" />
        {t.mailbox.trying}
      </p>
    );
  }
  if (!lacksMailbox(topic)) return null;
  const again = (
    <Button size="small" onClick={() => startTrial(topic.id)}>
      {t.tryAgain}
    </Button>
  );
  return (
    <>
      {trial === undefined ? null : (
        <ErrorNotice error={trial} title={p.trialFailed} actions={again} />
      )}
      <p className="help dialog-remark">
        {p.mustMeet} <MailboxLink topic={topic} />
      </p>
    </>
  );
}
