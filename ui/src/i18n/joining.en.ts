// What the window says about joining a private topic by an invite, to the newcomer and to the inviter, in English.
import { conversationEn } from "./conversation.en";

const listed = (names: readonly string[]) => conversationEn.among(names, 0);
const inviter = (name: string | null) => name ?? "the person who invited you";
const joined = (names: readonly string[]) =>
  `${listed(names)} ${names.length === 1 ? "has" : "have"} joined`;

export const joiningEn = {
  preview: {
    compare: (name: string | null) =>
      `To be sure that the invite is genuine, compare these words with ${inviter(name)} by voice, now or after joining.`,
    isCut:
      "The end of this invite is missing or was changed. Ask for the whole invite again. As it is, it works only while you and the sender run kukuri at the same time.",
    mustMeet: (name: string | null) =>
      `Without the mailbox, you get in only while you and ${inviter(name)} run kukuri at the same time.`,
  },
  wait: {
    inMailbox: (name: string | null) =>
      name === null
        ? "You can close this. The sender’s kukuri lets you in when it next runs."
        : `You can close this. ${name}’s kukuri lets you in when it next runs.`,
    sending: "Keep kukuri running. The mailbox has not confirmed that it has your request.",
    forMaker: (name: string | null) =>
      `Keep kukuri running. You join as soon as ${inviter(name)} is online too.`,
    noLongerValid: (name: string | null) =>
      `This invite is no longer valid. Ask ${inviter(name)} for a new one.`,
    expired: (name: string | null) =>
      `The invite has expired, and you have not been let in. Ask ${inviter(name)} to open kukuri, or for a new invite.`,
    noServer: "No server of the mailbox works at the moment. kukuri keeps trying.",
    canWrite: "You can write now. Your messages are sent when you have been let in.",
    discards: "kukuri stops waiting, and deletes the messages that you wrote meanwhile.",
    useMailbox: "Use the mailbox after all",
  },
  invite: {
    isKept:
      "You need not be online together. After they accept, this device lets them in when kukuri next runs. No other device can.",
    notInMailbox: "The mailbox is not ready yet. Keep kukuri running.",
    isLate: "It has expired, but still lets in somebody who accepted it in time.",
    trialFailed: "Could not switch the mailbox on",
    mustMeet: "Without a mailbox, somebody can join only while you are online together.",
  },
  news: {
    admitted: (names: readonly string[]) => `${joined(names)}.`,
    keepRunning: "Keep kukuri running. Your messages for them are not in the mailbox yet.",
    inMailbox: "Your recent messages wait for them in the mailbox, so you can close kukuri.",
    sign: (names: readonly string[], topic: string) =>
      `${joined(names)} ${topic}. Keep kukuri running.`,
    outdated: (n: number) =>
      `Your unused ${n === 1 ? "invite no longer works" : "invites no longer work"}, because a removal, a theft or a restore ends ${n === 1 ? "it" : "them"}. Send a new one.`,
    shutOut: (names: readonly string[]) =>
      `${listed(names)} had just joined when the invites were revoked, and cannot take part. If that was not meant, send a new invite.`,
  },
  words: {
    compare: "Compare the safety words",
    how: "Call each other, and read the words aloud. You should both see the same five.",
    with: (names: readonly string[]) => `With ${listed(names)}`,
    asGuest: "If they differ, the invite may have been fake. Leave, and ask for a new one.",
    asInviter:
      "If they differ, or the person has none, somebody else may have joined. Remove them.",
  },
  login: {
    why: "Messages arrive sooner the longer kukuri runs.",
    no: "No, thanks",
    failed: "Could not make kukuri start when you log in",
  },
};
