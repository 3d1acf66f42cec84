// Requests of others to talk, or to come to a private topic, and talks that begin here. The sender of
// a request does not hear that it was declined.
import { create } from "zustand";
import { useShallow } from "zustand/react/shallow";
import { isolated, nameOf } from "../../domain/names";
import * as ipc from "../../ipc";
import type { AuthorView, RequestView, TopicView } from "../../ipc/bindings";
import { useContacts } from "../people/contacts";
import { rememberInviter } from "./inviters";
import { useUndelivered } from "./undelivered";
import { openAdded } from "../topics/joining";
import { useToasts } from "../app/toasts";
import { useTopics } from "../topics/topics";
import { useView } from "../app/view";
import { useDrafts } from "../writing/drafts";
import { sendDraft } from "../writing/sending";
import { MEMBERS, standingQuery, type Followed } from "../app/queries";

type RequestsStore = Followed & {
  /** Of people whom one knows first. */
  requests: readonly RequestView[];
};

export const useRequests = create<RequestsStore>((set) => ({
  requests: [],
  ...standingQuery(ipc.requests, {
    start: "later",
    // A newcomer's request has no event of its own, and those of a hidden person go.
    on: ["inbox", "key_requests", "invited", "community", "newcomers", ...MEMBERS],
    show: (requests) => set({ requests }),
  }),
}));

/** Whether this person asks for a new talk in place of the present one. */
export function asksToRestart(requests: readonly RequestView[], person: AuthorView): boolean {
  return requests.some((one) => one.by.pubkey === person.pubkey && one.anew_words !== null);
}

/** The requests for a first talk that came from a contact through a private topic. They stand in the list. */
export function useListedRequests(): readonly RequestView[] {
  const contacts = useContacts((store) => store.contacts);
  const requests = useRequests((store) => store.requests);
  return useTopics(
    useShallow(({ topics }) =>
      requests.filter(
        (one) =>
          one.invited_to === null &&
          one.anew_words === null &&
          contacts?.get(one.by.pubkey)?.is_known === true &&
          topics.some(({ id, visibility }) => id === one.topic_id && visibility === "private"),
      ),
    ),
  );
}

const forget = (id: string) => {
  useRequests.setState(({ requests }) => ({ requests: requests.filter((one) => one.id !== id) }));
};

function opened(topic: TopicView, wanted: string | null = null): void {
  useTopics.getState().refresh();
  openAdded(topic, wanted ?? topic.name);
}

export async function acceptRequest({ id, by, invited_to }: RequestView): Promise<void> {
  try {
    const topic = await ipc.acceptRequest(id);
    rememberInviter(topic.id, by);
    forget(id);
    opened(topic, invited_to);
  } catch (thrown) {
    useToasts.getState().show({
      kind: "error",
      text: (t) => t.inbox.notAnswered,
      error: ipc.errorOf(thrown),
    });
  }
}

export async function declineRequest({ id }: RequestView): Promise<void> {
  try {
    await ipc.declineRequest(id);
    forget(id);
  } catch (thrown) {
    useToasts.getState().show({
      kind: "error",
      text: (t) => t.inbox.notAnswered,
      error: ipc.errorOf(thrown),
    });
  }
}

/** Edits an own message of a talk that has not opened, or with null deletes it. Returns whether it did. */
export async function changeFirstMessage(
  topic: string,
  id: string,
  text: string | null,
): Promise<boolean> {
  try {
    await (text === null ? ipc.deleteEvent(topic, id) : ipc.editPost(topic, id, text));
    return true;
  } catch (thrown) {
    useToasts.getState().show({
      kind: "error",
      text: (t) => t.reading.notChanged,
      error: ipc.errorOf(thrown),
    });
    return false;
  }
}

/** Leaves the talk with the sender for the new one that they ask for. */
export async function acceptAnew({ id, by }: RequestView): Promise<void> {
  if (await openTalk(by)) forget(id);
}

/** Opens the talk with a person. If neither has begun one, the user first writes a message. */
export async function talkTo(person: AuthorView): Promise<void> {
  if (!(await mayTalkTo(person))) return;
  const isTheirs = (one: AuthorView | undefined) => one?.pubkey === person.pubkey;
  const isBegun =
    useTopics.getState().topics.some(({ talk }) => isTheirs(talk?.with)) ||
    useRequests.getState().requests.some((one) => isTheirs(one.by) && one.invited_to === null);
  if (isBegun) await openTalk(person);
  else useView.getState().setOverlay({ kind: "first-message", person });
}

/** Starts a new talk in place of one that is over, although a meeting might mend that. */
export async function restartTalk(person: AuthorView): Promise<void> {
  if (await hasNoRestartRequest(person)) await openTalk(person);
}

/**
 * Checks that asking the node for a person's talk gives up no earlier one. If their device is lost, that talk opens
 * instead: its notice advises a meeting first.
 */
export async function mayTalkTo(person: AuthorView): Promise<boolean> {
  if (!(await hasNoRestartRequest(person))) return false;
  const theirs = useTopics
    .getState()
    .topics.filter(({ talk }) => talk?.with.pubkey === person.pubkey);
  const [lost] = theirs;
  if (lost === undefined || theirs.some(({ talk }) => talk?.has_lost_device !== true)) return true;
  useView.getState().setOverlay(null);
  useView.getState().openTopic(lost.id);
  useToasts.getState().show({
    kind: "trying",
    text: (t) => t.inbox.meetFirst(isolated(nameOf(person))),
    key: "talk",
    lasts: () => useView.getState().topic === lost.id,
  });
  return false;
}

/**
 * Checks that a person does not want to begin anew. If they do, the inbox opens: the node would accept that, and
 * the user must compare the words first.
 */
async function hasNoRestartRequest(person: AuthorView): Promise<boolean> {
  const name = isolated(nameOf(person));
  const { show } = useToasts.getState();
  let requests: readonly RequestView[];
  try {
    requests = await ipc.requests();
  } catch (thrown) {
    show({ kind: "error", text: (t) => t.inbox.notAsked(name), error: ipc.errorOf(thrown) });
    return false;
  }
  if (!asksToRestart(requests, person)) return true;
  useRequests.setState({ requests });
  useView.getState().setOverlay(null);
  useView.getState().setInbox(true);
  show({
    kind: "trying",
    text: (t) => t.inbox.answerFirst(name),
    key: "talk",
    lasts: () => useView.getState().isInboxOpen,
  });
  return false;
}

/**
 * Asks the node for a person's talk. Null if the user is first asked about the way through a public topic;
 * that question keeps their first message, `text`.
 */
export async function requestTalk(person: AuthorView, text = ""): Promise<TopicView | null> {
  try {
    const talk = await ipc.talk(person.pubkey);
    void useUndelivered.getState().load();
    return talk;
  } catch (thrown) {
    if (ipc.errorOf(thrown).remedy?.kind !== "send_ticket_or_agree") throw thrown;
    useView.getState().setOverlay({ kind: "through-public", person, text });
    return null;
  }
}

/** Opens a talk after the user's yes to that way. */
export async function talkThroughPublic(person: AuthorView, text: string): Promise<void> {
  const talk = await ipc.talk(person.pubkey, true);
  useView.getState().setOverlay(null);
  begun(talk, text);
}

function begun(talk: TopicView, text: string): void {
  opened(talk);
  if (text === "") return;
  const destination = { topic: talk.id, root: null };
  useDrafts.getState().write(destination, text);
  sendDraft(destination, null);
}

/** Returns whether the talk is open. Then `text` is on its way, if there is any. */
export async function openTalk(person: AuthorView, text = ""): Promise<boolean> {
  const name = isolated(nameOf(person));
  try {
    const talk = await requestTalk(person, text);
    if (talk !== null) begun(talk, text);
    return talk !== null;
  } catch (thrown) {
    useToasts.getState().show({
      kind: "error",
      text: (t) => t.inbox.notAsked(name),
      error: ipc.errorOf(thrown),
    });
    return false;
  }
}
