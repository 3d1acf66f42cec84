// What the window says about one's own devices and about backups, in English.
import { grouped, type Moment } from "../domain/time";
import type { OpenedBackupView } from "../ipc/bindings";

const days = (n: number) => (n === 1 ? "1 day" : `${grouped(n)} days`);

const steps = (n: number) => (n === 1 ? "1 step" : `${grouped(n)} steps`);
const all = (names: readonly string[]) => new Intl.ListFormat("en-GB").format(names);
const either = (names: readonly string[]) =>
  new Intl.ListFormat("en-GB", { type: "disjunction" }).format(names);
const have = (names: readonly string[]) => (names.length === 1 ? "has" : "have");

export const devicesEn = {
  title: "Your devices",
  loading: "Loading…",
  help: "They all use your account. To add a phone, choose “Use kukuri on your phone”.",
  thisDevice: "this device",
  named: (peer: string) => `Device ${peer.slice(0, 8)}`,
  since: ({ date }: Moment) => `In your private topics since ${date}`,
  seen: ({ date, clock, isToday }: Moment) =>
    `last seen ${isToday ? "today" : `on ${date}`}, ${clock}`,
  topics: (names: readonly string[]) =>
    names.length === 0 ? "In no private topic." : `Reads ${names.join(", ")}.`,
  only: "No other devices found.",
  arrive: (here: number, all: number) => `Syncing topics: ${grouped(here)} of ${grouped(all)}.`,
  add: "Add a device",
  whichKind: "Kind of device to add",
  kinds: {
    full: {
      name: "full",
      title: "Full",
      means:
        "For another computer of yours. It can invite and remove people, add devices and make backups.",
      add: "Add a full device",
    },
    limited: {
      name: "limited",
      title: "Limited",
      means: "For a server. It reads everything, writes, and lets invited people in.",
      add: "Add a limited device",
    },
  },
  unpaired: "not paired",
  notListed: "Could not load your devices",
  addElsewhere: "This device cannot add others. Use a full device, or pair this one again as full.",
  isLimited:
    "This device is limited: it cannot invite, remove people or add devices. To change that, pair it again as full.",
  isClosed:
    "Your devices no longer share topics and settings, because a full or stolen one was removed. If you have others, pair each of them again.",
  isRemoved:
    "This device was removed. New messages of private topics no longer reach it. To use it again, erase its profile and add it as a new device.",
  isLockedOut:
    "This device was removed while it removed another of yours. Keep its profile. In each private topic that it is out of, ask an admin by voice to remove you and invite you again.",
  removedSign: "This device was removed",
  chooseThere:
    "On a new device, choose “I already use kukuri on another device”. On one that already has your account, choose “Pair this device again” on this page.",
  scanThere: "Enter the pairing code there.",
  ticket: "Pairing code",
  allowHere: "Come back here, compare three words, and allow the device.",
  allowThere: "If your other device shows the same three words, allow this one there.",
  question: {
    title: "Does your other device show these words?",
    means: "If you allow it, it gets your account. If the words differ or this is not you, refuse.",
    withoutWords:
      "kukuri 0.5.0 shows no words. With that version, allow it only if you have just entered the code.",
    allow: "Allow this device",
  },
  endsWhen: "It expires after one use, after 10 minutes, or when you leave this page.",
  waits: (minutes: number) =>
    `Waiting for the other device, ${minutes === 1 ? "1 more minute" : `${String(minutes)} more minutes`}`,
  notAdded: "Could not add the device",
  nobodyCame:
    "The other device did not connect in time, or the connection was lost. Both devices need a network; the same Wi-Fi is enough.",
  added: "Your other device has been added.",
  remove: "Remove",
  removeOf: (name: string) => `Remove ${name}`,
  removeTitle: (name: string) => `Remove ${name}?`,
  removes:
    "It is permanently removed from your private topics. This takes effect in each topic once another member has received the change.",
  keeps:
    "It keeps what it has read, and its keys. A checklist then says what else each topic needs.",
  closes: "Your remaining devices stop sharing topics and settings until you pair them again.",
  signsOut:
    "Every phone and browser that is signed in to this computer is signed out, because the thief may have one.",
  keep: "Keep it",
  removed: (name: string) => `You removed ${name}.`,
  loss: {
    isOpen: "Could somebody get into the device?",
    perhaps: "Yes, or I do not know",
    wiped: "No, it was erased or destroyed",
    hadOwnerKeys: "Were owner keys of your topics on it?",
    noOwnerKeys: "No",
  },
  rename: {
    do: "Rename",
    title: (name: string) => `Rename ${name}`,
    label: "New name",
    help: "Only your own devices see this name.",
    failed: "Could not rename the device",
  },
  checklist: {
    title: "Checklist",
    steps: (n: number) => (n === 0 ? "done" : `${steps(n)} left`),
    waits: "waiting for devices",
    sign: (n: number) => `Your devices: ${steps(n)} left on the checklist`,
    removed: (names: readonly string[]) => `After the removal of ${all(names)}.`,
    unpaired:
      "A device that acts as you and is not paired. Pair it again or remove it, before you use any invite.",
    untilPaired:
      "Write nothing on a device that is not paired. A thief can choose any name, so remove each one that you do not have in your hands.",
    pairIt: "Pair it again",
    cures: {
      talk_anew:
        "The removed device had a key of this direct message. kukuri starts it again when the other steps are done.",
      found_anew:
        "The removed device had the owner key, which cannot be revoked. Make a new topic, send its invites outside kukuri, and leave this one.",
      return_as_owner:
        "The removed device can come back with your member key. Return with the owner key, which replaces that key.",
      ask_owner:
        "The removed device can come back with your admin key. Ask the owner to remove you, and then to send you an invite outside kukuri.",
      ask_admin:
        "The removed device can come back with your member key. Ask an admin to remove you, and then to send you an invite outside kukuri.",
      use_full_device:
        "No key on this device can end its access. Remove it on a full device. Without one, ask an admin to remove you, or leave a direct message and start it again.",
      keep_running: "No member has answered yet. If the topic has others, keep kukuri running.",
      shut_out: "The removed device is shut out.",
    },
    heard: (names: readonly string[]) =>
      `The removed device is shut out. ${all(names)} ${have(names)} received the change.`,
    partly: (names: readonly string[]) => `${all(names)} ${have(names)} received the change.`,
    unheard: (names: readonly string[]) =>
      `Not every device of ${all(names)} has received the change yet. Ask them to start kukuri on each one.`,
    ownUnheard: "One of your own devices has not received the change yet.",
    ownDevices: "This topic waits for your other devices.",
    robbed: (names: readonly string[]) =>
      `This topic waits until the lost device of ${all(names)} is shut out too.`,
    stopWaiting: {
      when: "Until a device has received it, that device may still pass messages to the thief. You can stop waiting if you accept that risk.",
      whenInvites:
        "Until then, the thief may come in by an invite. If no admin can be reached, you can stop waiting.",
      do: "Stop waiting",
    },
    /** Without names, only the user's own devices had not answered. */
    ended: (names: readonly string[]) =>
      `Ended by you, while it was still waiting for ${names.length === 0 ? "your devices" : all(names)}.`,
    left: {
      why: "This topic was left shortly before you reported the theft. The thief may have done that, and may still read there.",
      steps: {
        ask_admin: "Ask an admin to remove you, and anybody whom they do not know.",
        found_anew: "The thief has its owner key. Tell the members, and make a new topic.",
        talk_anew: "Ask the other person to leave it too, and start a new direct message.",
      },
      end: { when: "Mark it as done after that, or if you left it yourself.", do: "Mark as done" },
    },
    renewedTalk: (name: string) =>
      `kukuri has started this direct message again. Phone ${name} and say these words, which they need to accept it.`,
    reportedElsewhere: "If you reported a theft on another device, follow the checklist there.",
    reportedOn: (device: string) =>
      `A theft was reported on ${device}. Follow the checklist there: only that one says when the thief is out. If it was not you who reported it, remove that device.`,
    browsers:
      "A computer signs out all its browsers when you report the theft there or pair it again. To sign your phone in again, choose “Use kukuri on your phone”.",
    elsewhere: (device: string) => `Only ${device} knows this topic. Take the step on that device.`,
    stuckTalk:
      "The removed device had a key of this direct message. If this line stays, start the direct message again yourself.",
    notes:
      "The removed device had a key of your notes. kukuri is moving them to where it cannot read.",
    invites: {
      open: (n: number) =>
        n === 0
          ? "The thief may have read invites that another device keeps."
          : `The thief may have read ${n === 1 ? "1 invite that has" : `${grouped(n)} invites that have`} not been revoked.`,
      revoke: "Revoke all invites",
      ask: (names: readonly string[]) => `Ask ${either(names)} to revoke all invites.`,
      elsewhere: "Revoke all invites on a full device.",
    },
    newcomers: {
      check: "Check who has joined recently.",
      why: "These people joined recently. One of them may be the thief, who can choose any name.",
      by: (who: string, inviter: string) => `${who}, invited by ${inviter}`,
      inYourName: (who: string) => `${who}, invited in your name`,
      byOwnerKey: (who: string) => `${who}, who created the topic or joined with the owner key`,
      how: "Phone each of them, and compare the short form of their key. They find it in Settings, under “You” and “Details”. Have an admin remove anybody whom you cannot confirm.",
      allClear: "I have checked them all",
    },
    backedUp: "A backup has your keys.",
    backUp: "No backup has all your keys.",
    newPassphrase: "After a theft, choose a new passphrase.",
    toBackup: "Set up backups",
    talkAnew: "Leave and start again",
    found: "Make a new topic",
    showMembers: "Show the members",
    requests: (names: readonly string[]) =>
      `The removed device could still accept the open requests${names.length === 0 ? "" : ` of ${all(names)}`} in your name. Warn their senders.`,
    unseen: "Topics that only the removed device knew are not on this list.",
    identity:
      "Anybody who gets into it can still write as you in public topics, and act there as a founder or moderator if you are one. Only a new account ends that.",
    phone:
      "If your phone was signed in there, sign out in its settings. What you write on it goes to that device.",
  },
  dispute: {
    sign: (topic: string) => `Check who can read ${topic}`,
    text: (name: string, arrivals: readonly string[]) =>
      `Two devices of ${name} each removed a device without knowing of the other's removal. Only one of them knew that these came in: ${arrivals.join(", ")}. Ask ${name} by voice whether that is right, and write nothing secret until then. If not, an admin must remove ${name} and anybody unknown, and invite ${name} again.`,
    own: (arrivals: readonly string[]) =>
      `Two of your devices each removed a device without knowing of the other's removal. Only one of them knew that these came in: ${arrivals.join(", ")}. If you do not know them, tell an admin by voice, and write nothing secret.`,
    device: (digits: string) => `the device ${digits}`,
    allClear: "All is well",
    failed: "The warning could not be ended",
  },
  removedEachOther: (name: string) =>
    `The devices of ${name} removed each other, so none is in. An admin must remove ${name}, and then invite them again.`,
  stillIn: {
    sign: (topic: string) => `A removed device can still read ${topic}`,
    text: (name: string, other: string) =>
      `${name} removed a device in ${other}, but it can still read here. Tell them, and write nothing secret until it is removed here too. After a restore, it may be enough to run kukuri at the same time as they do.`,
  },
  sent: {
    sign: (name: string) => `Your request to ${name} was not delivered`,
    talkFailed: (name: string) => `Your message request was not delivered to ${name}.`,
    inviteFailed: (name: string) =>
      `Your invite was not delivered to ${name}. Send them one outside kukuri.`,
    talkWaits: (name: string) =>
      `${name} has not received your message request, which was sent through this topic. If you leave, it may never arrive.`,
    inviteWaits: (name: string, topic: string) =>
      `${name} has not received the invite to ${topic}, which was sent through this topic. If you leave, it may never arrive.`,
  },
  here: "This device",
  pairAgain: {
    title: "Pair this device again",
    help: "After the loss of a device, or to make this one full. It keeps all its data.",
    keeps:
      "The other device must already have your account. This one keeps its messages and keys, and is offline until the two have connected.",
    done: "This device is paired again.",
    failed: "Could not pair this device",
  },
  erase: {
    open: "Erase this profile",
    help: "Before you sell this device or give it away. Make a backup first.",
    title: "Erase this profile from this device?",
    deletes: "Your keys, your messages and your topics are deleted on this device.",
    tellsNobody: "Nobody is told. You stay in your topics, and your other devices keep everything.",
    noBackup:
      "This device knows of no backup. Without one or another device, you lose your account.",
    backup: (age: number) =>
      `Your last backup was made ${age === 0 ? "today" : `${days(age)} ago`}.`,
    ownerKeys: (topics: readonly string[]) =>
      `The owner ${topics.length === 1 ? "key" : "keys"} of ${all(topics)} will be deleted. An owner key that is in no backup or file is lost for good.`,
    undelivered: (n: number, topics: readonly string[]) =>
      `No other device is known to have ${String(n)} of your messages and other changes in ${all(topics)}. To deliver ${n === 1 ? "it" : "them"} first, keep kukuri running until a member is online.`,
    uncounted: "kukuri cannot tell whether all your messages have been delivered.",
    unheard: (topics: readonly string[]) =>
      `No member of ${all(topics)} has received your latest change yet. It may be lost.`,
    sure: "I know that this cannot be undone.",
    do: "Erase the profile",
    failed: "Could not erase the profile",
    done: "The profile is erased",
    kept: (paths: readonly string[]) => `Still on this device: ${paths.join(", ")}`,
    next: "Close this window. Then remove this device on another one of yours, and answer that it was erased.",
  },
  notRemoved: "Could not remove the device",
  backup: "Backup",
  noBackup: "There is no backup. If you lose your devices, nobody can restore your account.",
  old: (n: number) => (n === 0 ? "made today" : `${days(n)} old`),
  made: ({ date, clock }: Moment, file: string) =>
    `Made on ${date}, ${clock}, and verified: ${file}`,
  means: "With the file and its passphrase you can restore your account on any computer.",
  make: "Make a backup",
  file: "New file",
  fileHelp: "Best on another disk. An existing file is never replaced.",
  notChosen: "Could not choose a file",
  again: "Repeat the passphrase",
  different: "The passphrases do not match.",
  steps: {
    waiting: "Starting",
    copying: "Copying the database",
    writing: "Writing the file",
    checking: "Verifying the file",
    restoring: "Restoring the database",
    exporting: "Exporting",
  },
  done: "Your backup is ready. Keep its passphrase, too.",
  notMade: "Could not make the backup",
  lacks: (topics: readonly string[], posts: number) => {
    const count = `at least ${posts === 1 ? "1 message" : `${grouped(posts)} messages`}`;
    return `It does not include ${all(posts === 0 ? topics : [...topics, count])}.`;
  },
  lacksKey: {
    member: (topics: readonly string[]) =>
      `It has no member key of ${all(topics)}. After a restore you need a new invite there.`,
    owner: (topics: readonly string[]) =>
      `It has no owner key of ${all(topics)}. Keep the file or the device that has it.`,
  },
  outdated: "Make a new backup. The last one is older than your newest device.",
  auto: {
    title: "Automatic backups",
    off: "They are off.",
    on: (folder: string) => `They go to ${folder}`,
    means:
      "While kukuri runs, it makes one every day and keeps the newest seven. They hold your own files and all photos and files of private topics.",
    making: "A backup is being made.",
    switchOn: "Switch on",
    switchOff: "Switch off",
    folder: "Folder",
    folderHelp: "Best on another disk. kukuri makes a folder for this device in it.",
    overdue: (n: number) => `There has been no automatic backup for ${days(n)}.`,
    failed: (why: string) => `The last automatic backup failed: ${why}`,
    unsaved: (topics: readonly string[], more: number) =>
      `No backup has the keys of ${all(more === 0 ? topics : [...topics, `${grouped(more)} more`])}. If you lose this device, they are lost too.`,
    reminder: {
      why: "Some private topics have no backup. If the computer is lost, you lose them.",
      setUp: "Set up backups",
      onComputer: "On the computer, run:",
      fromPhone: "Open kukuri on your computer. It shows you there how to set up backups.",
      putOff: "Remind me in a week",
    },
    decline: "I want no backup",
    sameDisk:
      "This folder is on the same disk as your profile, and is lost with it. If you meant another disk, connect it and switch backups off and on again.",
    earlier: (folder: string) =>
      `The backups in ${folder} have another passphrase. Keep both: some files may be only there.`,
    notOn: "Could not switch on automatic backups",
    notOff: "Could not switch off automatic backups",
    afterRestore: "Automatic backups start off on this device. Switch them on in the settings.",
  },
  copied: ({ date, clock, isToday }: Moment) =>
    `This profile also runs on another machine, seen ${isToday ? "today" : `on ${date}`}, ${clock}. Pair devices, do not copy the folder.`,
  owner: {
    title: "Owner keys",
    help: "The holder of an owner key controls its topic permanently.",
    here: "On this device. A thief with this device would own the topic.",
    left: "On this device. You have left the topic.",
    inFileSince: (day: string) =>
      `In a file since ${day}, not here and not in later backups. Keep the file.`,
    elsewhere: "In a file or on another device, not here and not in later backups. Keep the file.",
    move: "Move to a file",
    moves:
      "The key is deleted here once the file is verified. Write the passphrase down: without it, nobody can use the file. Earlier backups keep the key.",
    moved: "The owner key is in the file now. Keep the file.",
    notMoved: "Could not move the key",
    use: "Use the file",
    file: "File with the owner key",
    ifInFile:
      "Nothing was changed. If the owner key is in a file, go to Settings, “Devices and backup”, “Use the file”.",
    borrowed: "The key is used for this one step, and does not stay on this device.",
    whom: "Make a member an admin, or remove an admin",
    nobody: "Nobody else is in this topic.",
    /** By the code of the error. */
    fileWrong: {
      not_found: "This file is not there, or cannot be read.",
      ticket: "This file does not hold the owner key of this topic.",
    } as Partial<Record<string, string>>,
    passphraseHelp: "Leave this empty if the file has no passphrase.",
    passphraseWrong: {
      missing_passphrase: "This file needs its passphrase.",
      wrong_passphrase: "The passphrase is wrong.",
    } as Partial<Record<string, string>>,
    onlyThere: (topics: readonly string[]) =>
      `The owner keys of ${topics.join(", ")} may exist only on that device. Without them nobody can name admins there. If you still have the device, first choose “Move to a file” on it, under “Owner keys”.`,
  },
  partlyMade: "The backup lacks other people’s files",
  check: {
    title: "Try a backup",
    help: "kukuri reads the whole backup to see that it could be restored. This changes nothing.",
    do: "Check a backup",
    works: (file: string) => `${file} can be restored.`,
    failed: "The check has failed",
  },
  // First start.
  other: "I already use kukuri on another device",
  otherTicket: "Pairing code from your other device",
  otherTicketHelp:
    "You find it there under Settings, “Devices and backup”, “Add a device”. In a terminal: kukuri device add",
  becomeYou: "Pair this device",
  noAnswer:
    "Your other device does not answer. Both need a network; the same Wi-Fi is enough. If the code was used before, make a new one.",
  looking: "Looking for your other device.",
  arriveHere: (here: number, all: number) =>
    `This device is paired. Syncing topics: ${grouped(here)} of ${grouped(all)}.`,
  restore: "Restore a backup",
  backupFile: "Backup file or folder",
  chooseFolder: "Choose a folder",
  backupFileHelp: "Of a folder, kukuri takes the newest backup that opens.",
  /** By the code of the error. */
  fileWrong: {
    not_found: "There is no backup there.",
    corrupt: "This is not a kukuri backup, or it is damaged.",
    database: "This file cannot be read.",
    newer_schema: "A newer version of kukuri made this backup.",
  } as Partial<Record<string, string>>,
  open: "Open the backup",
  opened: "Opened. Nothing was changed on this device yet.",
  holds: ({ topics, private_topics, posts }: OpenedBackupView, age: number) =>
    [
      topics === 1 ? "1 topic" : `${grouped(topics)} topics`,
      ...(private_topics === 0 ? [] : [`${grouped(private_topics)} of them private`]),
      posts === 1 ? "1 message" : `${grouped(posts)} messages`,
    ].join(", ") + `. Made ${age === 0 ? "today" : `${days(age)} ago`}.`,
  newest: (file: string) => `The newest backup that opens: ${file}`,
  lacksLater:
    "The backup lacks any topic or direct message that you began later. Join it again, or write to that person again.",
  noneGone: "None, I still have them all",
  sayWhich: "Tick the devices that are gone, or “None”.",
  whichGone: "Which of your devices are gone?",
  lockedOut:
    "A device that you tick is permanently removed. A checklist then says what else each private topic needs.",
  madeIt: "made this backup",
  chooseAnother: "Choose another",
  bringBack: (name: string) => `Restore ${name}`,
};
