// The timelines of the topics that were opened last: what is held in memory, what is being read,
// and where the reader stands. Applies each batch of news in one update. Never holds more than
// TIMELINES_MAX windows, each bounded.
import { create } from "zustand";
import { compared, writtenAt } from "../../domain/post";
import { canBeUnread, newestOf, unreadAfterMark } from "../../domain/unread";
import * as windows from "../../domain/window";
import { PAGE, type Window } from "../../domain/window";
import * as ipc from "../../ipc";
import type { AppError, PostView } from "../../ipc/bindings";
import { useLink } from "../app/link";
import { onGap, onNews, withAllNews, withNews, type TopicNews } from "../app/news";
import { seenOf } from "./seen";
import { useToasts, whileIn } from "../app/toasts";

/** Windows kept, so that going back to a topic is immediate. */
const TIMELINES_MAX = 3;
/** Posts read at the start for a timeline that opens at its end: enough for a tall screen. */
const START_PAGE = 60;
/** Posts read on each side of one that was looked for. */
const AROUND = 100;
/** A topic that was never read here opens at its end if it has more unread posts. */
const FIRST_UNREAD_MAX = 100 * PAGE;
/**
 * Posts that are held above the one at which a timeline opens. With fewer, the feed would read an older
 * page while it still scrolls there, and lose the place.
 */
const ABOVE = 50;

/** So many unread posts are on screen at the end of a timeline. */
const IN_SIGHT = 3;
/** About the most posts that one screen shows. */
const ON_SCREEN_MAX = 30;
/** A post that arrives so long after it was written was missed, as during a sleep. */
const LATE_MS = 10 * 60_000;

export type Divider = { before: string; count: number; since: number };

export type Timeline = {
  window: Window;
  isLoaded: boolean;
  loading: "newest" | "older" | "newer" | null;
  error: AppError | null;
  /** The reader is at the end and wants to stay there. */
  isFollowing: boolean;
  /** What came while the reader was further up. */
  unseen: number;
  divider: Divider | null;
  /** The post at the top of the screen when the timeline was last left. */
  anchor: { id: string; offset: number } | null;
  /** The post that was looked for, marked until the topic is left. */
  found: string | null;
  /** Somebody asked for the newest while they were being read. */
  wantsNewest: boolean;
  /** The arguments of `open`, to repeat it after a failure. */
  openedWith: [unread: number, own: string | null];
};

const NEW: Timeline = {
  window: windows.EMPTY,
  isLoaded: false,
  loading: null,
  error: null,
  isFollowing: true,
  unseen: 0,
  divider: null,
  anchor: null,
  found: null,
  wantsNewest: false,
  openedWith: [0, null],
};

type TimelineStore = {
  timelines: Readonly<Record<string, Timeline>>;
  /** Topics by when they were opened, the latest last. */
  opened: readonly string[];
  /** `unread` counts the posts after the read mark, without the late ones. */
  open: (topic: string, unread: number, own: string | null, firstPage?: number) => Promise<void>;
  /**
   * Draws the line above posts that came into the open timeline unwatched: others wrote them before
   * `watchedSince`, or they came late. Opens the timeline anew if they are many, and then returns true.
   */
  showMissed: (topic: string, own: string, watchedSince: number) => Promise<boolean>;
  /**
   * Reads the first topic of the window before the window asks for it. Returns false, and reads nothing,
   * if its timeline is open already or is to open at a certain post.
   */
  openAhead: (topic: string, unread: number, own: string) => boolean;
  /** Asks for what `openAhead` will need, while the node has yet to say which topics there are. */
  askEarly: (topic: string) => void;
  /** Ends when what is read ahead is there, or cannot be. */
  readAhead: () => Promise<void>;
  /** Completes a timeline that was opened ahead to a page: mentions and the warning of namesakes need the authors. */
  fill: (topic: string) => Promise<void>;
  /** Whether the topic was opened ahead, and not taken yet. */
  takeAhead: (topic: string) => boolean;
  older: (topic: string) => Promise<void>;
  newer: (topic: string) => Promise<void>;
  toNewest: (topic: string) => Promise<void>;
  /** The topic opens at this post when it is opened next. */
  showPost: (topic: string, id: string) => void;
  /** Reads again what is shown. Tells whether posts between the old ones and the new ones are left out. */
  reload: (topic: string) => Promise<boolean>;
  follow: (topic: string, isFollowing: boolean) => void;
  keepAnchor: (topic: string, anchor: Timeline["anchor"]) => void;
  clearDivider: (topic: string) => void;
  apply: (news: ReadonlyMap<string, TopicNews>) => void;
  copies: (topic: string, posts: readonly PostView[]) => void;
  drop: (topic: string, gone: ReadonlySet<string>) => void;
  forget: (topic: string) => void;
};

export const useTimeline = create<TimelineStore>((set, get) => {
  const of = (topic: string) => get().timelines[topic] ?? NEW;
  const put = (topic: string, change: Partial<Timeline>) => {
    const { timelines } = get();
    if (timelines[topic] === undefined) return;
    set({ timelines: { ...timelines, [topic]: { ...of(topic), ...change } } });
  };
  const page = async (topic: string, event: string | null, limit = PAGE) => {
    const before = event === null ? null : { event };
    const query = { topic, limit, before, author: null, roots: false };
    return (await ipc.readPosts(query)).posts;
  };
  const failed = (topic: string, thrown: unknown) => {
    put(topic, { loading: null, error: ipc.errorOf(thrown) });
  };
  /** Shows what a browser has kept, if its node is away. */
  const showKept = (topic: string): boolean => {
    const window = useLink.getState().keptWindow(topic);
    if (window !== null) put(topic, { ...NEW, window, isLoaded: true });
    return window !== null;
  };
  /** The answer to `askEarly`; null if that failed. It is older than the subscription, so `fill` reads it again. */
  let early: { topic: string; posts: Promise<PostView[] | null> } | null = null;
  /** The newest page, with what is told while it is read. */
  const newest = async (topic: string, limit = PAGE) => {
    const asked = early?.topic === topic && limit === START_PAGE ? early.posts : null;
    const [posts, told] = await withNews(topic, async () =>
      asked === null ? page(topic, null, limit) : ((await asked) ?? page(topic, null, limit)),
    );
    const window = windows.withNewest(posts, limit);
    return told.reduce(applied, { ...NEW, window, isLoaded: true }).window;
  };

  /** A window that holds the first unread post, and the line above that post. */
  const fromUnread = async (
    topic: string,
    unread: number,
    own: string | null,
    firstPage: number,
  ) => {
    const seen = seenOf(topic);
    // The answer only chooses where the timeline opens, so a failure must not keep it closed.
    const isNew = () => ipc.isNewTopic(topic).catch(() => false);
    if (unread === 0 || (seen === null && (unread > FIRST_UNREAD_MAX || (await isNew())))) {
      return { window: await newest(topic, firstPage), divider: null };
    }
    const ofOthers = (posts: readonly PostView[]) =>
      posts.filter((post) => canBeUnread(post, own)).length;
    const [found, told] = await withNews(topic, async () => {
      let window = windows.EMPTY;
      let passed = 0;
      while (window.hasOlder && passed < unread + ABOVE) {
        const first = window.posts[0];
        if (first !== undefined) {
          if (seen !== null && !isAfter(window.posts[ABOVE] ?? first, seen)) break;
          // The reader has posted or gone meanwhile.
          if (get().timelines[topic]?.wantsNewest !== false) return { window, divider: null };
        }
        const read = await page(topic, first?.event.id ?? null);
        window = windows.withOlder(window, read, PAGE);
        passed += ofOthers(read);
      }
      const below = passed - ofOthers(window.posts);
      const line = dividerIn(window.posts, topic, unread - below, own);
      return { window, divider: line === null ? null : { ...line, count: line.count + below } };
    });
    const read = { ...NEW, ...found, isLoaded: true, isFollowing: found.divider === null };
    return told.reduce(applied, read);
  };

  /** A window with the post in its middle; the newest posts if the node does not have it. */
  const around = async (topic: string, id: string): Promise<Window> => {
    try {
      const [[above, below], told] = await withNews(topic, () =>
        Promise.all([page(topic, id, AROUND), ipc.readFrom(topic, id, AROUND)]),
      );
      const window = windows.withNewer(windows.withNewest(above, AROUND), below, AROUND);
      return told.reduce(applied, { ...NEW, window, isLoaded: true }).window;
    } catch {
      // Any other failure comes again, and is shown.
      return newest(topic);
    }
  };
  let wanted: { topic: string; id: string } | null = null;
  /** The topic that was opened ahead, until a screen takes it. Its read may last longer. */
  let aheadTopic: string | null = null;
  let aheadRead = Promise.resolve();

  return {
    timelines: {},
    opened: [],
    showPost: (topic, id) => {
      wanted = { topic, id };
    },
    open: async (topic, unread, own, firstPage = PAGE) => {
      const known = get().timelines[topic];
      const opened = [...get().opened.filter((name) => name !== topic), topic].slice(
        -TIMELINES_MAX,
      );
      const timelines = Object.fromEntries(
        Object.entries(get().timelines).filter(([name]) => opened.includes(name)),
      );
      timelines[topic] = { ...(known ?? NEW), openedWith: [unread, own] };
      set({ opened, timelines });
      if (wanted?.topic !== topic && known?.isLoaded !== true && showKept(topic)) return;
      if (wanted?.topic === topic) {
        const { id } = wanted;
        wanted = null;
        put(topic, { loading: "newest", error: null, isLoaded: false });
        try {
          const window = await around(topic, id);
          put(topic, {
            window,
            isLoaded: true,
            loading: null,
            divider: null,
            isFollowing: false,
            anchor: { id, offset: 0 },
            found: id,
          });
        } catch (thrown) {
          showKept(topic);
          failed(topic, thrown);
        }
        return;
      }
      if (known?.isLoaded === true && unread === 0) {
        put(topic, { divider: null });
        return;
      }
      // Not shown before it is known where it opens; the posts that are held have no line yet.
      put(topic, { loading: "newest", wantsNewest: false, error: null, isLoaded: false });
      try {
        const { window, divider } = await fromUnread(topic, unread, own, firstPage);
        put(topic, {
          window,
          divider,
          isLoaded: true,
          loading: null,
          unseen: 0,
          anchor: anchorAbove(divider, window, known?.anchor ?? null),
          isFollowing: divider === null || of(topic).wantsNewest,
        });
        if (of(topic).isFollowing && !windows.reachesNewest(window)) await get().toNewest(topic);
      } catch (thrown) {
        // Show the loaded posts again, with a gap for those that arrived meanwhile.
        if (known?.isLoaded === true) {
          put(topic, { isLoaded: true, window: windows.withGapBelow(known.window) });
        } else showKept(topic);
        failed(topic, thrown);
      }
    },
    showMissed: async (topic, own, watchedSince) => {
      const seen = seenOf(topic);
      const { window, divider } = of(topic);
      if (seen === null || newestOf(window.posts, Date.now())?.event.pubkey === own) return false;
      const missed = window.posts.filter(
        (post) =>
          canBeUnread(post, own) &&
          isAfter(post, seen) &&
          writtenAt(post) < Math.max(watchedSince, Date.parse(post.received_at) - LATE_MS),
      ).length;
      const marked = divider?.since === seen.at ? divider.count : 0;
      if (missed <= marked) return false;
      // The reader may have read them on another device.
      const unread = unreadAfterMark((await ipc.topics()).find(({ id }) => id === topic));
      if (unread <= marked) return false;
      if (Math.min(missed, unread) - marked <= IN_SIGHT) {
        put(topic, { divider: dividerIn(window.posts, topic, unread, own) });
        return false;
      }
      await get().open(topic, unread, own);
      return of(topic).divider !== null;
    },
    openAhead: (topic, unread, own) => {
      if (get().timelines[topic] !== undefined || wanted?.topic === topic) return false;
      aheadTopic = topic;
      aheadRead = get().open(topic, unread, own, START_PAGE);
      return true;
    },
    askEarly: (topic) => {
      early = { topic, posts: page(topic, null, START_PAGE).catch(() => null) };
    },
    readAhead: () => aheadRead,
    fill: async (topic) => {
      const mayBeOutdated = early?.topic === topic;
      early = null;
      if (mayBeOutdated) await get().reload(topic);
      if (of(topic).window.posts.length < PAGE) await get().older(topic);
    },
    takeAhead: (topic) => {
      const isAhead = aheadTopic === topic && wanted?.topic !== topic;
      aheadTopic = null;
      return isAhead;
    },
    older: async (topic) => {
      const { window, loading } = of(topic);
      const first = window.posts[0];
      if (loading !== null || !window.hasOlder || first === undefined) return;
      put(topic, { loading: "older" });
      try {
        const [read] = await withAllNews(() => page(topic, first.event.id));
        put(topic, { window: windows.withOlder(of(topic).window, read, PAGE), loading: null });
      } catch (thrown) {
        failed(topic, thrown);
      }
    },
    newer: async (topic) => {
      const { window, loading } = of(topic);
      const last = window.posts.at(-1);
      if (loading !== null || windows.reachesNewest(window) || last === undefined) return;
      put(topic, { loading: "newer" });
      try {
        const [read, told] = await withNews(topic, () => ipc.readFrom(topic, last.event.id, PAGE));
        const now = of(topic);
        // The reader may have gone elsewhere in the topic meanwhile.
        const isJoined = now.window.posts.some((post) => post.event.id === last.event.id);
        const window = isJoined ? windows.withNewer(now.window, read, PAGE) : now.window;
        put(topic, {
          window: told.reduce(applied, { ...now, window }).window,
          loading: now.loading === "newer" ? null : now.loading,
        });
      } catch (thrown) {
        failed(topic, thrown);
      }
    },
    toNewest: async (topic) => {
      if (of(topic).loading === "newest") {
        put(topic, { wantsNewest: true });
        return;
      }
      if (windows.reachesNewest(of(topic).window)) {
        put(topic, { isFollowing: true, unseen: 0 });
        return;
      }
      put(topic, { loading: "newest" });
      try {
        const window = await newest(topic);
        put(topic, { window, loading: null, isFollowing: true, unseen: 0 });
      } catch (thrown) {
        failed(topic, thrown);
      }
    },
    reload: async (topic) => {
      const { isFollowing, window } = of(topic);
      try {
        if (isFollowing) {
          const read = await newest(topic);
          put(topic, { window: read, error: null });
          return !windows.joins(window, read.posts);
        }
        put(topic, { window: windows.withGapBelow(window) });
        // Anywhere among those that are held, posts may have come, changed or gone.
        const [read] = await withAllNews(() => readAcross(topic, window.posts));
        const gone = new Set(window.posts.map(idOf));
        for (const post of read) gone.delete(idOf(post));
        const copied = windows.withCopies(of(topic).window, read);
        put(topic, { window: windows.withArrived(copied, read, false).window, error: null });
        get().drop(topic, gone);
      } catch (thrown) {
        failed(topic, thrown);
      }
      return false;
    },
    follow: (topic, isFollowing) => {
      if (of(topic).isFollowing === isFollowing) return;
      put(topic, isFollowing ? { isFollowing, unseen: 0 } : { isFollowing });
    },
    keepAnchor: (topic, anchor) => {
      put(topic, { anchor });
    },
    clearDivider: (topic) => {
      const { divider, found } = of(topic);
      if (divider !== null || found !== null) put(topic, { divider: null, found: null });
    },
    apply: (news) => {
      const { timelines } = get();
      let changed: Record<string, Timeline> | null = null;
      for (const [topic, part] of news) {
        const timeline = timelines[topic];
        if (timeline === undefined) continue;
        const next = applied(timeline, part);
        if (next !== timeline) changed = { ...(changed ?? timelines), [topic]: next };
      }
      if (changed !== null) set({ timelines: changed });
    },
    copies: (topic, posts) => {
      const { window } = of(topic);
      const next = windows.withCopies(window, posts);
      if (next !== window) put(topic, { window: next });
    },
    drop: (topic, gone) => {
      const window = windows.without(of(topic).window, gone);
      if (window === of(topic).window) return;
      put(topic, { window, ...(window.posts.length === 0 ? { isFollowing: true } : {}) });
    },
    forget: (topic) => {
      const { [topic]: _gone, ...timelines } = get().timelines;
      set({ timelines, opened: get().opened.filter((name) => name !== topic) });
    },
  };
});

const idOf = ({ event }: PostView) => event.id;

/** What the node has now from the first of these posts to the last. */
async function readAcross(topic: string, held: readonly PostView[]): Promise<PostView[]> {
  const last = held.at(-1);
  if (last === undefined) return [];
  // Reading must begin at a post that is still there.
  const [first] = (await ipc.readSome(topic, held.slice(0, PAGE).map(idOf))).sort(compared);
  if (first === undefined) return readAcross(topic, held.slice(PAGE));
  const read: PostView[] = [];
  for (let from: PostView | undefined = first; from !== undefined;) {
    const page: PostView[] = (await ipc.readFrom(topic, idOf(from), PAGE)).sort(compared);
    read.push(...page);
    const end = page.at(PAGE - 1);
    from = end !== undefined && compared(end, last) < 0 ? end : undefined;
  }
  return read;
}

onNews(useTimeline.getState().apply);

/** The topics whose timelines wait to be read again. */
const outdated = new Set<string>();
let reloading: Promise<void> | null = null;

/** Reads each timeline once, for however many gaps came meanwhile. */
async function reloadOutdated(): Promise<void> {
  for (const topic of outdated) {
    outdated.delete(topic);
    const { timelines, open, reload } = useTimeline.getState();
    const timeline = timelines[topic];
    if (timeline === undefined) continue;
    if (!timeline.isLoaded && timeline.error !== null) {
      await open(topic, ...timeline.openedWith);
    } else if ((await reload(topic)) && whileIn(topic)()) {
      useToasts
        .getState()
        .show({ kind: "trying", text: (t) => t.manyAtOnce, key: "many", lasts: whileIn(topic) });
    }
  }
}

onGap((topic) => {
  for (const one of useTimeline.getState().opened)
    if (topic === null || topic === one) outdated.add(one);
  return (reloading ??= reloadOutdated().finally(() => (reloading = null)));
});

function applied(timeline: Timeline, news: TopicNews): Timeline {
  let { window, unseen } = timeline;
  if (news.posts.length > 0 && timeline.isLoaded) {
    const arrived = windows.withArrived(window, news.posts, timeline.isFollowing);
    window = arrived.window;
    if (!timeline.isFollowing) unseen += arrived.newBelow;
  }
  if (news.states.size > 0) window = windows.withStates(window, news.states);
  if (news.authors.size > 0) window = windows.withNames(window, news.authors);
  if (window === timeline.window && unseen === timeline.unseen) return timeline;
  return { ...timeline, window, unseen };
}

/** The reader's last place, if they stopped there on their way through the unread posts. */
function anchorAbove(divider: Divider | null, { posts }: Window, anchor: Timeline["anchor"]) {
  const line = posts.findIndex((post) => post.event.id === divider?.before);
  const above = line < 0 ? [] : posts.slice(Math.max(line - ON_SCREEN_MAX, 0), line);
  return above.some((post) => post.event.id === anchor?.id) ? anchor : null;
}

/** Where the first unread post is: after what was last seen here, otherwise counted from below. */
function dividerIn(
  posts: readonly PostView[],
  topic: string,
  unread: number,
  own: string | null,
): Divider | null {
  const others = posts.filter((post) => canBeUnread(post, own));
  const seen = seenOf(topic);
  const fresh = seen === null ? [] : others.filter((post) => isAfter(post, seen));
  // After a look nothing that was read is called new, whatever the node counts.
  const news = (seen === null ? others : fresh).slice(-unread);
  const first = news[0];
  if (first === undefined) return null;
  const above = posts.findLast((post) => compared(post, first) < 0);
  const since = seen?.at ?? writtenAt(above ?? first);
  // Where not all of them were read, the node knows how many there are.
  const isCut = posts.findIndex((post) => post.event.id === first.event.id) === 0;
  return {
    before: first.event.id,
    count: isCut ? Math.max(unread, news.length) : news.length,
    since,
  };
}

function isAfter(post: PostView, seen: { writtenAt: number; id: string }): boolean {
  const at = writtenAt(post);
  return at > seen.writtenAt || (at === seen.writtenAt && post.event.id > seen.id);
}
