// What the window says about read marks and first messages, in English.
import { grouped } from "../domain/time";

export const readingEn = {
  read: "Read",
  readBy: (n: number) => `Read by ${grouped(n)}`,
  markRead: "Mark as read",
  notMarked: "Could not mark as read",
  late: (n: number) =>
    n === 1 ? "1 earlier message arrived" : `${grouped(n)} earlier messages arrived`,
  dismissLate: "Dismiss and mark as read",
  datedAhead: (n: number) =>
    n === 1
      ? "1 message is dated in the future, so nobody gets it. If this computer's clock is right now, send it again."
      : `${grouped(n)} messages are dated in the future, so nobody gets them. If this computer's clock is right now, send them again.`,
  resend: "Send again",
  notResent: "Could not send again",
  setting: "Read marks",
  settingHelp:
    "In private topics and talks, others see which of their posts you have read here. If it is off, you do not see who has read yours either.",
  sentFiles: (n: number): string =>
    n === 1 ? "Sent you a photo or file" : "Sent you photos or files",
  wantsToTalk: "Wants to talk",
};
