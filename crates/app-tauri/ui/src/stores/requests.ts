// Requests of others to talk, or to come to a private topic, and talks that begin here. The sender of
// a request does not hear that it was declined.
import { create } from "zustand";
import { isolated, nameOf } from "../domain/names";
import { paced, type Paced } from "../domain/pace";
import * as ipc from "../ipc";
import type { AuthorView, RequestView, TopicView } from "../ipc/bindings";
import { openAdded } from "./joining";
import { useToasts } from "./toasts";
import { useTopics } from "./topics";

const REFRESH_MS = 1000;

type RequestsStore = {
  /** Of people whom one knows first. */
  requests: readonly RequestView[];
  refresh: Paced;
};

export const useRequests = create<RequestsStore>((set) => {
  const load = async () => {
    try {
      set({ requests: await ipc.requests() });
    } catch {
      // Those on screen stay; the inbox says what is wrong.
    }
  };
  return { requests: [], refresh: paced(REFRESH_MS, () => void load()) };
});

const forget = (id: string) => {
  useRequests.setState(({ requests }) => ({ requests: requests.filter((one) => one.id !== id) }));
};

function opened(topic: TopicView, wanted: string | null = null): void {
  useTopics.getState().refresh();
  openAdded(topic, wanted ?? topic.name);
}

export async function acceptRequest({ id, invited_to }: RequestView): Promise<void> {
  try {
    const topic = await ipc.acceptRequest(id);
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

/** Opens the talk with a person. If there is none yet, they are asked. */
export async function talkTo(person: AuthorView): Promise<void> {
  const name = isolated(nameOf(person));
  try {
    const topic = await ipc.talk(person.pubkey);
    opened(topic);
    if (topic.talk?.has_come === false && topic.standing === "in") {
      useToasts.getState().show({ kind: "done", text: (t) => t.inbox.askedIn(name), key: "talk" });
    }
  } catch (thrown) {
    useToasts.getState().show({
      kind: "error",
      text: (t) => t.inbox.notAsked(name),
      error: ipc.errorOf(thrown),
    });
  }
}
