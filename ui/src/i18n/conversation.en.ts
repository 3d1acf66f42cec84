// What the window says in a conversation, in English: delivery, replies, typing and emoji.
import { grouped } from "../domain/time";

const listed = (names: readonly string[]) =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1) ?? ""}`;

/** The names, and the number of people who are not named. */
const among = (names: readonly string[], more: number) =>
  listed(more === 0 ? names : [...names, `${grouped(more)} more`]);

export const conversationEn = {
  today: "Today",
  yesterday: "Yesterday",
  unread: (n: number) => `${grouped(n)} new`,
  emptyTalk: (name: string) => `No messages with ${name} yet`,
  writeToPerson: (name: string) => `Write to ${name}`,
  you: "you",
  among,
  typing: (names: readonly string[], more: number) =>
    `${among(names, more)} ${names.length + more === 1 ? "is" : "are"} typing`,
  notTheOne: (name: string) => `not the ${name} you know`,

  // Who has a post.
  waiting: "Waiting",
  onOwnDevice: "Your other device has it",
  somebodyHasIt: "Somebody has it",
  someHaveIt: (n: number, of: number) =>
    `${grouped(n)} of ${grouped(of)} ${n === 1 ? "has" : "have"} it`,
  everybodyHasIt: "Everybody has it",
  whoHasIt: "Who has it",
  hasIt: "has it",
  personHasIt: (name: string) => `${name} has it`,
  waitsFor: (name: string) => `waiting for ${name}`,
  getsItFromAny: (names: readonly string[], more: number) =>
    `${among(names, more)} ${names.length + more === 1 ? "gets" : "get"} it later, from any member who is online.`,
  whyWaiting: {
    ownDevice: "That device passes it on. You see who has it once they connect to this device.",
    talk: "It arrives when you are both online. Keep kukuri running.",
    private: "It arrives when you and another member are online. Keep kukuri running.",
    public: "It arrives when somebody else is in this topic. Keep kukuri running.",
  },
  nobodyElse: "Nobody else is in this topic yet.",
  passedOn: "Whoever has it passes it on to the others.",
  holdersUnknown: "Could not load who has it.",
  tryAgain: "Try again",

  // Replies.
  cancelReply: "Cancel the reply",
  inReplyTo: "In reply to",
  parentMissing: "The message is not here.",
  parentDeleted: "This message was deleted.",

  reactWith: (emoji: string) => `React with ${emoji}`,
  emoji: {
    search: "Search emoji",
    results: "Results",
    none: "No emoji found.",
    failed: "The emoji could not be loaded.",
    tone: (n: number, of: number) =>
      n === 0 ? "Skin tone: none" : `Skin tone: ${String(n)} of ${String(of)}`,
    pages: {
      recent: "Recent",
      0: "Smileys",
      1: "People",
      3: "Animals and nature",
      4: "Food and drink",
      5: "Travel and places",
      6: "Activities",
      7: "Objects",
      8: "Symbols",
      9: "Flags",
    },
  },
};
