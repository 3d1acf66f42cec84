// A swipe to the right over a post.
import { useRef, useState, type PointerEvent } from "react";
import { directionOf, isAtEdge, SWIPE_PX, type Spot } from "../../domain/gesture";
import { isTyping } from "../focus";

/** Returns how far the post follows the finger, and the handlers for its element. */
export function useSwipe(onSwipe: (() => void) | null) {
  const start = useRef<(Spot & { isSwipe: boolean }) | null>(null);
  const [offset, setOffset] = useState(0);
  const end = () => {
    start.current = null;
    setOffset(0);
  };
  const handlers = {
    onPointerDown: (event: PointerEvent) => {
      const { clientX: x, clientY: y, target, currentTarget } = event;
      end();
      // React also tells the post of presses in its sheet, which stands elsewhere in the page.
      if (event.pointerType === "mouse" || !currentTarget.contains(target as Node)) return;
      if (!event.isPrimary || isTyping(target) || isAtEdge(x, window.innerWidth)) return;
      if (onSwipe !== null) start.current = { x, y, isSwipe: false };
    },
    onPointerMove: ({ clientX, clientY }: PointerEvent) => {
      const from = start.current;
      if (from === null) return;
      const by = { x: clientX - from.x, y: clientY - from.y };
      const direction = from.isSwipe ? "right" : directionOf(by);
      if (direction === "right") {
        from.isSwipe = true;
        setOffset(Math.min(Math.max(by.x, 0), SWIPE_PX));
      } else if (direction !== null) end();
    },
    onPointerUp: ({ clientX }: PointerEvent) => {
      if (start.current?.isSwipe === true && clientX - start.current.x >= SWIPE_PX) onSwipe?.();
      end();
    },
    onPointerCancel: end,
  };
  return { offset, handlers, cancel: end };
}
