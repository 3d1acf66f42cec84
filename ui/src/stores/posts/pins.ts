// The pinned posts of the topic on screen, newest first.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import * as ipc from "../../ipc";
import type { PostView, TopicId } from "../../ipc/bindings";
import { useLink } from "../app/link";
import { attempt } from "../files/files";

const REFRESH_MS = 1000;

type PinStore = { topic: TopicId | null; posts: readonly PostView[]; refresh: Paced };

export const usePins = create<PinStore>(() => ({
  topic: null,
  posts: [],
  refresh: paced(REFRESH_MS, load),
}));

async function load(): Promise<void> {
  const { topic } = usePins.getState();
  if (topic === null) return;
  // After a failure the bar stays as it is. The timeline says what is wrong.
  const posts = await ipc.pins(topic).catch(() => null);
  const now = usePins.getState();
  if (now.topic !== topic || (posts === null && now.posts.length > 0)) return;
  usePins.setState({ posts: posts ?? useLink.getState().keptPins(topic) });
}

/** Follows the pins of a topic until the returned function is called. */
export function watchPins(topic: TopicId): () => void {
  usePins.setState({ topic, posts: useLink.getState().keptPins(topic) });
  void load();
  return () => {
    usePins.setState({ topic: null, posts: [] });
  };
}

/** Null unless the post is in the topic whose pins are followed. */
export function isPinned(topic: TopicId, id: string): boolean | null {
  const store = usePins.getState();
  return store.topic === topic ? store.posts.some((post) => post.event.id === id) : null;
}

export async function setPin(topic: TopicId, id: string, isOn: boolean): Promise<void> {
  await attempt(
    (t) => t.messages.pins.failed,
    () => ipc.setPin(topic, id, isOn),
  );
  await load();
}
