// The posts of all topics together, newest first, read topic by topic and merged.
// Never holds posts of topics that the reader muted, nor of those with many unread ones, which
// would bury the others.
import { create } from "zustand";
import { compared, writtenAt } from "../../domain/post";
import { withCopies, withNames, without, withStates } from "../../domain/window";
import * as ipc from "../../ipc";
import type { AppError, PostView, TopicView } from "../../ipc/bindings";
import { onNews, withAllNews, type News, type TopicNews } from "../app/news";
import { useArrangement } from "../topics/arrangement";
import { keep, kept } from "../app/storage";
import { useTopics } from "../topics/topics";
import { JOINS, screenQuery } from "../app/queries";

/** Posts that are shown at first, and added by each press. */
const PAGE = 30;
/** Posts of a topic that are read at a time. */
const CHUNK = 30;
/** Posts of a topic that are held, at most: a flood must not fill the memory. */
const HELD_MAX = 1000;
/** A topic with more unread posts than this is one line. */
export const MANY = 20;

export type HomePost = { topic: string; post: PostView };

/** What was read of a topic: its posts, newest first, and whether there are older ones. */
type Read = { posts: readonly PostView[]; hasOlder: boolean };

type HomeStore = {
  byTopic: Readonly<Record<string, Read>>;
  /** How many posts are shown. */
  limit: number;
  isLoaded: boolean;
  isLoading: boolean;
  error: AppError | null;
  /** When Home was looked at before this time. */
  seenAt: number | null;
  open: () => Promise<void>;
  leave: () => void;
  more: () => Promise<void>;
  apply: (news: ReadonlyMap<string, TopicNews>) => void;
  copies: (topic: string, posts: readonly PostView[]) => void;
  drop: (topic: string, gone: ReadonlySet<string>) => void;
};

const isTime = (value: unknown): value is number => typeof value === "number";

/** Whether a topic stands in Home, as posts or as one line. */
export const isInHome = ({ id }: TopicView, muted: readonly string[]): boolean =>
  !muted.includes(id);

const newestFirst = (a: PostView, b: PostView) => compared(b, a);

/** The newest `limit` posts of all, and whether more may follow. */
export function merged(
  byTopic: HomeStore["byTopic"],
  limit: number,
): { posts: HomePost[]; hasMore: boolean; lacking: string[] } {
  const all = Object.entries(byTopic).flatMap(([topic, { posts }]) =>
    posts.map((post) => ({ topic, post })),
  );
  all.sort((a, b) => newestFirst(a.post, b.post));
  // Beyond the last post of a topic that has older ones, its next posts may belong in between.
  const ends = Object.entries(byTopic).filter(([, read]) => read.hasOlder);
  const edge = (read: Read) => {
    const last = read.posts.at(-1);
    return last === undefined ? Infinity : writtenAt(last);
  };
  const latestEdge = Math.max(-Infinity, ...ends.map(([, read]) => edge(read)));
  const known = all.filter(({ post }) => writtenAt(post) >= latestEdge);
  const posts = known.slice(0, limit);
  return {
    posts,
    hasMore: all.length > posts.length || ends.length > 0,
    lacking:
      posts.length < limit
        ? ends.filter(([, read]) => edge(read) === latestEdge).map(([topic]) => topic)
        : [],
  };
}

export const useHome = create<HomeStore>((set, get) => {
  const page = async (topic: string, before: string | null): Promise<Read> => {
    const query = {
      topic,
      limit: CHUNK,
      before: before === null ? null : { event: before },
      author: null,
      roots: false,
    };
    const { posts } = await ipc.readPosts(query);
    return { posts: [...posts].sort(newestFirst), hasOlder: posts.length >= CHUNK };
  };
  /** Reads the newest posts of each topic, and older ones until as many are known as are shown. */
  const read = async (): Promise<HomeStore["byTopic"]> => {
    const { muted } = useArrangement.getState();
    // A topic that is shown stays, however many posts have come since.
    const topics = useTopics
      .getState()
      .topics.filter(
        (topic) => isInHome(topic, muted) && (topic.unread <= MANY || topic.id in get().byTopic),
      );
    const byTopic: Record<string, Read> = {};
    const readOlder = async (topic: string) => {
      const held = byTopic[topic]?.posts ?? [];
      const older = await page(topic, held.at(-1)?.event.id ?? null);
      byTopic[topic] = { ...older, posts: [...held, ...older.posts] };
    };
    const [, told] = await withAllNews(async () => {
      for (let lacking = topics.map(({ id }) => id); lacking.length > 0;) {
        await Promise.all(lacking.map(readOlder));
        ({ lacking } = merged(byTopic, get().limit));
      }
    });
    return told.reduce(appliedToAll, byTopic);
  };
  const query = screenQuery();
  return {
    byTopic: {},
    limit: PAGE,
    isLoaded: false,
    isLoading: false,
    error: null,
    seenAt: null,
    open: () => {
      set({ seenAt: kept<number | null>("home", isTime, null), limit: PAGE, isLoading: true });
      return query.open(read, {
        on: ["community", ...JOINS],
        show: (byTopic) => set({ byTopic, isLoaded: true, isLoading: false, error: null }),
        fail: (error) => set({ isLoading: false, error }),
      });
    },
    leave: () => {
      query.close();
      if (get().isLoaded) keep("home", Date.now());
      // What comes meanwhile is read with the rest when it is opened again.
      set({ byTopic: {}, isLoaded: false });
    },
    more: () => {
      set({ limit: get().limit + PAGE, isLoading: true });
      return query.load();
    },
    apply: (news) => {
      const byTopic = appliedToAll(get().byTopic, news);
      if (byTopic !== get().byTopic) set({ byTopic });
    },
    copies: (topic, posts) => {
      const { byTopic } = get();
      const held = byTopic[topic];
      if (held === undefined) return;
      const next = withCopies(held, posts);
      if (next !== held) set({ byTopic: { ...byTopic, [topic]: next } });
    },
    drop: (topic, gone) => {
      const { byTopic } = get();
      const held = byTopic[topic];
      if (held !== undefined) set({ byTopic: { ...byTopic, [topic]: without(held, gone) } });
    },
  };
});

onNews(useHome.getState().apply);

function appliedToAll(byTopic: HomeStore["byTopic"], news: News): HomeStore["byTopic"] {
  let all = byTopic;
  for (const [topic, part] of news) {
    const next = byTopic[topic] && applied(byTopic[topic], part);
    if (next !== undefined && next !== byTopic[topic]) all = { ...all, [topic]: next };
  }
  return all;
}

/** What is held of a topic with what was told; the same if that changes nothing. */
function applied(held: Read, news: TopicNews): Read {
  let next = held;
  const known = new Set(held.posts.map((post) => post.event.id));
  const fresh = news.posts.filter((post) => !known.has(post.event.id));
  const last = held.posts.at(-1);
  // What is older than all that is held comes with its page.
  const here = fresh.filter(
    (post) => !held.hasOlder || last === undefined || compared(post, last) > 0,
  );
  if (here.length > 0) {
    const posts = [...here, ...next.posts].sort(newestFirst);
    const isCut = posts.length > HELD_MAX;
    next = { posts: posts.slice(0, HELD_MAX), hasOlder: held.hasOlder || isCut };
  }
  if (news.states.size > 0) next = withStates(next, news.states);
  if (news.authors.size > 0) next = withNames(next, news.authors);
  return next;
}
