// Changes of a topic's mailbox. Each shows in the topic's view at once, before the list is read again.
import * as ipc from "../../ipc";
import type { MailboxProposal, MailboxView, TopicId, UnfitRelay } from "../../ipc/bindings";
import { useTopics } from "../topics/topics";

function show(id: TopicId, mailbox: MailboxView): void {
  const { topics, set } = useTopics.getState();
  set(topics.map((topic) => (topic.id === id ? { ...topic, mailbox } : topic)));
}

/** Adds typed servers, or without any the suggested ones. Returns the suggested ones that failed the trial. */
export async function addServers(id: TopicId, urls: string[]): Promise<UnfitRelay[]> {
  const { mailbox, unfit } = await ipc.addRelays(id, urls);
  show(id, mailbox);
  return unfit;
}

/** Answers for the servers that the user was shown. The node refuses if others are proposed by now. */
export async function answerProposal(
  id: TopicId,
  { relays }: MailboxProposal,
  isAccepted: boolean,
): Promise<void> {
  show(id, await ipc.answerMailbox(id, isAccepted, relays));
}

/** Removes these servers, or without any switches the mailbox off. */
export async function dropServers(id: TopicId, urls: string[]): Promise<void> {
  show(id, await ipc.dropRelays(id, urls));
}

/** Replaces the servers that have failed for a week. Returns the suggested ones that failed the trial. */
export async function replaceServers(id: TopicId): Promise<UnfitRelay[]> {
  const { mailbox, unfit } = await ipc.replaceRelays(id);
  show(id, mailbox);
  return unfit;
}

export async function dismissWarnings(id: TopicId): Promise<void> {
  show(id, await ipc.dismissMailbox(id));
}
