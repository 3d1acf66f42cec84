// Keeps the row in which sound or a video was started last in the document, wherever the feed scrolls to:
// a player stops when its element leaves.
import { useCallback, useEffect, useState, type RefObject } from "react";
import { defaultRangeExtractor, type Range } from "@tanstack/react-virtual";

/** Returns the virtualizer's choice of rows. */
export function usePlayedRow(
  scroller: RefObject<HTMLElement | null>,
  indexOf: (id: string) => number,
): (range: Range) => number[] {
  const [id, setId] = useState<string>();
  useEffect(() => {
    const element = scroller.current;
    const onPlay = ({ target }: Event) =>
      setId((target as Element).closest<HTMLElement>("article[data-id]")?.dataset["id"]);
    // The event does not bubble.
    element?.addEventListener("play", onPlay, true);
    return () => element?.removeEventListener("play", onPlay, true);
  }, [scroller]);
  const played = id === undefined ? -1 : indexOf(id);
  return useCallback(
    (range) => {
      const near = defaultRangeExtractor(range);
      return played < 0 || near.includes(played) ? near : [...near, played].sort((a, b) => a - b);
    },
    [played],
  );
}
