// What somebody should know before they say yes to a mailbox.
import { Eye, FlaskConical, Lock, Mailbox, Users } from "lucide-react";
import { Fact } from "../../components/Fact";
import { Told } from "../../components/Told";
import { useRead } from "../../components/useRead";
import { hostOf } from "../../domain/mailbox";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { FileServersView, MailboxProposal } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { FileServersNamed } from "./FileServers";
import { proposalLines } from "./sentences";

type FactsProps = {
  isTalk?: boolean;
  /** Only who sees what. */
  isBrief?: boolean;
};

export function Facts({ isTalk = false, isBrief = false }: FactsProps) {
  const p = useText().mailbox.facts;
  return (
    <ul className="facts-list">
      {isBrief ? null : <Fact icon={Mailbox}>{p.waits}</Fact>}
      <Fact icon={Lock}>{p.encrypted}</Fact>
      <Fact icon={Eye}>{p.seen}</Fact>
      {isTalk || isBrief ? null : <Fact icon={Users}>{p.members}</Fact>}
      <Fact icon={FlaskConical}>{p.untried}</Fact>
    </ul>
  );
}

export function Hosts({ urls }: { urls: readonly string[] }) {
  return (
    <ul className="mailbox-suggested">
      {urls.map((url) => (
        <li key={url} className="mailbox-host">
          {hostOf(url)}
        </li>
      ))}
    </ul>
  );
}

/** In a question that has said what a mailbox does: the servers that a yes accepts, and who sees what. */
export function WhoSees({ urls }: { urls: readonly string[] }) {
  const { value: fileServers } = useRead(ipc.fileServersFor, [...urls]);
  return (
    <>
      <Hosts urls={urls} />
      <Facts isBrief />
      <FileServersNamed urls={fileServers} />
    </>
  );
}

type ProposalProps = { proposal: MailboxProposal; files: FileServersView | undefined };

export function ProposalLines({ proposal, files }: ProposalProps) {
  const t = useText();
  return (
    <>
      {proposalLines(proposal, useOwn()?.pubkey, t).map((line) => (
        <p key={line}>
          <Told text={line} />
        </p>
      ))}
      <FileServersNamed urls={files?.with_proposal} />
    </>
  );
}
