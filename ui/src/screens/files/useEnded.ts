// The large view holds posts of its own, which no store takes away at their end.
import { useCallback, useState } from "react";
import { usePoll } from "../../components/usePoll";
import { hasEnd, hasEnded } from "../../domain/timer";
import type { PostView } from "../../ipc/bindings";

/** Returns a test for whether one of these posts has ended. It changes each second while any has an end. */
export function useEnded(posts: readonly PostView[]): (post: PostView) => boolean {
  const [now, setNow] = useState(Date.now);
  const tick = useCallback(() => setNow(Date.now()), []);
  usePoll(posts.some(hasEnd), 1000, tick);
  return useCallback((post) => hasEnded(post, now), [now]);
}
