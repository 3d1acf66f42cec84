// The unread posts that arrived behind the read mark. Clears those that stay on screen while somebody reads.
import { replaceEqualDeep } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useRead } from "../../components/useRead";
import * as ipc from "../../ipc";
import type { PostView, TopicView } from "../../ipc/bindings";
import { isAttending } from "../../stores/app/attention";
import { SETTLE_MS, useIsWatching } from "./useMarkRead";

const NONE: readonly PostView[] = [];
/** Up to this many late posts are read again with each new post. More only when their count changes. */
const FEW = 100;

type LatePosts = {
  /** Oldest first. */
  posts: readonly PostView[];
  /** The ids of those that are not on screen. */
  outOfSight: readonly string[];
  reload: () => Promise<void>;
};

/** `onScreen` returns the ids of the posts that can be seen now, and must keep its identity. */
export function useLatePosts(
  topic: TopicView | undefined,
  onScreen: () => ReadonlySet<string>,
): LatePosts {
  const id = topic?.id ?? "";
  const count = topic?.late ?? 0;
  // The count stays the same if one post is cleared while another arrives.
  const after = [count, count <= FEW ? topic?.posts : null];
  const { value, reload } = useRead(count === 0 ? null : ipc.latePosts, [id], { after });
  const posts = count === 0 ? NONE : (value ?? NONE);
  const isWatching = useIsWatching();
  const [outOfSight, setOutOfSight] = useState<readonly string[]>([]);
  useEffect(() => {
    const ids = posts.map((post) => post.event.id);
    let before: ReadonlySet<string> = new Set();
    const look = () => {
      const shown = ids.length === 0 ? before : onScreen();
      const hidden = ids.filter((one) => !shown.has(one));
      setOutOfSight((known) => replaceEqualDeep(known, hidden));
      // A post that only scrolls past is not seen.
      const seen = ids.filter((one) => shown.has(one) && before.has(one));
      before = shown;
      const [oldest] = seen;
      if (oldest === undefined || !isWatching || !isAttending()) return;
      before = new Set();
      // If the node cannot be told now, a later look tells it.
      void ipc.markRead(id, oldest, seen).then(reload, () => undefined);
    };
    look();
    if (ids.length === 0) return;
    const timer = setInterval(look, SETTLE_MS / 2);
    return () => {
      clearInterval(timer);
    };
  }, [id, posts, isWatching, onScreen, reload]);
  return { posts, outOfSight, reload };
}
