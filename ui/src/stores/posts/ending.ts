// Takes posts off every screen when they expire or are deleted. An expiry goes by the page's own clock, because
// the node, which announces it too, may be out of reach.
import { paced } from "../../domain/pace";
import { remainingPosts, remainingTopic, withoutTraces, type IsGone } from "../../domain/timer";
import type { PostView } from "../../ipc/bindings";
import { useView } from "../app/view";
import { useGallery } from "../files/gallery";
import { useTopics } from "../topics/topics";
import { destinationOf, useDrafts } from "../writing/drafts";
import { useBookmarks } from "./bookmarks";
import { dropPosts, showCopies } from "./copies";
import { useDeleted } from "./deleted";
import { useHome } from "./home";
import { useInbox } from "./inbox";
import { usePins } from "./pins";
import { useSearch } from "./search";
import { heldIn } from "./stale";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";

const SWEEP_MS = 1000;
/** The longest wait for an end. A timeout stands still while the machine sleeps. */
const WAIT_MS_MAX = 2000;

/** Drops ended posts until the returned function is called. */
export function watchEnds(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const sweepSoon = paced(SWEEP_MS, () => {
    // Not at once: a store may be in the middle of an update.
    clearTimeout(timer);
    timer = setTimeout(sweep);
  });
  const sweep = () => {
    const now = Date.now();
    let next = Infinity;
    dropGone((post) => {
      if (post?.expires_at === undefined) return false;
      const end = Date.parse(post.expires_at);
      if (end > now) next = Math.min(next, end);
      return end <= now;
    });
    clearTimeout(timer);
    if (next < Infinity) timer = setTimeout(sweep, Math.min(next - now, WAIT_MS_MAX));
  };
  const stores = [
    useTimeline,
    useThread,
    useHome,
    useTopics,
    usePins,
    useGallery,
    useSearch,
    useInbox,
    useBookmarks,
    useDeleted,
  ];
  const stops = stores.map((store) => store.subscribe(() => sweepSoon()));
  return () => {
    for (const stop of stops) stop();
    sweepSoon.cancel();
    clearTimeout(timer);
  };
}

/** Calls `set` only if a list has changed, so that nothing renders in vain. */
function update<T>(
  list: readonly T[],
  change: (list: readonly T[]) => T[],
  set: (list: T[]) => void,
) {
  const rest = change(list);
  if (list.some((item, at) => item !== rest[at])) set(rest);
}

function dropGone(isExpired: IsGone): void {
  const { topics } = useTopics.getState();
  // These lists are read again after a deletion, and may keep a placeholder for the post.
  // A topic that was left can be open too.
  for (const topic of new Set([...topics.map(({ id }) => id), ...useTimeline.getState().opened])) {
    const held = heldIn(topic);
    const outdated = held.filter((post) => withoutTraces(post, isExpired) !== post);
    if (outdated.length > 0) showCopies(topic, remainingPosts(outdated, isExpired));
    const gone = new Set(held.filter(isExpired).map(({ event }) => event.id));
    if (gone.size > 0) dropPosts(topic, gone);
  }
  const ofItems = <T extends { post: PostView | null }>(items: readonly T[]) =>
    items
      .filter(({ post }) => !isExpired(post))
      .map((item) => {
        const post = item.post && withoutTraces(item.post, isExpired);
        return post === item.post ? item : { ...item, post };
      });
  update(
    topics,
    (all) => all.map((topic) => remainingTopic(topic, isExpired)),
    useTopics.getState().set,
  );
  update(useInbox.getState().items, ofItems, (items) => useInbox.setState({ items }));
  update(useBookmarks.getState().items, ofItems, (items) => useBookmarks.setState({ items }));

  // Everywhere else a deleted post goes like an expired one.
  const deleted = useDeleted.getState().ids;
  const isGone = (post: PostView) => isExpired(post) || deleted.has(post.event.id);
  const ofPosts = <T extends PostView>(posts: readonly T[]) =>
    posts.filter((post) => !isGone(post)).map((post) => withoutTraces(post, isExpired));
  update(usePins.getState().posts, ofPosts, (posts) => usePins.setState({ posts }));
  update(useGallery.getState().posts, ofPosts, (posts) => useGallery.setState({ posts }));
  update(useSearch.getState().found, ofPosts, useSearch.getState().keepOnly);
  const { targets, setTarget } = useDrafts.getState();
  for (const [key, post] of Object.entries(targets))
    if (isGone(post)) setTarget(destinationOf(key), null);
  const { overlay, setOverlay } = useView.getState();
  if (overlay !== null && "post" in overlay && isGone(overlay.post)) setOverlay(null);
}
