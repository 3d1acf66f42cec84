// A mailbox in words. A newer node may send values that this page does not know.
import { hasWrongClock, hostOf, isOn, pauseOf } from "../../domain/mailbox";
import { isolated, nameOf } from "../../domain/names";
import { shortDay } from "../../domain/time";
import type { Text } from "../../i18n";
import type {
  Language,
  MailboxPause,
  MailboxProposal,
  MailboxView,
  RelayError,
} from "../../ipc/bindings";

/** Who proposes a mailbox, and which servers would see the user. `own` is the user's key. */
export function proposalLines(
  { by, relays }: MailboxProposal,
  own: string | undefined,
  t: Text,
): string[] {
  const hosts = relays.map((url) => isolated(hostOf(url)));
  const { asks, seen } = t.mailbox.proposal;
  return [asks(by.pubkey === own ? null : isolated(nameOf(by))), seen(hosts)];
}

const pauseText = (pause: MailboxPause, { mailbox }: Text): string =>
  mailbox.pauses[pause] ?? mailbox.paused;

/** Why messages do not pass a mailbox that is on. A server that cannot be reached is no reason to warn. */
export function warningsOf(mailbox: MailboxView | undefined, t: Text): string[] {
  if (mailbox === undefined || !isOn(mailbox)) return [];
  const pause = pauseOf(mailbox);
  const unaware = mailbox.unaware.map((author) => isolated(nameOf(author)));
  return [
    ...(pause === null ? [] : [pauseText(pause, t)]),
    ...(hasWrongClock(mailbox) ? [t.mailbox.wrongClock] : []),
    ...(mailbox.is_clock_doubted === true && !hasWrongClock(mailbox)
      ? [t.mailbox.doubtedClock]
      : []),
    ...(unaware.length === 0 ? [] : [t.mailbox.unaware(unaware)]),
    ...(mailbox.runs_twice === true ? [t.mailbox.runsTwice] : []),
  ];
}

/** What may not have arrived, here or at the others. The user can dismiss it. */
export function lossesOf(mailbox: MailboxView | undefined, t: Text, language: Language): string[] {
  const { gap, left_out: leftOut = 0 } = mailbox ?? {};
  const day = (time: string) => shortDay(Date.parse(time), Date.now(), language);
  return [
    ...(gap === undefined ? [] : [t.mailbox.gap(day(gap.from), day(gap.to))]),
    ...(leftOut === 0 ? [] : [t.mailbox.leftOut(leftOut)]),
  ];
}

export const errorText = ({ kind }: RelayError, { mailbox }: Text): string =>
  mailbox.errors[kind] ?? mailbox.states.failing;
