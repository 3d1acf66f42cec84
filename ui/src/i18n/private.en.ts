// What the window says about private topics, in English. Names that others chose come in isolated.
import { grouped, type Moment } from "../domain/time";

const s = (n: number, one: string, many: string) => `${grouped(n)} ${n === 1 ? one : many}`;
const people = (n: number) => s(n, "person", "people");
const devices = (n: number) => s(n, "device", "devices");

/** "Mika", "Mika or Aya", "Mika, Aya or Ken" */
const anyOf = (names: readonly string[]) =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} or ${names.at(-1) ?? ""}`;

const allHaveKey = (all: number) =>
  all === 1
    ? "This device is up to date."
    : `${all === 2 ? "Both devices" : `All ${devices(all)}`} are up to date.`;

/** "on Tuesday, 18:20", "today, 18:20" */
const when = ({ day, clock, isToday }: Moment) =>
  isToday ? `today, ${clock}` : `on ${day}, ${clock}`;
/** "Sunday", and today a time. */
const since = ({ day, clock, isToday }: Moment) => (isToday ? clock : day);

export const privateEn = {
  // Topic list.
  topics: "Private topics",
  /** Before the name of one, for readers. */
  title: "Private topic",
  /** In a list that has a public topic of the same name. */
  named: (name: string) => `${name} (private)`,
  invites: "Invites",
  waitsFor: (name: string | null) => (name === null ? "waiting" : `waiting for ${name}`),
  ended: "ended",
  leftTopics: "Topics you left",

  // Adding a topic.
  add: {
    invite: "Use an invite",
    privateHelp: "Only for people you invite.",
    make: "Make the topic",
    making: "Making the topic",
    isPrivate: (name: string) =>
      `${name} is a private topic of yours. A public topic of this name is another place, which anyone can read.`,
    maybePrivate: (name: string) =>
      `${name} could mean a private topic or a direct message. A public topic of this name is another place, which anyone can read.`,
    openPrivate: "Open the private topic",
    joinPublic: "Join the public topic",
    notAtStart:
      "One of these names could mean a private topic or a direct message. Untick it. You can still join it as a public topic later, with “New message or topic”.",
    inviteWaits:
      "This is an invite to a private topic. kukuri shows it to you as soon as it opens.",
    inviteLabel: "Invite",
    inviteHelp: "Paste the invite that you received, or choose its file.",
    chooseFile: "Choose a file",
    check: "Check the invite",
    textError: "This invite is incomplete or mistyped. Copy all of it and try again.",
    fileError: "This file is not an invite.",
    linkError: "This invite link is incomplete. Ask for it again.",
    notOpened: "Could not open the invite.",
  },

  // Devices.
  device: "device",
  deviceNumber: (n: number) =>
    n <= 4
      ? `${["first", "second", "third", "fourth"][n - 1] ?? ""} device`
      : `device ${String(n)}`,
  thisDevice: "this device",

  // The panel of members.
  roles: { owner: "owner", admin: "admin", member: "member" },
  departed: "Left",
  departedMeans: "They could still come back until an admin removes them.",
  lockedOut: "Locked out",
  lockedOutMeans:
    "Their devices removed each other. An admin must remove them, and then invite them again.",
  lastHere: (device: string, at: Moment | null) =>
    at === null ? device : `${device}, last here ${at.isToday ? `at ${at.clock}` : `on ${at.day}`}`,
  getsKey: "Gets the update when it is back online.",
  changes: "Member history",
  inviteSomebody: "Invite somebody",
  actionsFor: (name: string) => `What you can do with ${name}`,
  makeAdmin: (name: string) => `Make ${name} an admin`,
  remove: (name: string) => `Remove ${name}`,
  newKey: "Renew encryption",

  // The timeline.
  byInviteOnly: "New people need an invite from an admin.",
  sharedSecret: {
    label: (digits: string) =>
      `Whoever has the secret can join, as an owner. The topic’s id begins with ${digits}.`,
    compare: (digits: string) =>
      `Check that the other machines show ${digits} for this topic too. If they do not, the name or the secret is mistyped: leave the topic and join again.`,
    change:
      "The thief may have the shared secret, so change it. He can reach each machine until it has moved, and kukuri cannot check the others. On every machine, leave the topic and join with a new secret.",
    canReturn: (name: string) =>
      `${name} can come back at any time with the shared secret. To shut a machine out, make the others leave and join with a new secret.`,
  },
  late: "arrived after the removal",
  former: "no longer a member",
  came: (name: string, at: Moment) => `${name} joined ${when(at)}.`,
  manyCame: (n: number) => `${people(n)} joined`,
  removedBy: (name: string, by: string, at: Moment) => `${name} was removed by ${by} ${when(at)}.`,
  left: (name: string, at: Moment) => `${name} left ${when(at)}.`,
  haveKey: (have: number, all: number) =>
    have === all ? allHaveKey(all) : `${grouped(have)} of ${devices(all)} are up to date.`,
  whatChanged: "Member history",
  somebody: "somebody",
  onlyYouText: "Invite somebody to get started.",
  receiving: (name: string | null) =>
    name === null
      ? "Receiving the list of members."
      : `Receiving the list of members from ${name}.`,
  offline: (time: string) =>
    `No network since ${time}. You can read and write. Changes to the members arrive later.`,

  // The composer.
  composer: (n: number) =>
    n === 1
      ? "Private: for you, and members who join later"
      : `Private: for the ${s(n, "member", "members")}, and those who join later`,
  composerUnknown: "Private: for the members, and those who join later",
  awaySince: (at: Moment | null) =>
    at === null ? "offline, gets it later" : `offline since ${since(at)}, gets it later`,
  secret: {
    is: {
      ticket: "This is an invite. Anyone who reads it could use it.",
      pairing:
        "This is a pairing code. Anyone who reads it could use your account. Enter it at the first start of the new device, under “I already use kukuri on another device”, or in Settings under “Pair this device again”.",
      owner_key:
        "This is an owner key. Anyone who reads it could take over the topic. Its file belongs in Settings, “Devices and backup”, “Use the file”.",
    },
    inviteAtStart:
      "This is an invite to a private topic. Once kukuri is open, use it under “New message or topic”, “Use an invite”.",
    open: "Open it",
    paste: "Paste as text",
    send: "Send anyway",
  },

  // Making an invite.
  invite: {
    title: (name: string) => `Invite to ${name}`,
    options: "Options",
    share: "Share invite",
    /** Shared above the invite. */
    message: {
      invites: (name: string | null, topic: string) =>
        `${name === null ? "You are invited" : `${name} invites you`} to “${topic}” on kukuri.`,
      open: "Open this link to join.",
      paste:
        "Copy this whole message. In kukuri, press the pencil, choose “Use an invite”, and paste it.",
    },
    who: "Who can use it",
    once: "One person",
    many: "Up to 100 people",
    lasts: "How long it can be used",
    spans: { hour: "1 hour", day: "1 day", week: "7 days" },
    until: (at: Moment) => `Until ${at.full}`,
    label: "Label",
    labelExample: "for Grandma",
    labelHelp: "Optional. Only you see it.",
    make: "Make the invite",
    making: "Making the invite",
    another: "Invite somebody else",
    howTo: "An invite is a text and a QR code. Send it by any other app, or let it be scanned.",
    code: "QR code",
    larger: "Show the code larger",
    smaller: "Show the code smaller",
    text: "Text",
    copy: "Copy invite",
    textGone: "kukuri does not keep the text of an invite. If it is lost, make another one.",
    save: "Save file",
    saved: (path: string) => `Saved as ${path}`,
    notSaved: "Could not save the file",
    words: "Safety words",
    wordsMore: "To be sure who joins, compare them by voice, now or later.",
    warning: "Whoever uses the invite first can join, and read older messages too.",
    warningMany: "Anyone with the invite can join, and read older messages too.",
    unused: "Not used yet",
    usedBy: (names: readonly string[]) => `Used by ${names.join(", ")}`,
    over: "No longer valid",
    revoke: "Revoke",
    revoked: "Revoked",
    done: "Done",
    mustBeHere: "Any member who is online when it is used can let them in.",
    onlyNamed: "This device must be online when it is used. Keep kukuri running until then.",
    notMade: (why: string) => `Could not make the invite: ${why}`,
    notRevoked: "Could not revoke the invite",
  },

  // Why this device cannot invite or remove.
  access: {
    member: (admins: readonly string[]) =>
      `Only admins can invite and remove people.${admins.length === 0 ? "" : ` Ask ${anyOf(admins)}.`}`,
    limited:
      "This device is limited, so it cannot invite or remove people. Use a full device, or pair this one again as full.",
    keyElsewhere:
      "You are an admin, but your key for this topic is not on this device. Use a device that has it.",
  },

  // Whether a removal, an invite or a leave has reached anybody.
  heard: {
    done: "Another member has received the change.",
    doneIn: (topic: string) => `A member of ${topic} has received your change.`,
    notYet: "No member has received your latest change yet. Keep kukuri running.",
    inMailbox: "Your latest change is in the mailbox. Members get it when they next run kukuri.",
    byOwnDevice: (device: string) =>
      `No member has confirmed your latest change yet. Your device ${device} has it and passes it on: keep one of the two running.`,
    sign: (topic: string, more: number) =>
      `Your change has not been delivered in ${topic}${more === 0 ? "" : ` and ${s(more, "more topic", "more topics")}`}. Keep kukuri running.`,
  },

  // Open invites.
  open: {
    closed: "Earlier invites",
    neverUsed: "Nobody used it",
    title: "Open invites",
    show: "Show",
    by: (name: string) => `by ${name}`,
    to: (name: string) => `Sent to ${name}`,
    words: (words: string) => `Safety words: ${words}`,
    whom: (isOnce: boolean, until: Moment | null) =>
      `${isOnce ? "for one person" : "for anyone who has it"}${until === null ? "" : `, until ${until.full}`}`,
    usedBy: (names: readonly string[]) => `Used by ${names.join(", ")}`,
  },

  // Looking at an invite.
  check: {
    title: "Check this invite",
    discard: "Discard",
    join: (name: string) => `Join ${name}`,
    joinUnchecked: "Join without checking",
    expired: (name: string | null, at: Moment) =>
      `This invite expired ${at.isToday ? `at ${at.clock}` : `on ${at.date}`}. ${name === null ? "Ask for another." : `Ask ${name} for another.`}`,
    notJoined: (why: string) => `You have not joined: ${why}`,
  },

  // A topic that waits for its members, or will not come.
  standing: {
    waits: (name: string | null) =>
      `Keep kukuri running. You join as soon as ${name === null ? "a member" : `${name} or another member`} is online.`,
    waitsOffline: "No network. kukuri will use the invite when you are back online.",
    out: "You are no longer a member. What you have read stays here.",
    left: "You have left this topic. What you have read stays here.",
    deviceRemoved:
      "This device was removed from the topic. You are still a member on another device. What you have read stays here.",
    notIn: "This device is not in the topic. What you have read stays here.",
    invite_ended: "This invite has expired. Ask for another.",
    invite_withdrawn: "This invite was revoked or has already been used.",
    invite_used: "This invite was revoked or has already been used.",
    full: "You could not join, because the topic is full.",
    false_ticket: (name: string | null) =>
      `You could not join, because this invite is not valid for the topic.${name === null ? "" : ` Ask ${name}.`}`,
    unsigned: "You could not join, because kukuri could not sign with your key.",
    discard: "Discard the invite",
    useAnother: "Use another invite",
  },

  // Removing somebody.
  removal: {
    title: (name: string, topic: string) => `Remove ${name} from ${topic}?`,
    member: (day: string, by: string | null, all: number) =>
      `Member since ${day}${by === null ? "" : `, invited by ${by}`}. ${devices(all)}.`,
    does: "What happens",
    noPosts: (name: string) => `New messages and values no longer reach ${name}.`,
    newKey: "The topic’s encryption is renewed for everybody who stays.",
    invites: (n: number) =>
      n === 1
        ? "The open invite stops working. The person it was for needs a new one."
        : `${grouped(n)} open invites stop working. The people they were for need new ones.`,
    seen: (name: string) => `Everybody can see that it was you, ${name} too.`,
    cannot: "What stays",
    keeps: (name: string) => `${name} keeps what was read here, and can show it to others.`,
    stays: (name: string) => `What ${name} wrote stays in the topic.`,
    away: (whose: readonly string[], n: number, name: string) =>
      n > 2
        ? `${grouped(n)} devices are offline. Until they get this change, they can still send messages to ${name}.`
        : `${whose.join(" and ")} ${n === 1 ? "is" : "are"} offline. Until ${n === 1 ? "it gets" : "they get"} this change, ${n === 1 ? "it" : "they"} can still send messages to ${name}.`,
    again: (name: string) => `You can invite ${name} again later.`,
    keep: (name: string) => `Keep ${name}`,
    remove: (name: string) => `Remove ${name}`,
    removing: "Removing",
    who: "Admins can remove members. Removing an admin needs the owner key.",
    isAdmin: (name: string, owner: string | null) =>
      `${name} is an admin. That needs the owner key${owner === null ? "." : `: ask ${owner}.`}`,
    failed: (why: string) => `Could not remove them: ${why}`,
    unchanged: "Nothing was changed.",
    endsKey: (name: string) => `${name} has left, and will then need a new invite to come back.`,
    endsInvites: "All open invites stop working.",
    doneHere: (name: string) => `You removed ${name}`,
    done: (name: string) => `${name} is no longer a member`,
    haveKey: (have: number, all: number) =>
      have === all ? allHaveKey(all) : `${grouped(have)} of ${devices(all)} are up to date`,
    getsIt: (whose: string) => `${whose} gets the change when it is back online.`,
    manyGetIt: (n: number) => `${devices(n)} get the change when they are back online.`,
    offline: (name: string) =>
      `${name} is removed on this device. The others get the change when one of them is online.`,
    whose: (name: string, device: string) => `${name}’s ${device}`,
    own: (whose: string) => `${whose}, this one`,
    awaySince: (at: Moment | null) => (at === null ? "offline" : `offline since ${since(at)}`),
    inviteEnded: (by: string | null, isOnce: boolean) =>
      `${by === null ? "Your" : `${by}’s`} invite for ${isOnce ? "one person" : "anyone"} no longer works.`,
    invitesEnded: (n: number) => `${grouped(n)} open invites no longer work.`,
    needNew: "If it was for somebody else, they need a new one.",
    newInvite: "Make a new invite",
    nothingLeft: "All done. You can close this.",
    close: "Done",
  },

  // Making somebody an admin.
  admin: {
    title: (name: string) => `Make ${name} an admin?`,
    can: (name: string) => `${name} can then invite people and remove every member but admins.`,
    cannot: "Only the owner key can undo this, by removing the admin from the topic.",
    seen: "Everybody can see that it was you.",
    do: "Make an admin",
    done: (name: string) => `${name} is an admin now`,
    failed: (why: string) => `Could not make them an admin: ${why}`,
    needsOwner: (owner: string | null) =>
      `That needs the owner key${owner === null ? "." : `: ask ${owner}.`}`,
  },

  // A new key.
  key: {
    title: (name: string) => `Renew the encryption of ${name}?`,
    does: "All members get a new key automatically, as soon as they are online.",
    why: "You rarely need this: the topic changes its key every week, and whenever somebody is removed. Do it if a key may have fallen into the wrong hands.",
    cannot: "People who had the old key can still read messages that were sent under it.",
    do: "Renew",
    done: "Encryption renewed",
    failed: (why: string) => `Could not renew the encryption: ${why}`,
  },

  // Leaving.
  leave: {
    text: "You leave on all your devices, and can no longer read new messages or write here. Nothing is deleted: you find the messages under “Topics you left”.",
    onlyHere: "The topic stops on this device only. Nothing is deleted.",
    heard: (name: string) => `You left ${name}. Another member has received the change.`,
    unheard: (name: string) => `You left ${name}. No member has received the change yet.`,
    cannot: "You can come back only with a new invite.",
    owner: (others: number) =>
      others === 0
        ? "You own this topic, and nobody else is in it. Once you leave, nobody can invite you back."
        : `You own this topic. ${others === 1 ? "The other member" : `The other ${grouped(others)} members`} cannot appoint or remove an admin without the owner key.`,
    lastAdmin: "You are the last admin. Nobody who stays can invite or remove people.",
    keyStays:
      "The owner key stays on this device, and you can return with it. Settings, “Devices and backup” moves it to a file.",
  },

  copyCommand: "Copy the command",

  erase: {
    open: "Erase from this device",
    how: "How to erase it",
    howOrReturn: "How to erase it, or return",
    onComputer: "A browser cannot erase a topic. Run this in a terminal on your computer:",
    afterLeaving:
      "To erase its messages, run this in a terminal on your computer after you have left:",
    title: (name: string) => `Erase ${name}?`,
    text: "Its messages, its member history and its keys are permanently deleted from this device. Nobody is told. Your other devices and your backups keep theirs.",
    ownerKey: (name: string) =>
      `The owner key of ${name} is deleted, too. Unless a file or a backup has it, nobody can ever appoint or remove an admin there again.`,
    unheard: "No member has received your latest change yet. This device would stop sending it.",
    do: "Erase the topic",
    done: (name: string) => `${name} is erased from this device.`,
    failed: "Could not erase the topic",
  },

  return: {
    do: "Return as the owner",
    onComputer: "To return as the owner, run this there instead:",
    title: (name: string) => `Return to ${name} as the owner?`,
    joins: "You join with the owner key on this device, and get a new member key.",
    removes:
      "Your earlier member keys are then removed, with any lost device that has one. All open invites stop working.",
    waits: "If the topic may have other members, that waits until one of them has answered.",
    begun: "You are returning. Keep kukuri running until a member has received the change.",
    failed: (why: string) => `You have not returned: ${why}`,
    alone: {
      open: "Nobody has joined",
      title: (name: string) => `Stop waiting for members of ${name}?`,
      removes: "Your earlier member keys are removed now, with any lost device that has one.",
      shutsOut: "Anybody who joined unknown to this device is shut out, and needs a new invite.",
      do: "Remove the keys now",
      done: "Your earlier member keys are removed.",
    },
  },

  // What changed: the log.
  warnings: {
    overQuota: (who: string) =>
      `${who} has made too many changes to the member list. Removing them stops this.`,
    inviteReused: (names: readonly string[]) =>
      `${grouped(names.length)} people joined with an invite for one person: ${names.join(", ")}. Remove anyone you did not invite.`,
    stranger:
      "A device that is not a member tried to connect to this topic. kukuri renews the encryption when that happens.",
    unknownTo: (who: string) =>
      `${who}’s device does not recognise you as a member. If this lasts, ask for a new invite.`,
    unanswered: "No member has answered since this device was restored. Keep kukuri running.",
    returnWaits: "Your earlier member keys stay until a member has answered. Keep kukuri running.",
  },
  removedByOwnerKey: (name: string, at: Moment) =>
    `${name} was removed with the owner key ${when(at)}.`,
  madeAdmin: (name: string, at: Moment) => `${name} became an admin ${when(at)}.`,
  log: {
    isVoid: (what: string) => `No effect: ${what}`,
    ownerKeyRemoved: (whom: string) => `The owner key removed ${whom}.`,
    madeAdmin: (whom: string) => `The owner key made ${whom} an admin.`,
    joinedByOwnerKey: (who: string) => `${who} joined with the owner key.`,
    title: "Member history",
    founded: (who: string) => `${who} created the topic.`,
    removed: (who: string, whom: string) => `${who} removed ${whom}.`,
    invited: (who: string, isOnce: boolean) =>
      isOnce ? `${who} made an invite for one person.` : `${who} made an invite for anyone.`,
    revokedOne: (who: string, whose: string | null) =>
      whose === null ? `${who} revoked an invite.` : `${who} revoked an invite from ${whose}.`,
    inviteUsed: (whose: string) => `An invite from ${whose} was used.`,
    refused: (who: string) => `${who} tried to join, and was not let in.`,
    revokedAll: (who: string) => `${who} revoked all invites.`,
    joined: (who: string, by: string | null) =>
      by === null ? `${who} joined.` : `${who} joined with an invite from ${by}.`,
    addedDevice: (who: string) => `${who} added a device.`,
    removedDevice: (who: string) => `${who} removed a device.`,
    left: (who: string) => `${who} left.`,
    newKey: (who: string) => `${who} renewed the encryption.`,
    failed: "Could not load the history",
  },
};

export type PrivateText = typeof privateEn;
