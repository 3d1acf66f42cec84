// Everything the window says, in English. The Japanese has exactly the same keys; the compiler
// holds it. Names that others chose come in isolated already.
import type { Headcount } from "../domain/headcount";
import { dayAndTime, grouped, span } from "../domain/time";
import type { ClockDispute } from "../ipc/bindings";
import { anywhereEn } from "./anywhere.en";
import { bookmarksEn } from "./bookmarks.en";
import { browsersEn } from "./browsers.en";
import { communityEn } from "./community.en";
import { pushEn } from "./push.en";
import { connectionEn } from "./connection.en";
import { conversationEn } from "./conversation.en";
import { desktopEn } from "./desktop.en";
import { devicesEn } from "./devices.en";
import { exportEn } from "./export.en";
import { filesEn } from "./files.en";
import { frameEn } from "./frame.en";
import { homeEn, inboxEn } from "./inbox.en";
import { keysEn } from "./keys.en";
import { joiningEn } from "./joining.en";
import { mailboxEn } from "./mailbox.en";
import { timerEn } from "./timer.en";
import { movesEn } from "./moves.en";
import { limitsEn } from "./limits.en";
import { messagesEn } from "./messages.en";
import { outboxEn } from "./outbox.en";
import { mediaEn } from "./media.en";
import { personEn } from "./person.en";
import { phoneEn } from "./phone.en";
import { privateEn } from "./private.en";
import { quoteEn } from "./quote.en";
import { touchesEn } from "./touches.en";
import { reachEn } from "./reach.en";
import { readingEn } from "./reading.en";
import { startEn } from "./start.en";

const s = (n: number, one: string, many: string) => `${grouped(n)} ${n === 1 ? one : many}`;
const people = (n: number) => s(n, "person", "people");
const headcount = ({ people: n, hasOwnDevice }: Headcount) =>
  n === 0 && hasOwnDevice ? "your other device" : people(n);

/** Somebody in a sentence: at its beginning or in it, and as whose something is. */
export type Person = { begin: string; mid: string; whose: string; whoseBegin: string };

export const en = {
  // Words that stand in many places.
  close: "Close",
  cancel: "Cancel",
  fillIn: "Fill in this field.",
  discardTitle: "Leave without saving?",
  discardAsk: "Your text is not saved yet.",
  discard: "Discard",
  goOn: "Keep writing",
  back: "Back",
  undo: "Undo",
  copyDetails: "Copy details",
  copy: "Copy",
  copied: "Copied",
  notCopied: "Could not copy it. Select the text, and copy it yourself.",
  tryAgain: "Try again",
  /** Between two things that are said in one line. */
  between: " · ",

  // Areas of the window.
  topicsArea: "Topics",
  mainArea: "Main",
  panelArea: "Panel",
  starting: "Opening kukuri",

  // First start.
  firstTitle: "What should people call you?",
  firstNameMissing: "Type a name first. You can change it later.",
  keyInMemory: "Your account is only in memory, and is lost when kukuri quits.",
  unreviewed: "kukuri has had no independent security review.",
  topicsToBegin: "Topics to begin with",
  globalAbout: "Open to all. Anybody can write.",
  announcementsAbout: "Open to all. Nothing here is official.",
  topicAbout: "Public topic.",
  topicExample: "Type a topic name, for example 自作キーボード",
  addTopic: "Add a topic",
  publicMeans:
    "Public: anyone who knows the name can read, and members see each other’s IP addresses.",
  openKukuri: "Open kukuri",
  opening: "Opening",
  whatItIs:
    "kukuri is a messenger without a server: your messages live on the members’ own devices.",

  // Blocked.
  blockedKept: "kukuri has changed nothing, and makes no new key.",
  keyringRefuses: "The system keyring cannot keep your key",
  keyringRefusesMore: "Nothing is lost. kukuri can keep your key in an encrypted file instead.",
  askAgain: "Ask again",
  whereToKeepKey: "Where to keep your key",
  ownPassphrase: "Keep it in a file, encrypted with my own passphrase",
  ownPassphraseMeans: "kukuri asks for it at each start. Nobody can reset it: write it down.",
  madePassphrase: "Keep it in a file, encrypted with a passphrase that kukuri makes",
  madePassphraseMeans: (path: string) =>
    `kukuri starts without asking. Anyone who can read the files of this device can write as you. The passphrase is in ${path}.`,
  passphrase: "Passphrase",
  showSecret: "Show the text",
  hideSecret: "Hide the text",
  weakPassphrase: "Too short. Use at least 12 characters, such as four words.",
  openWithFile: "Continue",
  typePassphrase: "Type the passphrase of your key",
  passphraseFileFails: "kukuri cannot use the passphrase file",
  wrongPassphrase: "This passphrase does not open your key",
  vaultAt: (path: string) => `Your key is in ${path}.`,
  passphraseReadFrom: (path: string) => `kukuri reads the passphrase from ${path}.`,
  openKey: "Open",

  // A key that somebody has already.
  howToBegin: "How do you want to begin?",
  newHere: "I am new here",
  haveKey: "I already have a key",
  secretKey: "Secret key, nsec or ncryptsec",
  secretKeyHelp: "It stays on this device. kukuri sends nothing before you press “Open kukuri”.",
  itsPassphrase: "Its passphrase",
  useKey: "Use this key",
  isThisYou: "Is this you?",
  isThisYouMore: "From now on you write with this key here.",

  // A copy of the key.
  keyCopy: "A copy of your key",
  keyCopyHelp:
    "A passphrase encrypts it (ncryptsec, NIP-49). With the copy and its passphrase you can write as yourself on another device and in other Nostr apps.",
  makeCopy: "Make a copy",
  keyCopyText: "Your encrypted key",
  keyCopyKeep: "Keep this text in a safe place. Without its passphrase nobody can use it.",
  copySealedKey: "Copy the text",

  // When the window itself fails.
  windowBroke: "Something went wrong here",
  windowBrokeText: "Your messages are safe. If it happens again, copy the details and report them.",
  showAgain: "Show it again",

  // Topic list.
  publicTopics: "Public topics",
  goTo: "Go to…",
  unreadCount: (n: number) => `${grouped(n)} unread`,
  mentionCount: (n: number) => `${grouped(n)} for you`,
  pin: "Pin to the top",
  unpin: "Unpin",
  pinned: "pinned",
  moveUp: "Move up",
  moveDown: "Move down",
  muteTopic: "Mute this topic",
  unmuteTopic: "Unmute this topic",
  muteFor: {
    hour: "Mute for 1 hour",
    eightHours: "Mute for 8 hours",
    week: "Mute for 1 week",
    always: "Mute always",
  },
  mutedUntil: (at: number, now: number) => `Muted until ${dayAndTime(at, now, "en")}`,
  mutedAlways: "Muted always",
  quiet: "muted",
  settings: "Settings",
  toggleTopics: "Topic list",

  // Joining and leaving.
  joinLabel: "Name of the topic",
  joinHelp: "Only people with exactly this name meet here. You can also paste a link.",
  join: "Join",
  joining: "Joining",
  leaveTopic: "Leave this topic",
  leaveTitle: (name: string) => `Leave ${name}?`,
  leaveText:
    "You stop receiving and passing on messages of this topic. Earlier messages stay on this device, and you can join again at any time.",
  leaveErase: "Also erase its messages from this device",
  leaveDo: "Leave the topic",

  // Palette.
  paletteLabel: "Go to a topic, or search",
  palettePlaceholder: "Topic, or words to search for",
  paletteSearch: (text: string) => `Search everywhere for ${text}`,

  // Header.
  timeline: "Timeline",
  entriesTab: "Key-value store",
  connection: "Connection",
  searchHere: "Search in this topic",
  members: "Members",
  more: "More",

  // Timeline.
  timelineOf: (name: string) => `Timeline of ${name}`,
  newSince: (n: number, time: string) => `${grouped(n)} new since ${time}`,
  newBelow: (n: number) => `${grouped(n)} new below`,
  toNewest: "Jump to latest",
  newPosts: (n: number, name: string) => `${s(n, "new message", "new messages")} in ${name}`,
  keptSince: (day: string) => `This device keeps no messages from before ${day}`,
  replies: (n: number) => s(n, "reply", "replies"),
  lastBy: (name: string, time: string) => `last by ${name} ${time}`,
  lastAt: (time: string) => `last at ${time}`,
  reactTo: "React",
  replyTo: "Reply",
  moreOf: "More",
  copyText: "Copy text",
  copyMarked: "Copy the selected text",
  copyLink: "Copy link to message",
  openThread: "Open the thread",
  copyId: "Copy id",
  muteAuthor: (name: string) => `Mute ${name}`,
  mutedToast: (name: string) => `${name} is muted. You no longer see their messages.`,
  editPost: "Edit",
  editHint: "Others can still see the original text.",
  edited: "edited",
  deletePost: "Delete for everybody",
  deletingIn: "Deleting your message for everybody in 5 s. Quotes and forwards keep its words.",
  deleted: "This message was deleted",
  youDeleted: "You deleted this message",
  showAll: "Show all",
  showLess: "Show less",
  stored: "stored here",
  sentTo: (n: number) => `sent to ${grouped(n)}`,
  heldBy: (n: number) => `held by ${grouped(n)}`,
  waits: "waiting for a connection",
  sameName: (name: string, end: string) => `not the ${name} you know, …${end}`,
  postBy: (name: string, time: string) => `${name}, ${time}`,
  onlyYou: (name: string) => `Only you are in ${name}`,
  onlyYouText: "Anyone who knows the name can join. They get your messages when they come.",
  nothingYet: (name: string) => `Nothing in ${name} yet`,
  nothingYetText: "Your messages go to everybody who is here, and wait for people who come later.",
  writeFirst: "Write the first message",
  whyAlone: "Why is nobody here?",
  readFailed: "Could not load the messages",
  manyAtOnce: "Showing the newest 200 messages.",

  // Reactions.
  reactionCount: (what: string, n: number) => `${what}, ${grouped(n)}`,

  // Composer.
  writeTo: (name: string) => `Write to ${name}`,
  post: "Send",
  reply: "Reply",
  replyToName: (name: string) => `Reply to ${name}`,
  publicComposer: "Public: anyone who knows the name can read",
  mention: "Mention somebody",
  emoji: "Emoji",
  nobodyToMention: "Nobody to mention yet",
  emptyPost: "Write something first.",
  openDataFolder: "Open data folder",
  folderNotOpened: "Could not open the folder",
  notEdited: "Your edit was not saved.",
  notPosted: {
    disk_full: "Not sent: the disk is full",
    other: (why: string) => `Not sent: ${why}`,
  },

  // A link in a post.
  link: {
    title: "Open this link?",
    text: "It opens in your browser. The owner of the site can then see your IP address.",
    foreign: "This address may look like another one. Read it letter by letter.",
    open: "Open in the browser",
    copy: "Copy the address",
    failed: "Could not open the browser",
  },

  // Thread.
  thread: "Thread",
  threadIn: (topic: string, persons: number, replies: number) =>
    `in ${topic}, ${people(persons)}, ${s(replies, "reply", "replies")}`,
  answers: (name: string) => `replying to ${name}`,
  noReplies: "No replies yet.",
  showMoreReplies: (n: number) => `Show ${s(n, "more reply", "more replies")}`,

  // Entries: values under keys.
  entries: {
    of: (name: string) => `Key-value store of ${name}`,
    readFailed: "Could not load the values",
    filter: "Find a key",
    clearFilter: "Show all keys",
    goneShown: (n: number) => `${grouped(n)} without a value`,
    add: "New value",
    columns: {
      key: "Key",
      value: "Value",
      by: "Written by",
      changed: "Changed",
      state: "Where it is",
    },
    keys: (n: number) => s(n, "key", "keys"),
    gone: (n: number) => `${grouped(n)} without a value`,
    between: ", ",
    keysSoFar: (n: number) => `The first ${s(n, "key", "keys")}. Scroll to see more.`,
    sameAs: (n: number) => `The same as with ${people(n)}`,
    emptyTitle: (name: string) => `No values in ${name} yet`,
    emptyText:
      "Everybody here shares values under keys, such as rooftop/ip. Of several writes the newest counts, on every device alike.",
    addFirst: "Write the first value",
    nothingTitle: (text: string) => `No key contains ${text}`,
    nothingText: "Only keys are searched, not their values.",
    bytes: (n: number) => s(n, "byte", "bytes"),
    binary: (size: string) => `binary, ${size}`,
    binaryText: (size: string) => `Binary, ${size}. It is not shown as text.`,
    emptyValue: "an empty text",
    deleted: "deleted",
    expired: "expired",
    until: (time: string) => `until ${time}`,
    states: { here: "stored here", waits: "waiting" },

    // The panel of one key.
    panel: "Value",
    copyValue: "Copy the value",
    copyBase64: "Copy the value in base64",
    edit: "Change the value",
    remove: "Delete the key",
    key: "Key",
    neverWritten: "This key was never written here.",
    facts: {
      ends: "Expires",
      ended: "Expired",
      size: "Size",
      state: "Where it is",
    },
    madeHere: "written on this device",
    you: { begin: "You", mid: "you", whose: "your", whoseBegin: "Your" },
    person: (name: string): Person => ({
      begin: name,
      mid: name,
      whose: `${name}’s`,
      whoseBegin: `${name}’s`,
    }),
    span: (ms: number) => {
      if (ms < 1000) return `${String(ms)} ms`;
      if (ms < 90_000) return `${(ms / 1000).toFixed(1)} s`;
      if (ms < 5_400_000) return `${String(Math.round(ms / 60_000))} min`;
      if (ms < 172_800_000) return `${String(Math.round(ms / 3_600_000))} h`;
      return s(Math.round(ms / 86_400_000), "day", "days");
    },
    why: "Why this value",
    whyNothing: "Why nothing",
    only: (by: Person) => `${by.begin} wrote it. No other write to this key is known here.`,
    onlyDeleted: (by: Person) =>
      `${by.begin} deleted it. No other write to this key is known here.`,
    again: (by: Person) => `${by.begin} wrote it anew; the later write counts.`,
    close: (winner: Person, loser: Person, by: string) =>
      `${winner.begin} and ${loser.mid} wrote at nearly the same time. By the clocks ${winner.whose} write is ${by} later, so it counts, on every device alike.`,
    later: (winner: Person, loser: Person, by: string) =>
      `${winner.begin} wrote ${by} after ${loser.mid}. The later write counts, on every device alike.`,
    sameMs: (winner: Person, loser: Person) =>
      `${winner.begin} and ${loser.mid} wrote in the same millisecond. The greater counter counts, on every device alike.`,
    sameClock: (winner: Person, loser: Person) =>
      `${winner.begin} and ${loser.mid} wrote with the same clock. Then the write of the greater public key counts, on every device alike.`,
    sameAuthor: "Both writes have the same clock and author. Then the greater revision counts.",
    deletes: (by: Person) => `${by.begin} deleted it.`,
    hasExpired: (time: string) => `The value was meant until ${time} and has expired.`,
    afterRemoval: (by: Person) =>
      `${by.whoseBegin} write arrived after they were removed from the topic.`,
    repaired: (by: Person) => `${by.whoseBegin} device has undone the write before this one.`,
    lateHere: (loser: Person, by: string) =>
      `${loser.whoseBegin} write arrived here ${by} after the one that counts.`,
    history: "History",
    writes: (n: number) => s(n, "write", "writes"),
    newestWrites: (n: number) => `the newest ${s(n, "write", "writes")}`,
    kept: "Lost writes stay for at least 30 days, unless they expire or their writer deletes the key.",
    moreWrites: "Show earlier writes",
    counts: "counts",
    lostBy: (by: string) => `lost by ${by}`,
    replaced: "replaced",
    lostTo: {
      clock: (winner: Person, by: string) => `${winner.whoseBegin} write is ${by} later.`,
      counter: (winner: Person) => `${winner.whoseBegin} write has the greater counter.`,
      author: (winner: Person) => `Same clock; ${winner.whose} public key is greater.`,
      revision: () => "Same clock and author; the other revision is greater.",
    },
    arrived: (time: string) => `arrived ${time}`,
    id: (id: string) => `id ${id}`,
    clockMeans: (time: string, counter: number) =>
      `${time}; counter ${grouped(counter)}. This is the clock of the author, or of a write that the author had seen.`,

    // Writing.
    addTitle: "New value",
    editTitle: "Change the value",
    keyHelp: "1 to 256 bytes. A slash groups keys: rooftop/ip.",
    keyMissing: "Type a key first.",
    keyTooLong: (n: number) => `Too long: ${grouped(n)} of at most 256 bytes.`,
    value: "Value",
    valueHelp: (n: number) =>
      `${grouped(n)} of at most 65,536 bytes. Everybody in the topic can read it.`,
    valueTooLong: (n: number) => `Too long: ${grouped(n)} of at most 65,536 bytes.`,
    binaryReplaced: (size: string) =>
      `The current value is binary (${size}). Your text replaces it.`,
    typeFirst: "Type the text that replaces it.",
    ends: "Keep",
    endsAt: {
      never: "until somebody changes it",
      keep: (time: string) => `as before, until ${time}`,
      hour: "for one hour",
      day: "for one day",
      week: "for one week",
      month: "for 30 days",
    },
    write: "Write",
    writeOver: "Overwrite with mine",
    keepTheirs: "Keep the current value",
    changedTitle: "Somebody else has changed this key",
    changedBy: (by: Person, time: string) => `The current value, written by ${by.mid}, ${time}:`,
    deletedBy: (by: Person, time: string) => `${by.begin} deleted it, ${time}.`,
    expiredNow: "The value has expired.",
    nothingThere: "The key holds nothing now.",
    decide: "Your text is still below. kukuri has written nothing.",
    decideDelete: "Nothing was deleted.",
    notWritten: (why: string) => `Not written: ${why}`,
    deleteTitle: (key: string) => `Delete ${key}?`,
    deleteText:
      "The key then has no value for anybody in the topic. Your own earlier values will be erased, and cannot be brought back. Those of other members stay in its history.",
    deleteDo: "Delete the key",
    deleteAnyway: "Delete anyway",
    notDeleted: "Could not delete",
  },

  // Search.
  search: "Search",
  searchPlaceholder: "Words to search for",
  allTopics: "All topics",
  matches: (n: number, isAll: boolean) =>
    isAll ? `${s(n, "message", "messages")}` : `more than ${grouped(n)} messages`,
  showInTimeline: "Show in the timeline",
  searchStart: "Search your topics and direct messages",
  searchStartText: "Nobody else sees what you search for.",
  searchNothing: (text: string) => `Nothing found for ${text}`,
  searchNothingText: "kukuri searches only the messages on this device.",
  showMore: "Show more",
  clear: "Clear",
  todayAt: (time: string) => `today ${time}`,

  // Members.
  aDevice: "a device",
  foundBy: {
    ticket: (time: string) => `found by invite, ${time}`,
    known: (time: string) => `met before, back at ${time}`,
    mdns: (time: string) => `found on the LAN, ${time}`,
    dht: (time: string) => `found by DHT, ${time}`,
    bootstrap: (time: string) => `found by a bootstrap node, ${time}`,
    manual: (time: string) => `by its address, ${time}`,
    neighbour: (time: string) => `named by a neighbour, ${time}`,
    inbound: (time: string) => `found you, ${time}`,
  },
  paths: { lan: "LAN", direct: "direct", relay: "relay", none: "not connected" },
  relayMeans: "A relay sees the sender, the receiver and the amount, but not the content.",

  // Trouble with the network, the disk or the clock.
  limits: limitsEn,
  stalled: {
    disk_full: "The disk is full: new messages cannot arrive",
    disk_low: "The disk is nearly full: this topic gets no new messages",
    read_only: "kukuri cannot save anything: new messages cannot arrive",
    database: "kukuri’s storage has failed: new messages cannot arrive",
  },
  clock: ({ members, ahead_ms, suspect, effect }: ClockDispute) => {
    const [one, time] = [members === 1, span(ahead_ms)];
    const claim =
      suspect === "theirs"
        ? `The ${one ? "clock" : "clocks"} of ${people(members)} ${one ? "is" : "are"} ${time} ${ahead_ms > 0 ? "behind" : "ahead of"} yours`
        : `${people(members)} ${one ? "says" : "say"} that your clock is ${time} ${ahead_ms > 0 ? "ahead" : "behind"}`;
    const effects = {
      refused: one ? "their device rejects your messages" : "they reject your messages",
      unseen: "their messages come here that much later",
      misplaced: "messages may appear out of order",
    };
    return `${claim}; ${effects[effect]}`;
  },
  clockUnknown:
    "This device follows no time server. If its clock is ahead, members refuse your messages. Switch on network time in the system’s settings.",
  noNetworkSince: (time: string) => `No network since ${time}. You can read and write.`,
  why: "Why?",
  attached: (pid: number) =>
    `Using the kukuri that runs in the background (process ${String(pid)}).`,
  modes: { internet: "Internet and LAN", serverless: "Internet without relays", lan: "LAN only" },

  // Connection view.
  alone: "You are alone here so far",
  connectedHere: (who: Headcount) =>
    who.people === 0 && who.hasOwnDevice
      ? "Your other device is here"
      : `${people(who.people)} ${who.people === 1 ? "is" : "are"} here with you`,
  lookedFor: (time: string, ways: number) =>
    `kukuri has looked for ${time} in ${s(ways, "way", "ways")}, and keeps looking.`,
  yourConnectionWorks: (who: Headcount) =>
    `Your connection works: ${headcount(who)} ${who.people > 1 ? "are" : "is"} with you in other topics.`,
  nobodyAnywhere: "Nobody is connected in other topics either.",
  allWaysOff: "Every way of looking for people is switched off.",
  firstFound: (name: string, way: string, took: string | null) =>
    `${name} was found first, ${way}${took === null ? "" : `, in ${took}`}.`,
  ways: {
    ticket: "by the invite",
    known: "as somebody met before",
    mdns: "over the LAN",
    dht: "by the DHT",
    bootstrap: "by a bootstrap node",
    manual: "by an address that you set",
    neighbour: "through another member",
    inbound: "by their own search",
  },
  lookAgain: "Look again now",
  lookingAgain: "Looking again",
  /** A time on the axis. */
  tick: (time: string) => time,
  now: (time: string) => `after ${time}`,
  lanes: {
    ticket: "Invite",
    mdns: "This network",
    known: "People met before",
    dht: "DHT",
    bootstrap: "Bootstrap nodes",
    manual: "Manual addresses",
  },
  laneWhen: {
    ticket: "at once",
    mdns: "mDNS, at once",
    known: "at once",
    dht: "at once",
    bootstrap: "when alone for 3 s",
    manual: "at once",
  },
  dhtMeans: "A public directory, shared by many computers on the internet",
  dhtAttempts: (n: number) => s(n, "lookup", "lookups"),
  triedCount: (n: number, when: string) => `${grouped(n)}, ${when}`,
  chips: {
    off: "off",
    unused: "not used",
    listening: "listening",
    nobody: "none here",
    asking: "asking",
    waiting: "waiting",
    found: (n: number) => `${grouped(n)} found`,
    unreachable: (n: number) => `${grouped(n)} unreachable`,
    failed: "failed",
    left: "disconnected",
  },
  lane: {
    off: "Switched off in the settings.",
    noneConfigured: {
      bootstrap: "No bootstrap node is set. kukuri works without one.",
      manual: "No manual address is set.",
    },
    notNeeded: "Not needed: somebody was found before.",
    waits: "Waits until nobody was found for 3 s.",
    notTried: "Not tried yet.",
    found: (n: number, took: string) =>
      `${people(n)} of this topic ${n === 1 ? "was" : "were"} reached, the first in ${took}.`,
    left: (n: number) => `${people(n)} ${n === 1 ? "was" : "were"} here and left.`,
    lastTried: (age: string) => `Last tried ${age} ago.`,
    mdnsSilent: "Nobody on this network answered in this topic.",
    mdnsHint: "Guest and office Wi-Fi often block this.",
    knownNone: "Nobody is remembered from this topic.",
    dhtEmpty: (n: number) =>
      `Asked ${n === 1 ? "once" : s(n, "time", "times")}: nobody has published a record for this topic in the last two minutes.`,
    dhtUnreachable: "No DHT node answered. A firewall may block UDP.",
    published: (time: string) =>
      `Your own record was published at ${time}, so the next person who looks finds you.`,
    notPublished: "Your own record is not published yet.",
    asking: (time: string) => `Asking since ${time}.`,
    answeredElsewhere: (n: number) =>
      `${s(n, "device", "devices")} answered and ${n === 1 ? "is" : "are"} not in this topic.`,
    noAnswer: (n: number) => `${s(n, "device", "devices")} gave no answer.`,
    switchedOff: "It may be switched off, or a firewall blocks UDP.",
    said: (detail: string) => `It said: ${detail}.`,
  },
  remedies: {
    address: "Add an address",
    bootstrap: "Edit bootstrap nodes",
    switchOn: "Switch it on",
    network: "Network settings",
  },
  asTable: "As a table",
  hideTable: "Hide the table",
  keptHere: "Kept on this device",
  keptOf: (stored: string, most: string) => `This topic takes ${stored} of at most ${most}.`,
  keptUnbounded: (stored: string) => `This topic takes ${stored}. There is no limit.`,
  keptAll: "kukuri has removed nothing to stay below it.",
  keptAllUnbounded: "kukuri removes nothing for lack of space.",
  keptFrom: (day: string) => `It is complete since ${day}. This device keeps nothing from before.`,
  keptSomeFrom: (day: string) =>
    `It is complete since ${day}. This device keeps only some messages from before.`,
  keptAbove: "Messages of the last ten minutes are kept even above the limit.",
  keptBeside: (size: string) => `Values, profiles and older messages take another ${size}.`,
  attemptsTable: "Attempts",
  attemptHead: { source: "Method", who: "Who", at: "At", took: "Took", result: "Result" },
  results: {
    running: "running",
    found: "found",
    nothing: "nobody",
    failed: "failed",
    timed_out: "no answer",
    published: "published",
    skipped: "skipped",
  },
  whatYouCanDo: "What you can do",
  checkName: "Check the name",
  checkNameText: (name: string) =>
    `Only people with exactly this name meet here. ${name} has to be the same on both sides.`,
  tellSomebody: "Tell somebody the name",
  tellSomebodyText: "People who join the same topic meet you here. No address is needed.",
  copyName: "Copy the name",
  leaveOpen: "Leave it open",
  leaveOpenText: "kukuri keeps looking and listening while it runs.",
  thisDevice: "This device",
  checkNow: "Check this device",
  checking: "Checking",
  checkedNow: "checked just now",
  checkedAgo: (age: string) => `checked ${age} ago`,
  copyReport: "Copy report",
  reportHint: "no keys, no secrets in it",
  reportTitle: "kukuri connection report",
  checkNames: {
    node: "Node",
    database: "Database",
    keyring: "Keyring",
    clock: "Clock",
    DHT: "DHT",
    LAN: "LAN",
    UDP: "UDP to the internet",
    port: "Port",
    relay: "Relay",
    members: "Members",
    pkarr_relay: "Pkarr relay",
    app: "Phone app",
    backups: "Backups",
    web: "Browsers",
    files: "Files",
    private_topics: "Private topics",
  },
  checkResults: { ok: "works", warn: "caution", fails: "fails", skipped: "not checked" },

  // Settings.
  groups: {
    you: "You",
    devices: "Devices and backup",
    keyring: "Keyring",
    network: "Network",
    finding: "Finding people",
    appearance: "Appearance and language",
    notifications: "Notifications",
    privacy: "Privacy",
    files: "Photos and files",
    about: "About",
  },
  settingsGroups: "Settings sections",
  yourName: "Name",
  yourAbout: "About you",
  yourAboutHelp: "A few lines. Anyone in your topics can read them.",
  save: "Save",
  saved: "Saved",
  yourKey: "Your public key",
  yourShortKey: "If somebody checks your key by voice, read them this short form:",
  yourKeyHelp: "It tells you apart from other people with the same name.",
  copyKey: "Copy public key",
  mutedPeople: "Muted people",
  mutedHelp: "You do not see their messages on your devices. kukuri does not tell them.",
  mutedNone: "Nobody is muted.",
  unmute: "Unmute",
  keyringOs: "Your key is kept in the system keyring.",
  keyringOsMore: "The system guards it with your login. kukuri reads it when it starts.",
  keyringFile: "Your key is in a file that is encrypted with your passphrase.",
  keyringFileMore: "Without the passphrase nobody can open the file, not even you.",
  keyringMemory: "Your key is kept in memory only.",
  keyringMemoryMore: "It is lost when kukuri quits.",
  networkMode: "How to connect",
  modeHelp: {
    internet:
      "The DHT, and relays that help through routers. A relay sees the sender, the receiver and the amount, but not the content.",
    serverless: "The DHT, and no relay. Some routers then let nobody through.",
    lan: "Only this network and manual addresses. kukuri asks nothing on the internet.",
  },
  dhtSetting: "DHT",
  dhtSettingHelp: "Looks in the public Mainline DHT for people of your topics.",
  mdnsSetting: "This network (mDNS)",
  mdnsSettingHelp: "Finds people on the same LAN. Needs multicast.",
  knownSetting: "People met before",
  knownSettingHelp: "Tries the addresses of people that you met in a topic.",
  bootstrapSetting: "Bootstrap nodes",
  bootstrapSettingHelp:
    "kukuri asks them if it finds nobody for 3 s. One per line: ID@ADDRESS:PORT.",
  peersSetting: "Manual addresses",
  peersSettingHelp:
    "kukuri connects to them at once, and again after a lost connection. One per line: ID@ADDRESS:PORT.",
  needsRestart: "Restart kukuri to apply these settings.",
  fixedByEnvironment: "Set by an environment variable, so it cannot be changed here.",
  theme: "Theme",
  themes: { light: "Light", dark: "Dark", system: "System default" },
  languageSetting: "App language",
  languages: { en: "English", ja: "日本語" },
  notificationsSetting: "Notify me of new messages",
  notificationsHelp: "While this window is not in front. Reactions never notify.",
  notices: {
    title: "For each topic",
    help: "Choose which messages notify you.",
    of: (topic: string) => `Notifications for ${topic}`,
    kinds: { all: "All messages", mine: "Only for me", none: "Nothing" },
  },
  closed: {
    keepRunning: "Keep kukuri running when the window is closed",
    keepRunningHelp:
      "Messages and notifications still arrive. Use the tray icon to open or quit kukuri.",
    noTray: "This desktop has no tray, so closing the window quits kukuri.",
    startAtLogin: "Start when you log in",
    startInTray: "kukuri then starts in the tray, without a window.",
    startWithWindow: "With its window, unless kukuri keeps running without it.",
  },
  enterPosts: "Send with Enter",
  enterPostsHelp: "Shift Enter then starts a new line. When this is off, Ctrl Enter sends.",
  singleKeys: "Single-key shortcuts",
  singleKeysHelp: "J, K, R, E, T and B, while the timeline has the focus.",
  writing: "Messages",
  textSize: "Text size",
  textSizeHelp: "Ctrl + and Ctrl - change it anywhere, Ctrl 0 resets it.",
  version: "Version",
  licences: "Licences",
  licencesText:
    "kukuri: MIT or Apache-2.0. IBM Plex: SIL OFL 1.1. Icons: Lucide, ISC. React, Zustand, TanStack Virtual: MIT. Tauri, qr: MIT or Apache-2.0.",
  configFile: "Configuration",
  dataFolder: "Data",
  logFolder: "Log",
  open: "Open",
  profileName: "Profile",
  deviceId: "Device",

  // Shortcut sheet.
  shortcutsTitle: "Keyboard",
  keys: {
    goTo: "Go to a topic, or search",
    searchHere: "Search here",
    searchEverywhere: "Search everywhere",
    neighbours: "Previous, next topic",
    unreadNeighbours: "Previous, next unread topic",
    numbered: "The first nine topics",
    tabs: "Timeline, key-value store, connection",
    home: "Home",
    inbox: "Inbox",
    bookmarks: "Bookmarks",
    join: "Join or make a topic",
    invite: "Invite somebody to a private topic",
    panel: "The panel: members and details",
    list: "Topic list",
    settings: "Settings",
    sheet: "This list",
    emoji: "Emoji",
    textSize: "Text larger, smaller, reset",
    newLine: "New line",
    regions: "Next, previous area; arrows within it",
    posts: "Next, previous message",
    postActions: "Reply, react, open thread, bookmark, who has it",
    openPost: "Open the photo, thread or value",
    entryActions: "Change, delete a value",
    entryFilter: "Filter the keys",
    escape: "Close, or back to the message box",
    post: "Send",
    lastOwn: "Edit your last message, if the message box is empty",
  },

  bookmarks: bookmarksEn,
  browsers: browsersEn,
  reach: reachEn,
  anywhere: anywhereEn,
  push: pushEn,
  connectionView: connectionEn,
  desktop: desktopEn,
  devices: devicesEn,
  newKeys: keysEn,
  moves: movesEn,
  joiningByInvite: joiningEn,
  mailbox: mailboxEn,
  timer: timerEn,
  frame: frameEn,
  home: homeEn,
  inbox: inboxEn,
  person: personEn,
  phone: phoneEn,
  touches: touchesEn,
  private: privateEn,
  export: exportEn,
  quote: quoteEn,
  messages: messagesEn,
  reading: readingEn,
  community: communityEn,
  start: startEn,
  files: filesEn,
  outbox: outboxEn,
  media: mediaEn,
  conversation: conversationEn,

  // Toasts.
  cameHere: (name: string) => `Connected to ${name}`,
  notReacted: "Could not send your reaction",
  notDeleted: "Could not delete",
  notMuted: "Could not mute",
  notLeft: "Could not leave the topic",
  notSaved: "Could not save",
};

export type Text = typeof en;
