// What the window says around a conversation, in English: the list, the header and the panel. Names
// come in isolated.
import { grouped, type Moment } from "../domain/time";

const people = (n: number) => `${grouped(n)} ${n === 1 ? "person" : "people"}`;

/** "Ken", "Ken and Yui", "Ken, Minato and Yui" */
const allOf = (names: readonly string[]) =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1) ?? ""}`;

export const frameEn = {
  // The list.
  talks: "Direct messages",
  you: "You",
  /** Before the last line of a conversation. */
  lineBy: (name: string) => `${name}: `,
  typing: "typing…",
  typingBy: (name: string) => `${name} is typing`,
  noPosts: "No messages yet",
  listWithUnread: (n: number) => `Topic list, ${grouped(n)} unread elsewhere`,
  /** The word under the user's name. */
  network: { connected: "Connected", searching: "Waiting for others", offline: "Offline" },
  openConnection: "Connection details",

  // Who is online.
  online: "online",
  /** Their kukuri runs, so messages reach them. */
  away: "away",
  offline: (since: Moment | null) =>
    since === null ? "offline" : `offline since ${since.isToday ? since.clock : since.day}`,
  areOnline: (names: readonly string[]) =>
    `${allOf(names)} ${names.length === 1 ? "is" : "are"} online`,
  manyOnline: (n: number) => `${people(n)} ${n === 1 ? "is" : "are"} online`,
  nobodyOnline: "Nobody else is online",
  searching: "Looking for people",
  notOpened: "Request sent",
  talkEnded: "The direct message has ended",

  // The header and the panel.
  details: "Details",
  backToPosts: "Back to the conversation",
  shortcuts: "Keyboard shortcuts",
  publicTopic: "Public topic",
  privateTopic: (n: number | null) =>
    n === null ? "Private topic" : `Private topic · ${people(n)}`,
  originalName: (name: string) => `Original name: ${name}`,
  ownName: (name: string) => `Their own name: ${name}`,
  invite: "Invite",
  notify: "Notify",
  silent: "Silent",
  onlineTitle: "Online",
  yourself: "you",
  sharedTopics: "Shared topics",
  /** Beside "Connection". */
  inStep: "up to date",
  catchingUp: "syncing",

  // The title and the description that an admin sets for all members.
  shared: {
    edit: "Edit title and description",
    title: "Title",
    help: "All members see the title and the description.",
    helpWithNickname: (name: string) =>
      `All members see the title and the description. For you, the topic is still called ${name}.`,
    description: "Description",
    tooLong: (n: number, most: number) =>
      `Too long: ${grouped(n)} of at most ${grouped(most)} characters.`,
    staysWithTimer: "The title and the description do not disappear as messages do.",
    titleBy: (name: string) => `${name} set the title.`,
    changed: (name: string, title: string) => `${name} changed the title to “${title}”.`,
    descriptionBy: (name: string) => `${name} wrote the description.`,
    failed: "Could not save the change",
  },

  rename: {
    do: "Rename",
    forMe: "Rename for me",
    title: (name: string) => `Rename ${name}`,
    label: "New name",
    help: "Only you see this name.",
    reset: "Use the original name",
    failed: "Could not change the name",
    taken: (name: string) => `You already have a topic called ${name}. Give this one another name.`,
  },

  // Inviting somebody whom the user knows.
  known: {
    title: "People you know",
    help: "They find the invite in their inbox.",
    invite: (name: string) => `Invite ${name}`,
    invited: "Invited",
    invitedPerson: (name: string) => `Invited: ${name}`,
    failed: (name: string) => `Could not invite ${name}`,
  },
};
