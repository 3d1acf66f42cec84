// What the window says about the mailbox of a private topic, in English. A relay is a "server".
import { grouped } from "../domain/time";
import { conversationEn } from "./conversation.en";

const listed = (names: readonly string[]) => conversationEn.among(names, 0);
const servers = (hosts: readonly string[]) =>
  `${hosts.length === 1 ? "the server" : "the servers"} ${listed(hosts)}`;
const needNotMeet = (name: string) => `You and ${name} need not be online together to start.`;

const SEEN = "They see your IP address, with whom you write, and when.";

export const mailboxEn = {
  title: "Mailbox",
  on: "On",
  off: "Off",
  offer: {
    why: "Your message has reached nobody yet. A mailbox keeps it until the others are online.",
    open: "Set up a mailbox",
  },
  question: {
    use: "Use a mailbox, so you need not be online together",
    uses: "The mailbox is on these servers:",
    ofInvite:
      "The invite has a mailbox, so you need not be online together. It is on these servers:",
    otherwise: "Without it, messages arrive only while two of you are online together.",
  },
  facts: {
    waits: "Messages wait on servers for up to three weeks, so you need not be online together.",
    encrypted: "Messages are encrypted. The servers’ owners cannot read them.",
    seen: "The servers’ owners see your IP address, with whom you write, and when.",
    members: "Each member is asked first. It also covers your direct messages with them.",
    untried: "This is new, and untried on public servers.",
  },
  isOn: "The mailbox is on. Messages wait on these servers for up to three weeks.",
  seenAndUntried: `The servers’ owners cannot read messages. ${SEEN} The mailbox is untried on public servers.`,
  tries: "kukuri tries these servers, and uses up to three that work:",
  inherits: "This direct message uses the servers of the private topics that you share.",
  inheritsOrTries:
    "This direct message uses the servers of the private topics that you share. If they have none, kukuri tries these, and uses up to three:",
  switchOn: "Switch on",
  switchOff: "Switch off",
  trying: "Trying the servers. This can take a minute.",
  notChanged: "Could not change the mailbox",
  unfit: "Tried, and not used",
  own: {
    open: "Add your own server",
    label: "Address of the server",
    help: "A Nostr server. kukuri tries it, and suggests it to the others.",
    add: "Add",
  },
  proposal: {
    asks: (name: string | null) =>
      `${name ?? "One of your devices"} suggests a mailbox, so you need not be online together.`,
    seen: (hosts: readonly string[]) =>
      `${listed(hosts)} would see your IP address, but not your messages.`,
    listed: "Mailbox suggested",
    accept: "Use it",
    decline: "No",
  },

  files: {
    title: "File servers",
    named: (hosts: readonly string[]) =>
      `Photos and files can wait on servers too, encrypted: ${listed(hosts)}. Their owners cannot open them. They see your IP address, and each file’s size and time.`,
    use: "Use file servers",
    stop: "Stop using file servers",
    unused: "Not used yet",
    workedAt: (when: string) => `Last worked ${when}`,
    reasons: {
      uploading: "The files are being uploaded.",
      off: "This device uses no file server here.",
      too_large: "Together the files are larger than 100 MB.",
      paused: "The mailbox is paused, or cannot be reached.",
      no_reader: "Nobody who lacks the files uses your file servers.",
      daily_limit: "The files do not fit into today’s limit for uploads.",
      failed: "No file server has taken the files.",
    },
  },

  servers: "Servers",
  states: {
    idle: "Not connected",
    reading: "Connecting…",
    sending: "Sending…",
    ready: "Working",
    failing: "Not working",
    clearing: "No longer used. Erasing your messages there…",
  },
  readAt: (when: string) => `last read ${when}`,
  storedAt: (when: string) => `last stored ${when}`,
  failedAt: (why: string, when: string) => `${why} (${when})`,
  errors: {
    not_allowed: "Private or unencrypted, and not listed in the setting mailbox.allow",
    fake_address:
      "A VPN seems to give it a made-up address. Exempt it in the VPN, or list it in the setting mailbox.allow",
    switched_off: "Not contacted, because kukuri is set to use only the local network",
    unreachable: "Cannot be reached",
    closed: "The connection was closed",
    silent: "Does not answer",
    refused: "Refused",
    rate_limited: "Asks to slow down",
    not_kept: "Does not keep what it accepts",
    keeps_overwritten: "Keeps messages that were deleted",
    flooding: "Sends too much unwanted data",
    clock_differs: "Its clock differs from this device’s. Check your date and time",
  },
  inherited: "From a topic that you share",
  showAddress: "Show the address",
  hideAddress: "Hide the address",
  remove: "Remove",
  missing: (names: readonly string[]) =>
    `${listed(names)} ${names.length === 1 ? "is" : "are"} not using this mailbox now. They may have said no, not answered yet, or been away for weeks. Your messages reach them when you are online together.`,
  unaware: (names: readonly string[]) =>
    `This device cannot open the messages of ${listed(names)}. They do not know it yet, or it was removed.`,
  waiting: (n: number) =>
    `${grouped(n)} ${n === 1 ? "update waits" : "updates wait"} to be sent. Keep kukuri running.`,
  gap: (from: string, to: string) =>
    `Messages from ${from} to ${to} may be missing. They come when you are online together with a member.`,
  leftOut: (n: number) =>
    `Not everybody has confirmed ${grouped(n)} of your messages that ${n === 1 ? "is" : "are"} too large or too old for the mailbox, or found no room. Be online together to deliver them.`,
  dismiss: "Dismiss",
  runsTwice:
    "A copy of this account runs on another computer, and the two overwrite each other’s messages in the mailbox. Quit one. To use both, pair them as two devices.",
  failing: (hosts: readonly string[], others: readonly string[]) =>
    `${listed(hosts)} ${hosts.length === 1 ? "has" : "have"} not worked for a week. kukuri can try ${servers(others)} instead.`,
  replace: "Replace",
  unconfirmed: (n: number) =>
    `Not everybody has confirmed ${n === 1 ? "this message" : `these ${grouped(n)} messages`}. After you leave, only other members or the mailbox can deliver ${n === 1 ? "it" : "them"}.`,
  wrongClock:
    "This computer’s clock differs from the mailbox’s, so messages may not arrive. Check its date and time.",
  doubtedClock:
    "Members may refuse your latest messages, because this computer’s clock may be ahead. Switch on automatic time.",
  paused: "Your messages stay out of the mailbox for now.",
  pauses: {
    lost_device:
      "Your messages stay out of the mailbox while a lost device could read them. They arrive when you are online together.",
    restored:
      "This device is new to the topic, or was restored from a backup. Your messages stay out of the mailbox until a member's kukuri has answered it.",
    too_many_devices:
      "Your messages stay out of the mailbox, because this topic has more than 32 devices.",
    flooded_log:
      "Your messages stay out of the mailbox, because a member has removed too many devices at once.",
  },

  delivery: {
    mark: "In the mailbox",
    remark: "in the mailbox",
    remarkWithFiles: "in the mailbox · keep kukuri running for the files",
    remarkUploading: "uploading · keep kukuri running for the files",
    files: (reason: string | null) =>
      `${reason === null ? "" : `${reason} `}Keep kukuri running for the files.`,
    waits: "It waits in the mailbox, also while this device is off.",
    waitsWithoutFiles: (why: string) => `It waits in the mailbox without its files. ${why}`,
  },
  needNotMeet,
  writeNow: (name: string) => `You can write now. ${needNotMeet(name)}`,
  theft: {
    risk: "It has a mailbox. Until this step is done, a thief can read there without being online with anybody.",
    paused: "This device puts no messages there meanwhile.",
    skipped:
      "Members may never get the last messages that the lost device left in the mailbox. Write again what matters.",
  },
};
