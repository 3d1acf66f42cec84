// What the page says about links to topics and about open communities, in English.
import { grouped } from "../domain/time";

const s = (n: number, one: string, many: string) => `${grouped(n)} ${n === 1 ? one : many}`;
const people = (n: number) => s(n, "person", "people");

export const communityEn = {
  writers: (n: number) => `${n === 0 ? "Nobody" : people(n)} wrote this week`,
  link: {
    copy: "Copy link",
    code: "QR code",
    share: "Share link",
    title: (topic: string) => `Link to ${topic}`,
    means: "Anyone with the link can join. On a phone, scan the code in kukuri’s “Public topic”.",
    open: "Open this link",
    damaged: "This link to a topic is incomplete. Ask for it again.",
    notOpened: "Could not open the link.",
    waits: "This is a link to a topic. kukuri shows it to you as soon as it opens.",
    postWaits: "Waiting for the message",
    postMissing:
      "Could not find the message. Its holders may be offline, or its author not yet welcomed.",
  },
  join: {
    title: (topic: string) => `Join ${topic}?`,
    followTitle: (topic: string) => `Follow this founder in ${topic}?`,
    onlyWelcomed:
      "You will see only people whom this founder and their moderators have welcomed. You can still read all messages, and change this at any time.",
    replaces: (name: string) => `So far you follow ${name}.`,
    replacesOwn: "So far you are the founder here. You would stop seeing your own community.",
    follow: "Follow",
    justOpen: "Only open the topic",
  },
  found: {
    open: "Start a community",
    offer: "Anyone can write here. As a founder, you choose whom your readers see.",
    title: (topic: string) => `Start a community in ${topic}`,
    means:
      "People who open your link see only those whom you and your moderators welcome. The topic’s name stays open to everybody.",
    about: "Description",
    aboutExample: "What is it about, and what are the rules?",
    welcome: (n: number) => `Welcome the ${people(n)} who wrote here`,
    welcomeEarlier: (n: number) => `Welcome the ${people(n)} of the earlier community`,
    postLink: "Send the link to the topic",
    do: "Start",
    done: "You started a community. Share its link.",
    failed: "Could not start the community",
  },
  roles: {
    founder: "Founder",
    moderator: "Moderator",
    member: "Member",
    newcomer: "Newcomer",
    hidden: "Hidden",
  },
  hosts: "Moderators",
  pinned: "Pinned messages",
  editAbout: "Edit the description",
  addAbout: "Add a description",
  failed: "Could not make the change",

  waiting: (n: number) => (n === 1 ? "1 newcomer waits" : `${grouped(n)} newcomers wait`),
  youWait: "Your messages wait until a moderator welcomes you.",
  youAreHidden: (by: string) => `${by} hid you. The community does not see your messages.`,
  postWaits: "Waiting for a moderator’s welcome",
  hiddenBy: (by: string) => `Hidden by ${by}`,
  became: {
    host: (topic: string) => `You are a moderator of ${topic} now`,
    member: (topic: string) => `You are a member of ${topic} now`,
    newcomer: (topic: string) => `Your messages in ${topic} wait for a welcome again`,
    hidden: (topic: string) => `A moderator hid you in ${topic}`,
  },
  /** Behind the name of a host. */
  did: {
    host: "made you a moderator",
    member: "welcomed you as a member",
    newcomer: "ended your welcome",
    hidden: "hid you",
  },
  welcomedYou: "A moderator welcomed you. Everybody sees your messages now.",

  lists: { newcomers: "Newcomers", hidden: "Hidden", all: "All messages" },
  listMeans: {
    newcomers: "The timeline shows their messages once a moderator has welcomed them.",
    hidden: "Everybody can see who hid whom.",
    all: "The topic without its founder: also newcomers, and what is hidden.",
  },
  listEmpty: { newcomers: "Nobody waits.", hidden: "Nothing is hidden.", all: "No messages yet." },
  wasMember: "Former member",
  allOf: (n: number) => `Show all ${grouped(n)} messages`,
  theirPosts: "Show their messages",
  onePost: "One message",
  overlooked: "If no moderator sees your message, give one your public key by another way.",
  byKey: "Welcome somebody by their public key",
  noKey: "A public key begins with npub1 and has 63 characters.",

  welcome: "Welcome",
  hide: "Hide",
  welcomePerson: (name: string) => `Welcome ${name}`,
  hidePerson: (name: string) => `Hide ${name}`,
  hidePost: "Hide this message",
  showPost: "Show this message again",
  showAgain: "Show again",
  welcomed: (name: string) => `You welcomed ${name}`,
  hid: (name: string) => `Everybody can see that you hid ${name}`,
  hidPost: "Everybody can see that you hid this message",

  moderator: {
    add: "Add a moderator",
    means: "A moderator can welcome and hide people and messages. Only you name moderators.",
    nobody: "Choose among members who have written lately. There are none yet.",
    make: "Make moderator",
    made: (name: string) => `${name} is a moderator now`,
    end: "End moderator role",
    endTitle: (name: string) => `End the moderator role of ${name}?`,
    endMeans: "They stay a member. What they welcomed and hid stops counting, unless you keep it.",
    nothingChanges: "Nobody else’s role changes.",
    change: (from: string, to: string) => `${from} → ${to}`,
    posts: (n: number) => `${s(n, "message", "messages")} would be shown or hidden otherwise.`,
    keep: "Keep their decisions, as my own",
  },
  founder: {
    change: "Change founder",
    means: (name: string) =>
      `You follow ${name}. This choice is yours alone: nobody owns the topic’s name.`,
    meansOwn: "You are the founder. Your readers keep following you, whatever you choose here.",
    byLink: "Follow another founder by their link",
    notOne: "This link names no founder of this topic.",
    next: "Continue",
    none: "Follow nobody",
    noneMeans: "The timeline shows everybody’s messages again.",
    own: "Start my own community",
    ownMeans: "If the founder is gone, the community goes on by your link.",
  },
};
