// Unread posts that mention or answer the user, by topic: for the list of topics and the title
// of the window. Found again after a start; forgotten once the topic was read.
import { create } from "zustand";
import { writtenAt } from "../domain/post";
import * as ipc from "../ipc";
import type { PostView, TopicView } from "../ipc/bindings";
import { seenOf } from "./seen";

/** Posts of one topic that are looked through after the start, at most. */
const LOOK_MAX = 200;

type MentionsStore = {
  byTopic: Readonly<Record<string, readonly string[]>>;
  /** Notes those of the posts that are new. */
  note: (topic: string, posts: readonly PostView[]) => void;
  read: (topic: string) => void;
  forget: (topic: string, ids: readonly string[]) => void;
};

export const useMentions = create<MentionsStore>((set, get) => ({
  byTopic: {},
  note: (topic, posts) => {
    const seen = seenOf(topic)?.writtenAt ?? 0;
    const known = get().byTopic[topic] ?? [];
    const fresh = posts
      .filter((post) => writtenAt(post) > seen)
      .map((post) => post.event.id)
      .filter((id) => !known.includes(id));
    if (fresh.length > 0) set({ byTopic: { ...get().byTopic, [topic]: [...known, ...fresh] } });
  },
  read: (topic) => {
    const { [topic]: known, ...byTopic } = get().byTopic;
    if (known !== undefined) set({ byTopic });
  },
  forget: (topic, ids) => {
    const left = (get().byTopic[topic] ?? []).filter((id) => !ids.includes(id));
    if (left.length === 0) get().read(topic);
    else set({ byTopic: { ...get().byTopic, [topic]: left } });
  },
}));

const newest = async (topic: string, limit: number): Promise<readonly PostView[]> =>
  (await ipc.readPosts({ topic, limit, before: null, author: null, roots: false })).posts;

/** Forgets the mentions that were read on another device or in a terminal. */
export async function forgetReadMentions(topic: string): Promise<void> {
  const marked = useMentions.getState().byTopic[topic];
  if (marked === undefined) return;
  try {
    // In this order a post that comes in between keeps a mark too many, and never loses one.
    const posts = await newest(topic, LOOK_MAX);
    const unread = (await ipc.topics()).find(({ id }) => id === topic)?.unread ?? 0;
    if (unread > posts.length) return;
    const stay = new Set(posts.slice(0, unread).map((post) => post.event.id));
    useMentions.getState().forget(
      topic,
      marked.filter((id) => !stay.has(id)),
    );
  } catch {
    // The mark stays until the topic is read here.
  }
}

/** Looks for mentions among the unread posts. */
export async function lookForMentions(
  topics: readonly TopicView[],
  isForMe: (post: PostView) => boolean,
): Promise<void> {
  for (const { id, unread } of topics) {
    if (unread === 0) continue;
    // After an error only the mark is missing; the timeline says what is wrong.
    const posts = await newest(id, Math.min(unread, LOOK_MAX)).catch(() => []);
    useMentions.getState().note(id, posts.filter(isForMe));
  }
}
