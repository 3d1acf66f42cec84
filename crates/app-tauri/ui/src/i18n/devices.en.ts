// What the window says about one's own devices and about backups, in English.
import { grouped, type Moment } from "../domain/time";
import type { OpenedBackupView } from "../ipc/bindings";

const days = (n: number) => (n === 1 ? "1 day" : `${grouped(n)} days`);

export const devicesEn = {
  title: "Your devices",
  help: "Each of them is you.",
  thisDevice: "this device",
  named: (peer: string) => `Device ${peer.slice(0, 8)}`,
  since: ({ date }: Moment) => `In your private topics since ${date}`,
  seen: ({ date, clock, isToday }: Moment) =>
    `last heard of ${isToday ? "today" : `on ${date}`}, ${clock}`,
  topics: (names: readonly string[]) =>
    names.length === 0 ? "In no private topic." : `Reads ${names.join(", ")}.`,
  only: "kukuri knows no other device of yours.",
  arrive: (here: number, all: number) => `Its topics arrive: ${grouped(here)} of ${grouped(all)}.`,
  add: "Add a device",
  addElsewhere: "Add and remove devices on your first device.",
  chooseThere: "On the other device, choose “I already use kukuri on another device”.",
  scanThere: "Scan this code there, or paste the text.",
  ticket: "Text for your other device",
  becomesYou: "The first device that uses it becomes you. Show it to nobody.",
  endsWhen: "It ends after one use, after 10 minutes, or when you leave this page.",
  waits: (minutes: number) =>
    `Waits for the other device, ${minutes === 1 ? "1 more minute" : `${String(minutes)} more minutes`}`,
  notAdded: "No device was added",
  nobodyCame:
    "Nobody came in time, or the connection broke. Both devices need a network; the same Wi-Fi is enough.",
  added: "Your other device is you now, too.",
  remove: "Remove",
  removeOf: (name: string) => `Remove ${name}`,
  removes: "New posts in private topics no longer reach it. That is for ever.",
  keeps:
    "It keeps what it has read, and your key. If it was stolen, ask an admin to remove you and invite you again.",
  keep: "Keep it",
  removed: (n: number) =>
    n === 1 ? "It is out of 1 private topic." : `It is out of ${grouped(n)} private topics.`,
  kept: (names: readonly string[]) =>
    `Still in ${names.join(", ")}: only the device that brought it there can remove it.`,
  hasKeyOf: (names: readonly string[]) =>
    `It has your key for ${names.join(", ")}. If it was stolen, ask an admin there to remove you and invite you again.`,
  notRemoved: "The device was not removed",
  backup: "Backup",
  noBackup: "There is no backup. Without your devices, nobody can give you back this name.",
  old: (n: number) => (n === 0 ? "made today" : `${days(n)} old`),
  made: ({ date, clock }: Moment, file: string) =>
    `Made on ${date}, ${clock}, and read back: ${file}`,
  means: "With the file and its passphrase you are you again on any machine.",
  make: "Make a backup",
  file: "New file",
  fileHelp: "Best on another disk. A file that is there already is never replaced.",
  notChosen: "No file could be chosen",
  again: "The same again",
  different: "The two are not the same.",
  steps: {
    waiting: "It begins.",
    copying: "Copying the database",
    writing: "Writing the file",
    checking: "Reading the file back",
    restoring: "Bringing back the database",
  },
  done: "Your backup is made. Keep its passphrase, too.",
  notMade: "No backup was made",
  lacks: (topics: readonly string[], posts: number) => {
    const count = `at least ${posts === 1 ? "1 post" : `${grouped(posts)} posts`}`;
    return `It lacks ${new Intl.ListFormat("en-GB").format(posts === 0 ? topics : [...topics, count])}.`;
  },
  copied: ({ date, clock, isToday }: Moment) =>
    `This profile also runs on another machine, seen ${isToday ? "today" : `on ${date}`}, ${clock}. Pair devices, do not copy the folder.`,
  firstMember: (name: string) =>
    `${name} has joined. Now is the time for a backup, a second admin and a file for the owner key.`,
  hideAdvice: "Hide this advice",
  owner: {
    title: "Owner keys",
    help: "The holder of an owner key decides about its topic, for ever.",
    here: "On this device. A thief with this device would own the topic.",
    left: "On this device. You have left the topic.",
    inFileSince: (day: string) =>
      `In a file since ${day}, not here and not in later backups. Keep the file.`,
    elsewhere: "In a file or on another device, not here and not in later backups. Keep the file.",
    move: "Move to a file",
    moves:
      "The key is deleted here once the file was read back. The file has no passphrase: anybody with the file owns the topic. Earlier backups keep the key.",
    moved: "The owner key is in the file now. Keep the file.",
    notMoved: "The key was not moved",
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
  },
  // First start.
  other: "I already use kukuri on another device",
  otherMore: "The same person, there and here.",
  otherTicket: "Text from your other device",
  otherTicketHelp:
    "You find it there under Settings, “Devices and backup”, “Add a device”. In a terminal: kukuri device add",
  becomeYou: "Use this text",
  noAnswer:
    "Your other device does not answer. Both need a network; the same Wi-Fi is enough. If the text was used before, make a new one.",
  looking: "Looking for your other device.",
  arriveHere: (here: number, all: number) =>
    `You are you here, too. Your topics arrive: ${grouped(here)} of ${grouped(all)}.`,
  restore: "Restore a backup",
  restoreMore: "The file and its passphrase.",
  backupFile: "Backup file",
  backupFileHelp: "Its path, for example ~/Documents/kukuri.backup",
  /** By the code of the error. */
  fileWrong: {
    not_found: "There is no such file.",
    corrupt: "This is no backup of kukuri, or it is damaged.",
    database: "This file cannot be read.",
    newer_schema: "A newer version of kukuri made this backup.",
  } as Partial<Record<string, string>>,
  open: "Open the backup",
  opened: "Opened. Nothing was changed on this device yet.",
  holds: ({ topics, private_topics, posts }: OpenedBackupView, age: number) =>
    [
      topics === 1 ? "1 topic" : `${grouped(topics)} topics`,
      ...(private_topics === 0 ? [] : [`${grouped(private_topics)} of them private`]),
      posts === 1 ? "1 post" : `${grouped(posts)} posts`,
    ].join(", ") + `. Made ${age === 0 ? "today" : `${days(age)} ago`}.`,
  whichGone: "Which of your devices are gone?",
  lockedOut: "A device that you tick is shut out of your private topics, for ever.",
  madeIt: "made this backup",
  stolen:
    "Stolen, not lost? Then also ask an admin of each private topic to remove you and invite you again: the thief has your key.",
  chooseAnother: "Choose another",
  bringBack: (name: string) => `Restore ${name}`,
};
