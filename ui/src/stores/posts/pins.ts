// The pinned posts of the topic on screen, newest first.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { PostView, TopicId } from "../../ipc/bindings";
import { useLink } from "../app/link";
import { attempt } from "../files/files";
import { screenQuery } from "../app/queries";

type PinStore = { topic: TopicId | null; posts: readonly PostView[]; refresh: () => void };

const query = screenQuery();

export const usePins = create<PinStore>(() => ({ topic: null, posts: [], refresh: query.refresh }));

/** Follows the pins of a topic until the returned function is called. */
export function watchPins(topic: TopicId): () => void {
  const showKept = () => usePins.setState({ topic, posts: useLink.getState().keptPins(topic) });
  showKept();
  void query.open(() => ipc.pins(topic), {
    topic,
    // A pin may come before its post.
    on: ["post", "post_changed", "community"],
    show: (posts) => usePins.setState({ posts }),
    fail: () => usePins.getState().posts.length === 0 && showKept(),
  });
  return () => {
    query.close();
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
  await query.load();
}
