// What somebody should know before they say yes to a mailbox.
import { Eye, FlaskConical, Lock, Mailbox, Users } from "lucide-react";
import { Fact } from "../../components/Fact";
import { Told } from "../../components/Told";
import { useText } from "../../i18n";
import type { MailboxProposal } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { proposalLines } from "./sentences";

export function Facts({ isTalk }: { isTalk: boolean }) {
  const p = useText().mailbox.facts;
  return (
    <ul className="facts-list">
      <Fact icon={Mailbox}>{p.waits}</Fact>
      <Fact icon={Lock}>{p.encrypted}</Fact>
      <Fact icon={Eye}>{p.seen}</Fact>
      {isTalk ? null : <Fact icon={Users}>{p.members}</Fact>}
      <Fact icon={FlaskConical}>{p.untried}</Fact>
    </ul>
  );
}

export function ProposalLines({ proposal }: { proposal: MailboxProposal }) {
  const t = useText();
  return proposalLines(proposal, useOwn()?.pubkey, t).map((line) => (
    <p key={line}>
      <Told text={line} />
    </p>
  ));
}
