// Marks a topic as read as far as its posts were on screen, while the window has the focus and somebody
// is at it. If the reader missed posts above the newest, the timeline goes to the first of them instead.
import { useCallback, useEffect, useRef } from "react";
import { useHasFocus } from "../../components/useHasFocus";
import { writtenAt } from "../../domain/post";
import * as ipc from "../../ipc";
import type { PostView } from "../../ipc/bindings";
import { isAttending, useAttention } from "../../stores/app/attention";
import { rememberSeen, seenOf } from "../../stores/posts/seen";
import { useTimeline } from "../../stores/posts/timeline";
import { useTopics } from "../../stores/topics/topics";

export const SETTLE_MS = 500;

/** Whether the window has the focus and somebody is at it. */
export function useIsWatching(): boolean {
  const hasFocus = useHasFocus();
  return useAttention((store) => store.isAttending) && hasFocus;
}

type Reading = {
  topic: string;
  own: string;
  /** The newest post, if it is on screen. */
  newest: PostView | undefined;
  /** The ids of the others' edits in the timeline, in one string. An edit on screen is read anew. */
  edits: string;
  /** Whether something else hides the posts. */
  isCovered: boolean;
  /** Whether posts that are dated ahead stand below the newest, and may push it off the screen. */
  endsAhead: boolean;
  /** Returns the ids of the posts that can be seen now, and must keep its identity. */
  onScreen: () => ReadonlySet<string>;
};

/** Returns the function to call with the lowest post on screen. */
export function useMarkRead({
  topic,
  own,
  newest,
  edits,
  isCovered,
  endsAhead,
  onScreen,
}: Reading): (post: PostView) => void {
  const isWatching = useIsWatching();
  const isReading = isWatching && !isCovered;
  const watchedSince = useRef(0);
  useEffect(() => {
    watchedSince.current = Date.now();
  }, [topic, isWatching]);
  useEffect(() => {
    if (!isReading || newest === undefined) return;
    const settle = async () => {
      const shown = onScreen();
      if (!isAttending() || (endsAhead && !shown.has(newest.event.id))) return;
      if (await useTimeline.getState().showMissed(topic, own, watchedSince.current)) return;
      const { id } = newest.event;
      if (seenOf(topic)?.id !== id) {
        rememberSeen(topic, { writtenAt: writtenAt(newest), id, at: Date.now() });
      }
      useTopics.getState().read(topic);
      await ipc.markRead(topic, id, [...shown]);
    };
    // If the node cannot be told now, the next post tells it.
    const timer = setTimeout(() => void settle().catch(() => undefined), SETTLE_MS);
    return () => {
      clearTimeout(timer);
    };
  }, [topic, own, newest, edits, isReading, endsAhead, onScreen]);
  return useMarkPart(topic, isReading && newest === undefined);
}

/** Marks the posts that the reader passes on the way down from the line above the unread ones. */
function useMarkPart(topic: string, isReading: boolean): (post: PostView) => void {
  const lowest = useRef<{ post: PostView; since: number } | null>(null);
  const schedule = useRef<() => void>(() => undefined);
  useEffect(() => {
    if (!isReading) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const mark = () => {
      if (lowest.current === null || !isAttending()) return;
      const { post, since } = lowest.current;
      if (writtenAt(post) <= (seenOf(topic)?.writtenAt ?? 0)) return;
      // The time stays that of the line, by which `showMissed` knows that it covers the rest.
      rememberSeen(topic, { writtenAt: writtenAt(post), id: post.event.id, at: since });
      void ipc.markRead(topic, post.event.id).catch(() => null);
    };
    schedule.current = () => {
      clearTimeout(timer);
      timer = setTimeout(mark, SETTLE_MS);
    };
    schedule.current();
    return () => {
      schedule.current = () => undefined;
      clearTimeout(timer);
      mark();
    };
  }, [topic, isReading]);
  return useCallback(
    (post) => {
      const divider = useTimeline.getState().timelines[topic]?.divider ?? null;
      lowest.current = divider === null ? null : { post, since: divider.since };
      schedule.current();
    },
    [topic],
  );
}
