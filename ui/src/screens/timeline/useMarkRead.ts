// Marks a topic as read once its newest post is on screen and the window has the focus. If the
// reader missed posts above it, the timeline goes to the first of them instead.
import { useEffect, useRef, useState } from "react";
import { writtenAt } from "../../domain/post";
import * as ipc from "../../ipc";
import type { PostView } from "../../ipc/bindings";
import { rememberSeen, seenOf } from "../../stores/seen";
import { useTimeline } from "../../stores/timeline";
import { useTopics } from "../../stores/topics";

const SETTLE_MS = 500;

export function useHasFocus(): boolean {
  const [hasFocus, setFocus] = useState(() => document.hasFocus());
  useEffect(() => {
    const update = () => {
      setFocus(document.hasFocus());
    };
    window.addEventListener("focus", update);
    window.addEventListener("blur", update);
    return () => {
      window.removeEventListener("focus", update);
      window.removeEventListener("blur", update);
    };
  }, []);
  return hasFocus;
}

export function useMarkRead(
  topic: string,
  own: string,
  newest: PostView | undefined,
  isSeen: boolean,
): void {
  const hasFocus = useHasFocus();
  const watchedSince = useRef(0);
  useEffect(() => {
    watchedSince.current = Date.now();
  }, [topic, hasFocus]);
  useEffect(() => {
    if (!isSeen || !hasFocus || newest === undefined) return;
    const settle = async () => {
      if (await useTimeline.getState().showMissed(topic, own, watchedSince.current)) return;
      const { id } = newest.event;
      if (seenOf(topic)?.id !== id) {
        rememberSeen(topic, { writtenAt: writtenAt(newest), id, at: Date.now() });
      }
      useTopics.getState().read(topic);
      await ipc.markRead(topic, id);
    };
    // If the node cannot be told now, the next post tells it.
    const timer = setTimeout(() => void settle().catch(() => undefined), SETTLE_MS);
    return () => {
      clearTimeout(timer);
    };
  }, [topic, own, newest, isSeen, hasFocus]);
}
