// Disappearing messages.
const counted = (n: number, unit: string) => `${String(n)} ${unit}${n === 1 ? "" : "s"}`;
const time = (days: number) => (days % 7 === 0 ? counted(days / 7, "week") : counted(days, "day"));

export const timerEn = {
  title: "Disappearing messages",
  choose: "New messages disappear after",
  time,
  off: "Off",
  recommended: " (recommended)",
  about:
    "The time counts from sending, and any member can change it. Earlier messages stay. Readers can still copy or photograph a message.",
  risk: (days: number) => `A message reaches only those who fetch it within ${time(days)}.`,
  dayRisk: "Without a mailbox or a computer that is always on, many will come too late.",
  save: "Save",
  notSet: "The timer was not changed",
  composer: (days: number) => `Disappears after ${time(days)}`,
  noMessages: "No messages right now",
  whyEmpty: (days: number) => `Messages here disappear after ${time(days)}.`,
  mark: (when: string) => `Disappears: ${when}`,
  missed: "Does not disappear: it was written without the timer.",
  ownMissed: (n: number) =>
    n === 1
      ? "1 of your messages was written without the timer, and does not disappear. You can delete it."
      : `${String(n)} of your messages were written without the timer, and do not disappear. You can delete them.`,
  showMissed: "Show",
  person: (name: string) => name,
  ownDevice: "Another device of yours",
  changed: (name: string, days: number) => `${name} set disappearing messages to ${time(days)}.`,
  turnedOff: (name: string) => `${name} turned off disappearing messages.`,
  unconfirmed: (n: number) =>
    `${counted(n, "message")} disappeared before everybody had confirmed ${n === 1 ? "it" : "them"}.`,
  sendAnyway: "Send anyway",
  notTrusted: "The message could not be sent",
  dismiss: "OK",
  notDismissed: "The notice could not be hidden",
  stillDisappears: "The message and its files will still disappear when its timer ends.",
};
