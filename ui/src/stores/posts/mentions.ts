// Unread posts that mention or answer the user, by topic: for the list of topics and the title
// of the window. Found again after a start; forgotten once the topic was read.
import { create } from "zustand";
import { writtenAt } from "../../domain/post";
import { unreadAfterMark } from "../../domain/unread";
import * as ipc from "../../ipc";
import type { PostView, TopicView } from "../../ipc/bindings";
import { seenOf } from "./seen";
import { onGap, onNews } from "../app/news";
import { paced } from "../../domain/pace";
import { useInbox } from "./inbox";
import { useTopics } from "../topics/topics";

/** Posts of one topic that are looked through after the start, at most. */
const LOOK_MAX = 200;
/** Posts read beyond the unread count, since deleted and own ones may lie between the unread ones. */
const SPARE = 20;
/** How often unread posts are looked through while events are left out. */
const LOOK_AGAIN_MS = 5000;

type MentionsStore = {
  byTopic: Readonly<Record<string, readonly string[]>>;
  /** The part of `byTopic` that arrived behind the read mark. Only `setLate` removes these. */
  late: Readonly<Record<string, readonly string[]>>;
  setLate: (topic: string, ids: readonly string[]) => void;
  /** Records those of the posts that are new. */
  record: (topic: string, posts: readonly PostView[]) => void;
  read: (topic: string) => void;
  forget: (topic: string, ids: readonly string[]) => void;
};

export const useMentions = create<MentionsStore>((set, get) => ({
  byTopic: {},
  late: {},
  setLate: (topic, ids) => {
    const { byTopic, late } = get();
    const before = late[topic] ?? [];
    if (before.length + ids.length === 0) return;
    const all = [...new Set([...(byTopic[topic] ?? []), ...ids])];
    set({ byTopic: { ...byTopic, [topic]: all }, late: { ...late, [topic]: ids } });
    get().forget(topic, before);
  },
  record: (topic, posts) => {
    const seen = seenOf(topic)?.writtenAt ?? 0;
    const known = get().byTopic[topic] ?? [];
    const fresh = posts
      .filter((post) => writtenAt(post) > seen)
      .map((post) => post.event.id)
      .filter((id) => !known.includes(id));
    if (fresh.length > 0) set({ byTopic: { ...get().byTopic, [topic]: [...known, ...fresh] } });
  },
  read: (topic) => {
    get().forget(topic, get().byTopic[topic] ?? []);
  },
  forget: (topic, ids) => {
    const { [topic]: known, ...others } = get().byTopic;
    if (known === undefined) return;
    const late = get().late[topic] ?? [];
    const left = known.filter((id) => late.includes(id) || !ids.includes(id));
    set({ byTopic: left.length === 0 ? others : { ...others, [topic]: left } });
  },
}));

/** The newest posts that can be unread: neither deleted nor written on this device. */
async function newest(topic: string, limit = LOOK_MAX): Promise<readonly PostView[]> {
  const query = { topic, limit, before: null, author: null, roots: false };
  const { posts } = await ipc.readPosts(query);
  return posts.filter((post) => post.deleted_at === null && post.delivery === undefined);
}

/** Forgets the mentions that were read on another device or in a terminal. */
export async function forgetReadMentions(topic: string): Promise<void> {
  const marked = useMentions.getState().byTopic[topic];
  if (marked === undefined) return;
  try {
    // In this order a post that comes in between keeps a mark too many, and never loses one.
    const posts = await newest(topic);
    const unread = unreadAfterMark((await ipc.topics()).find(({ id }) => id === topic));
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
  for (const topic of topics) {
    await lookForLateMentions(topic, isForMe);
    const unread = unreadAfterMark(topic);
    if (unread === 0) continue;
    // After an error only the mark is missing; the timeline says what is wrong.
    const posts = await newest(topic.id, Math.min(unread + SPARE, LOOK_MAX)).catch(() => []);
    useMentions.getState().record(topic.id, posts.slice(0, unread).filter(isForMe));
  }
}

/** The number of the latest look at the late posts of each topic. It outdates earlier answers. */
const lateLooks = new Map<string, number>();

/** Replaces the mentions among the late posts of a topic. */
async function lookForLateMentions(
  { id, late }: TopicView,
  isForMe: (post: PostView) => boolean,
): Promise<void> {
  const look = (lateLooks.get(id) ?? 0) + 1;
  lateLooks.set(id, look);
  // After an error the marks stay as they are, until the count changes again.
  const posts = late === undefined ? [] : await ipc.latePosts(id).catch(() => null);
  if (posts === null || lateLooks.get(id) !== look) return;
  const ids = posts.filter(isForMe).map((post) => post.event.id);
  useMentions.getState().setLate(id, ids);
}

/** Follows the mentions until the returned function is called. */
export function watchMentions(isForMe: (post: PostView) => boolean): () => void {
  // After a failure only marks are missing, until the next connection.
  const lookAgain = paced(LOOK_AGAIN_MS, () =>
    ipc.topics().then(
      (topics) => lookForMentions(topics, isForMe),
      () => undefined,
    ),
  );
  const stops = [
    lookAgain.cancel,
    onGap(lookAgain),
    onNews((news) => {
      for (const [topic, { posts }] of news) {
        const meant = posts.filter(isForMe);
        if (meant.length === 0) continue;
        useMentions.getState().record(topic, meant);
        useInbox.getState().refresh();
      }
    }),
    useTopics.subscribe(({ topics }, before) => {
      const counts = new Map(before.topics.map(({ id, late }) => [id, late]));
      for (const topic of topics) {
        if (topic.late !== counts.get(topic.id)) void lookForLateMentions(topic, isForMe);
      }
    }),
  ];
  return () => stops.forEach((stop) => stop());
}
