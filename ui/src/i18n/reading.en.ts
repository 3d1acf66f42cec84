// What the window says about read marks and first messages, in English.
import { grouped } from "../domain/time";

export const readingEn = {
  read: "Read",
  readBy: (n: number) => `Read by ${grouped(n)}`,
  markRead: "Mark as read",
  notMarked: "Could not mark as read",
  markUnread: "Mark as unread",
  markedUnread: "marked as unread",
  notMarkedUnread: "Could not mark as unread",
  late: (n: number) =>
    n === 1 ? "1 earlier message arrived" : `${grouped(n)} earlier messages arrived`,
  dismissLate: "Dismiss and mark as read",
  datedAhead: (n: number) =>
    n === 1
      ? "1 message is dated in the future, so nobody gets it. kukuri sends it again once another clock confirms this computer's."
      : `${grouped(n)} messages are dated in the future, so nobody gets them. kukuri sends them again once another clock confirms this computer's.`,
  resend: "Send again now",
  notResent: "Could not send again",
  setting: "Read marks",
  settingHelp:
    "In private topics and direct messages, others see which of their messages you have read here. If it is off, you do not see who has read yours either.",
  sentFiles: (n: number): string =>
    n === 1 ? "Sent you a photo or file" : "Sent you photos or files",
  wantsToTalk: "Message request",
  firstMessages: "First messages",
  earlierFirstMessages: "Messages from before the restart",
  opensLater: (name: string) =>
    `You can write now. The direct message starts when you and ${name} are online at the same time.`,
  onlyYouTwo: (name: string) => `Only you and ${name} can read this.`,
  restFollows: "The rest arrives once you two are connected.",
  filesFollow: "Photos and files arrive once you two are connected.",
  notChanged: "The message was not changed.",
  askAgain: "Ask again",
  holds: {
    no_private_topic:
      "Your messages wait on this device until you two are connected, because you two share no private topic.",
    removed:
      "Your messages wait on this device until you two are connected, because one of you was removed from a private topic.",
    lost_device:
      "Your messages wait on this device until you two are connected, because a lost device of one of you could read them.",
    request_ended: "The request has expired. Your messages wait on this device.",
    over_limit:
      "Only your first 20 messages go ahead, each up to 500 characters. The rest, photos and files wait until you two are connected.",
  },
};
