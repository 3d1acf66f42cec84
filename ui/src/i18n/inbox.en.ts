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
    answer: "Answers",
    reaction: "Reactions",
    request: "Requests",
  },
  /** Each follows a name. */
  what: {
    mention: "mentioned you",
    answer: "answered you",
    thread: "answered in a thread of yours",
    quote: "quoted you",
  },
  reacted: (n: number) => (n === 0 ? "reacted to you" : `and ${others(n)} reacted to you`),
  /** The reaction is that of the named person. The others may have chosen another. */
  reactedWith: (n: number, reaction: string) =>
    n === 0 ? `reacted with ${reaction}` : `reacted with ${reaction}, and ${others(n)} reacted`,
  reposted: "reposted you",
  joined: "joined with your invite",
  joinedMeans: (once: boolean) =>
    `${once ? "The invite has ended. " : ""}They can read older posts, too.`,
  readAll: "Mark all as read",
  empty: "Nothing for you yet. Mentions, answers, quotes and requests come here.",
  /** Both follow a name. */
  asksToTalk: "asks to talk",
  invitesYou: "invites you",
  /** Follows a name. */
  asksAnew: "wants to begin anew",
  anewMeans: (name: string) =>
    `A thief with a device of ${name} could ask this, too. Compare these words by voice first. You then leave the old talk, which stays readable.`,
  beginAnew: "Same words: begin anew",
  answerFirst: (name: string) => `${name} wants to begin anew. Answer that in the inbox first.`,
  talkIsOver: "This talk is over: one of you has left it, or somebody else has used its invite.",
  newTalk: "Begin a new talk",
  readWords: (name: string) => `If ${name} asks for the safety words, read these by voice:`,
  bothIn: (topic: string) => `You are both in ${topic}. Only the two of you could read it.`,
  toTopic: (name: string, topic: string) =>
    `To the private topic ${name}. You are both in ${topic}.`,
  talk: "Talk",
  join: "Join",
  notNow: "Not now",
  notTold: (name: string) => `${name} is not told.`,
  strangers: (n: number) =>
    n === 1
      ? "1 more request, from somebody you never wrote with."
      : `${grouped(n)} more requests, from people you never wrote with.`,
  notAnswered: "The request was not answered.",
  talkTo: (name: string) => `Talk to ${name}`,
  askedIn: (name: string) => `${name} is asked in. You can write already.`,
  waitsFor: (name: string) => `${name} has not answered yet`,
  waitsForText: "You can write already. Your posts wait for them on this device.",
  onlyTwo: (name: string) => `Private: for you and ${name}`,
  notAsked: (name: string) => `${name} was not asked.`,
  reactionsAreQuiet: "Reactions only appear here. They never notify.",
};

export const homeEn = {
  title: "Home",
  note: (n: number) =>
    n === 1 ? "1 topic, newest first" : `all ${grouped(n)} topics, newest first`,
  public: "Public",
  private: "Private",
  show: "Topics to show",
  /** Before the name of the topic. */
  newIn: (n: number) => `${grouped(n)} new in`,
  open: "Open",
  /** For readers: which topic is opened. */
  openTopic: (name: string) => `Open ${name}`,
  readUpTo: (clock: string) => `You had read up to here, ${clock}`,
  newAbove: (n: number) => `${grouped(n)} new above`,
  emptyTitle: "Nothing here yet",
  empty: "New posts of all your topics come here.",
};
