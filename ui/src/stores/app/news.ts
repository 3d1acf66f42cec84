// What the node's events say beyond invalidating queries. The lists of posts and entries are too long to read again
// for each event, so their stores listen here and change them in place. Knows no store.
import type * as node from "../../ipc/bindings";
import { invalidate, invalidateAll } from "./queries";

export type TopicNews = {
  posts: node.PostView[];
  /** Writes that count, in the order in which they were told. */
  entries: node.EntryView[];
  states: Map<string, node.PostState>;
  changed: Set<string>;
  /** The latest state of each file that changed. */
  files: Map<string, node.FileProgress>;
  /** Somebody came or went, which changes how many people should have a post. */
  hasOtherMembers: boolean;
  authors: Map<string, node.AuthorView>;
};

export type News = ReadonlyMap<node.TopicId, TopicNews>;

/** The delivery of a post that was written on this device just now. */
const WAITING = {
  reach: "waiting",
  confirmed: null,
  people: null,
  files_unconfirmed_since: null,
} as const;

export const noNews = (): TopicNews => ({
  posts: [],
  entries: [],
  states: new Map(),
  changed: new Set(),
  files: new Map(),
  hasOtherMembers: false,
  authors: new Map(),
});

/** Sorts events by topic and kind, so that a store applies a batch in one update. */
function newsOf(events: readonly node.NodeEvent[]): News {
  const all = new Map<node.TopicId, TopicNews>();
  for (const event of events) {
    if (event.topic_id === null) continue;
    const news = all.get(event.topic_id) ?? noNews();
    all.set(event.topic_id, news);
    if (event.type === "post") {
      const { type: _type, arrival, topic: _name, topic_id: _id, ...post } = event;
      news.posts.push(arrival === "local" ? { delivery: WAITING, ...post } : post);
    } else if (event.type === "entry") {
      const { type: _type, topic: _name, topic_id: _id, ...entry } = event;
      news.entries.push(entry);
    } else if (event.type === "post_state") news.states.set(event.id, event.state);
    else if (event.type === "post_changed") news.changed.add(event.id);
    else if (event.type === "file") news.files.set(event.file.id, event.file);
    else if (event.type === "profile") news.authors.set(event.author.pubkey, event.author);
    else if (event.type === "member" || event.type === "standing") news.hasOtherMembers = true;
  }
  return all;
}

type NewsListener = (news: News, events: readonly node.NodeEvent[]) => void;
/** A null topic stands for all. */
type GapListener = (topic: node.TopicId | null) => unknown;

const newsListeners = new Set<NewsListener>();
const overtakingListeners = new Set<(news: News) => void>();
const gapListeners = new Set<GapListener>();

function listen<T>(listeners: Set<T>, listener: T): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Calls back for each batch of events, until the returned function is called. */
export const onNews = (listener: NewsListener) => listen(newsListeners, listener);

/** Calls back when any post of a topic may have changed without an event of its own. */
export const onGap = (listener: GapListener) => listen(gapListeners, listener);

/** Calls back for a batch that came during a read, once the stores hold the answer, which may be older. */
export const onOvertakingNews = (listener: (news: News) => void) =>
  listen(overtakingListeners, listener);

/** The answer of `read`, and the news that came meanwhile. The answer may be older than these. */
export async function withAllNews<T>(read: () => Promise<T>): Promise<[T, News[]]> {
  const told: News[] = [];
  const answer = await read().finally(onNews((news) => told.push(news)));
  // The caller stores the answer before a timer fires.
  for (const news of told) setTimeout(() => overtakingListeners.forEach((tell) => tell(news)));
  return [answer, told];
}

/** The same with the news of one topic. */
export async function withNews<T>(
  topic: node.TopicId,
  read: () => Promise<T>,
): Promise<[T, TopicNews[]]> {
  const [answer, told] = await withAllNews(read);
  return [answer, told.flatMap((news) => news.get(topic) ?? [])];
}

export function publishEvents(events: readonly node.NodeEvent[]): void {
  const news = newsOf(events);
  for (const listener of [...newsListeners]) listener(news, events);
  invalidate(events);
  // New roles in a community hide and show posts anywhere.
  const gaps = events.filter(({ type }) => type === "resync" || type === "community");
  const topics = new Set(gaps.map(({ topic_id }) => topic_id));
  for (const topic of topics.has(null) ? [null] : topics) {
    for (const listener of gapListeners) listener(topic);
  }
}

/** Reads again all that is shown: after a new connection, or a change of whom the user wants to see. */
export async function readAllAgain(): Promise<void> {
  await Promise.all([invalidateAll(), ...[...gapListeners].map((listener) => listener(null))]);
}
