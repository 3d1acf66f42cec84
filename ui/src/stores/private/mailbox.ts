// Changes of a topic's mailbox. Each shows in the topic's view at once, before the list is read again.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type {
  AppError,
  MailboxProposal,
  MailboxView,
  TopicId,
  UnfitRelay,
} from "../../ipc/bindings";
import { useToasts } from "../app/toasts";
import { useTopics } from "../topics/topics";

function show(id: TopicId, mailbox: MailboxView): void {
  const { topics, set } = useTopics.getState();
  set(topics.map((topic) => (topic.id === id ? { ...topic, mailbox } : topic)));
}

/**
 * The trial of the suggested servers in each topic: a promise while it lasts, and afterwards the error if none passed.
 * An invite must wait for it, because only an invite that is made with a mailbox needs no meeting.
 */
export const useTrials = create<Readonly<Record<TopicId, Trial | undefined>>>(() => ({}));

/** The promise says whether a server has passed, and never rejects. */
type Trial = Promise<boolean> | AppError;

/** Adds typed servers, or without any the suggested ones. Returns the suggested ones that failed the trial. */
export function addServers(id: TopicId, urls: string[]): Promise<UnfitRelay[]> {
  const adding = ipc.addRelays(id, urls).then(({ mailbox, unfit }) => {
    show(id, mailbox);
    return unfit;
  });
  const end = (error?: AppError) => {
    // The user has seen the failure of a typed server, and trying again would contact other ones.
    useTrials.setState({ [id]: urls.length === 0 ? error : undefined });
    return error === undefined;
  };
  const trial = adding.then(
    () => end(),
    (thrown: unknown) => end(ipc.errorOf(thrown)),
  );
  useTrials.setState({ [id]: trial });
  return adding;
}

/** Switches the mailbox on with the suggested servers. `useTrials` tells how that goes. */
export function startTrial(id: TopicId): void {
  void Promise.allSettled([addServers(id, [])]);
}

/** Waits for a trial that is under way. Returns false if that has failed. */
export async function awaitTrial(id: TopicId): Promise<boolean> {
  const trial = useTrials.getState()[id];
  return trial instanceof Promise ? trial : true;
}

/** Stores the answer of somebody who has just made or joined a topic. The topic stays if that fails. */
export async function storeFirstAnswer(answer: Promise<void>): Promise<void> {
  try {
    await answer;
  } catch (thrown) {
    const error = ipc.errorOf(thrown);
    useToasts.getState().show({ kind: "error", text: (t) => t.mailbox.notChanged, error });
  }
}

/** Answers for the servers that the user was shown. The node refuses if others are proposed by now. */
export async function answerProposal(
  id: TopicId,
  { relays }: Pick<MailboxProposal, "relays">,
  isAccepted: boolean,
): Promise<void> {
  show(id, await ipc.answerMailbox(id, isAccepted, relays));
}

/** Says whether files may wait on servers. The answer holds for all topics, which the node then announces. */
export async function answerFileServers(id: TopicId, isAccepted: boolean): Promise<void> {
  await ipc.answerFileServers(isAccepted);
  show(id, await ipc.mailbox(id));
}

/** Removes these servers, or without any switches the mailbox off. */
export async function dropServers(id: TopicId, urls: string[]): Promise<void> {
  show(id, await ipc.dropRelays(id, urls));
  // A no ends the offer to try again.
  useTrials.setState((trials) => (trials[id] instanceof Promise ? {} : { [id]: undefined }));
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
