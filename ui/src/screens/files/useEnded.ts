// The large view holds posts of its own, which no store takes away when they expire or are deleted.
import { useCallback, useEffect, useState } from "react";
import { usePoll } from "../../components/usePoll";
import { hasEnd, hasEnded } from "../../domain/timer";
import type { PostView } from "../../ipc/bindings";
import { useDeleted } from "../../stores/posts/deleted";
import { watchPosts } from "../../stores/posts/stale";

/** Returns a test for whether one of these posts has expired or was deleted. It changes each second while any has an end. */
export function useEnded(topic: string, posts: readonly PostView[]): (post: PostView) => boolean {
  const [now, setNow] = useState(Date.now);
  const tick = useCallback(() => setNow(Date.now()), []);
  usePoll(posts.some(hasEnd), 1000, tick);
  useEffect(() => watchPosts(topic, posts), [topic, posts]);
  const deleted = useDeleted((store) => store.ids);
  return useCallback((post) => hasEnded(post, now) || deleted.has(post.event.id), [now, deleted]);
}
