// The part of a topic's posts that is kept in memory: a run without gaps, oldest first. Pure. It
// never grows beyond its bound; what is cut off at either end is read again when it is wanted.
import type { AuthorView, PostState, PostView } from "../ipc/bindings";
import { compared } from "./post";
import { newestOf } from "./unread";

/** Posts kept in memory for one topic, at most. */
export const WINDOW_MAX = 2000;
/** Posts read at once. */
export const PAGE = 200;

export type Window = {
  readonly posts: readonly PostView[];
  /** Whether the store holds posts before the first one here. */
  readonly hasOlder: boolean;
  /** Whether the store may hold posts after the last one here. */
  readonly hasNewer: boolean;
};

export const EMPTY: Window = { posts: [], hasOlder: true, hasNewer: false };

export const reachesNewest = (window: Window): boolean => !window.hasNewer;

/** Two runs as one: in order, each post once; of two copies the later one holds. */
function merged(old: readonly PostView[], added: readonly PostView[]): PostView[] {
  const byId = new Map<string, PostView>();
  for (const post of old) byId.set(post.event.id, post);
  for (const post of added) byId.set(post.event.id, post);
  return [...byId.values()].sort(compared);
}

/** The newest page alone. `page` is newest first, as it is read. */
export function withNewest(page: readonly PostView[], limit: number): Window {
  return { posts: merged([], page), hasOlder: page.length >= limit, hasNewer: false };
}

/** The page before the first post was read; cuts off below what is too much. */
export function withOlder(window: Window, page: readonly PostView[], limit: number): Window {
  const posts = merged(window.posts, page);
  return cutBelow({ ...window, posts, hasOlder: page.length >= limit });
}

/** The page from the last post on was read; cuts off above what is too much. */
export function withNewer(window: Window, page: readonly PostView[], limit: number): Window {
  const posts = merged(window.posts, page);
  return cutAbove({ ...window, posts, hasNewer: page.length >= limit });
}

/** Whether the newest posts that were read join the window, so that no gap would be left. */
export function joins(window: Window, page: readonly PostView[]): boolean {
  const last = window.posts.at(-1);
  return last === undefined || page.some((post) => compared(post, last) <= 0);
}

/** The window no longer reaches the newest post: something between was not told. */
export function withGapBelow(window: Window): Window {
  return { ...window, hasNewer: true };
}

export type Arrived = { window: Window; newBelow: number };

/**
 * Posts came in. While the reader follows the newest, the oldest give way; while he reads further
 * up, nothing moves: what does not fit is left below. `newBelow` counts those after the last post
 * that is not dated ahead.
 */
export function withArrived(
  window: Window,
  arrived: readonly PostView[],
  isFollowing: boolean,
  now = Date.now(),
): Arrived {
  const first = window.posts[0];
  const last = window.posts.at(-1);
  const newest = newestOf(window.posts, now);
  const known = new Set(window.posts.map((post) => post.event.id));
  const fresh: PostView[] = [];
  let newBelow = 0;
  for (const post of arrived) {
    if (known.has(post.event.id)) continue;
    const isOlder = first !== undefined && compared(post, first) < 0;
    if (isOlder && window.hasOlder) continue;
    const isNewer = last === undefined || compared(post, last) > 0;
    if (newest === undefined || compared(post, newest) > 0) newBelow += 1;
    if (isNewer && !reachesNewest(window)) continue;
    known.add(post.event.id);
    fresh.push(post);
  }
  if (fresh.length === 0) return { window, newBelow };
  const posts = merged(window.posts, fresh);
  const next = { ...window, posts };
  return { window: isFollowing ? cutAbove(next) : cutBelow(next), newBelow };
}

function cutAbove(window: Window): Window {
  const excess = window.posts.length - WINDOW_MAX;
  return excess <= 0 ? window : { ...window, posts: window.posts.slice(excess), hasOlder: true };
}

function cutBelow(window: Window): Window {
  if (window.posts.length <= WINDOW_MAX) return window;
  return { ...window, posts: window.posts.slice(0, WINDOW_MAX), hasNewer: true };
}

/** A window, or the posts of a thread. What is told of some of them leaves the others as they are. */
type Holder = { readonly posts: readonly PostView[] };

/** Newer copies of posts that are held; others are left out. */
export function withCopies<H extends Holder>(held: H, copies: readonly PostView[]): H {
  const byId = new Map(copies.map((post) => [post.event.id, post]));
  if (!held.posts.some((post) => byId.has(post.event.id))) return held;
  return { ...held, posts: held.posts.map((post) => byId.get(post.event.id) ?? post) };
}

/** Removes posts that the node no longer has. */
export function without<H extends Holder>(held: H, gone: ReadonlySet<string>): H {
  const posts = held.posts.filter((post) => !gone.has(post.event.id));
  return posts.length === held.posts.length ? held : { ...held, posts };
}

/** Newer states of own posts that are held. */
export function withStates<H extends Holder>(held: H, states: ReadonlyMap<string, PostState>): H {
  if (!held.posts.some((post) => states.has(post.event.id))) return held;
  const posts = held.posts.map((post) => {
    const state = states.get(post.event.id);
    return state === undefined ? post : { ...post, state };
  });
  return { ...held, posts };
}

/** An author is called something else now. */
export function withNames<H extends Holder>(held: H, names: ReadonlyMap<string, AuthorView>): H {
  if (!held.posts.some((post) => names.has(post.event.pubkey))) return held;
  const posts = held.posts.map((post) => {
    const author = names.get(post.event.pubkey);
    return author === undefined ? post : { ...post, author };
  });
  return { ...held, posts };
}
