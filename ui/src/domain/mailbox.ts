// What the page reads from the mailbox of a private topic. Pure.
import type { FileServersView, MailboxPause, MailboxView, TopicView } from "../ipc/bindings";
import { isMember } from "./groups";
import { isNotes } from "./names";

/** The host of a server, with its port. The rest of its address may be a secret of the members. */
export const hostOf = (url: string): string => url.split("/")[2] ?? "";

export const canHaveMailbox = (topic: TopicView): boolean => isMember(topic) && !isNotes(topic);

/** Whether this device uses a server. */
export const isOn = (mailbox: MailboxView | undefined): boolean =>
  mailbox?.relays.some(({ state }) => state !== "clearing") ?? false;

/** Whether a server has been read, and holds all that this device has to send. */
export const isSettled = (mailbox: MailboxView | undefined): boolean =>
  mailbox?.relays.some(({ state }) => state === "ready") ?? false;

/** Whether the topic could have a mailbox, and this device uses none. */
export const lacksMailbox = (topic: TopicView): boolean =>
  canHaveMailbox(topic) && !isOn(topic.mailbox);

/** Whether it is a group without a mailbox, in which the user has not said no to one. */
export const isUnasked = (topic: TopicView): boolean =>
  lacksMailbox(topic) &&
  topic.talk === undefined &&
  topic.mailbox?.is_off !== true &&
  topic.mailbox?.declined == null;

/** The file servers about which the user is to be asked now. An open proposal comes first, and may cover them. */
export function unansweredFileServers(mailbox: MailboxView | undefined): FileServersView | null {
  const files = mailbox?.proposal === null ? mailbox.files : undefined;
  return files?.is_accepted === null && files.servers.length > 0 ? files : null;
}

/** Why posts stay out of a mailbox that is on. */
export const pauseOf = (mailbox: MailboxView | undefined): MailboxPause | null =>
  isOn(mailbox) ? (mailbox?.pause ?? null) : null;

/** Whether this device's clock differs from that of every server that it uses. */
export function hasWrongClock(mailbox: MailboxView | undefined): boolean {
  const used = mailbox?.relays.filter(({ state }) => state !== "clearing") ?? [];
  return used.length > 0 && used.every(({ failure }) => failure?.error.kind === "clock_differs");
}
