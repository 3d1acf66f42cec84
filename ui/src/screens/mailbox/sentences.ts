// A mailbox in words. A newer node may send values that this page does not know.
import { hostOf } from "../../domain/mailbox";
import { isolated, nameOf } from "../../domain/names";
import type { Text } from "../../i18n";
import type { MailboxPause, MailboxProposal, RelayError } from "../../ipc/bindings";

/** Who proposes which servers. `own` is the user's key. */
export function proposalText(
  { by, relays }: MailboxProposal,
  own: string | undefined,
  t: Text,
): string {
  const hosts = relays.map((url) => isolated(hostOf(url)));
  const { byOther, byOwn } = t.mailbox.proposal;
  return by.pubkey === own ? byOwn(hosts) : byOther(isolated(nameOf(by)), hosts);
}

export const pauseText = (pause: MailboxPause, { mailbox }: Text): string =>
  mailbox.pauses[pause] ?? mailbox.paused;

export const errorText = ({ kind }: RelayError, { mailbox }: Text): string =>
  mailbox.errors[kind] ?? mailbox.states.failing;
