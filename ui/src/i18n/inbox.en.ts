// What the window says in Home and in the inbox, in English. Names come in isolated.
import { grouped } from "../domain/time";

const others = (n: number) => (n === 1 ? "1 other" : `${grouped(n)} others`);

export const inboxEn = {
  title: "Inbox",
  news: (n: number) => `${grouped(n)} new`,
  isNew: "new",
  show: "What to show",
  filters: {
    all: "All",
    mention: "Mentions",
    answer: "Replies",
    reaction: "Reactions",
    request: "Requests",
  },
  /** Each follows a name. */
  what: {
    mention: "mentioned you",
    answer: "replied to you",
    thread: "replied in your thread",
    quote: "quoted you",
  },
  reacted: (n: number) =>
    n === 0 ? "reacted to your message" : `and ${others(n)} reacted to your message`,
  /** The reaction is that of the named person. The others may have chosen another. */
  reactedWith: (n: number, reaction: string) =>
    n === 0 ? `reacted with ${reaction}` : `reacted with ${reaction}, and ${others(n)} reacted`,
  reposted: "reposted you",
  joined: "joined with your invite",
  joinedMeans: (once: boolean) =>
    `${once ? "The invite is now used up. " : ""}They can read older messages, too.`,
  readAll: "Mark all as read",
  empty: "Nothing for you yet. Mentions, replies, quotes and requests come here.",
  /** Both follow a name. */
  asksToTalk: "wants to message you",
  invitesYou: "invites you",
  /** Follows a name. */
  asksAnew: "wants to restart your direct message",
  anewMeans: (name: string) =>
    `Anybody who has one of ${name}’s devices could ask this, too. Compare these words by voice first. The new direct message then shows the earlier messages, read-only.`,
  beginAnew: "The words match",
  answerFirst: (name: string) =>
    `${name} wants to restart your direct message. Answer that in the inbox first.`,
  talkIsOver:
    "This direct message is over: one of you has left it, or somebody else has used its invite.",
  talkRestarts: (name: string) =>
    `${name} wants to restart this direct message, and may never get what you write here. Answer in your inbox first.`,
  talkIsLost: (name: string) =>
    `${name} has removed the device that was in this direct message. Run kukuri at the same time as ${name}: a device restored from a backup then comes back in, and gets your messages. Until then the old device could read them, so write nothing secret.`,
  ifNoMeeting: "If that does not help, start a new one. It shows these messages too.",
  meetFirst: (name: string) =>
    `${name} has removed a device. Read the notice in your direct message first.`,
  waitsForDevice: "Waiting for their new device",
  undelivered: "Not delivered, as far as this device knows. Forward it to send it again.",
  newTalk: "Start a new direct message",
  readWords: (name: string) => `If ${name} asks for the safety words, read these by voice:`,
  bothIn: (topic: string) =>
    `You are both in ${topic}. Only the two of you can read this direct message.`,
  /** `shared` is null if the invite came through a talk. */
  toTopic: (name: string, shared: string | null) =>
    `To the private topic ${name}.${shared === null ? "" : ` You are both in ${shared}.`}`,
  talk: "Message",
  directMessage: "Direct message",
  unreachable: (name: string) =>
    `You cannot message ${name}, because you are in no topic together.`,
  accept: "Accept",
  join: "Join",
  notNow: "Not now",
  hides: {
    all: "Their requests and invites are then hidden for 30 days.",
    invites: "Their further invites to topics are then hidden for 30 days.",
    one: "Only this request is then hidden.",
  },
  notTold: (name: string) => `${name} is not told.`,
  strangers: (n: number) =>
    n === 1
      ? "1 more request, from somebody you do not know."
      : `${grouped(n)} more requests, from people you do not know.`,
  notAnswered: "Could not answer the request.",
  talkTo: (name: string) => `Message ${name}`,
  sayHello: (name: string) => `Say hello to ${name}`,
  sayHelloText: "They get all your messages when they open this direct message.",
  onlyTwo: (name: string) => `Private: for you and ${name}`,
  notAsked: (name: string) => `Could not start a direct message with ${name}.`,
  reactionsAreQuiet: "Reactions only appear here. They never notify.",
};

export const homeEn = {
  title: "Home",
  remark: (n: number) =>
    n === 1 ? "1 topic, newest first" : `all ${grouped(n)} topics, newest first`,
  public: "Public",
  private: "Private",
  show: "Topics to show",
  /** Before the name of the topic. */
  newIn: (n: number) => `${grouped(n)} new in`,
  open: "Open",
  /** For readers: which topic is opened. */
  openTopic: (name: string) => `Open ${name}`,
  readUpTo: (clock: string) => `Read up to here, ${clock}`,
  newAbove: (n: number) => `${grouped(n)} new above`,
  emptyTitle: "Nothing here yet",
  empty: "New messages of all your topics come here.",
};
