// Follows one or two pointers over an element, and reports each step that they make.
import { useRef, type PointerEvent } from "react";
import { stepOf, type Spot, type Step } from "../../domain/gesture";

/** `from` of a step counts from the middle of the element. `onEnd` comes when the last one lifts. */
export function useFingers(
  onStep: (step: Step, fingers: number) => void,
  onEnd?: (isCancelled: boolean) => void,
) {
  const spots = useRef(new Map<number, Spot>());
  const spotOf = ({ clientX, clientY, currentTarget }: PointerEvent): Spot => {
    const { left, top, width, height } = currentTarget.getBoundingClientRect();
    return { x: clientX - left - width / 2, y: clientY - top - height / 2 };
  };
  const lift = ({ pointerId, type }: PointerEvent) => {
    const isLast = spots.current.delete(pointerId) && spots.current.size === 0;
    if (isLast) onEnd?.(type === "pointercancel");
  };
  return {
    onPointerDown: (event: PointerEvent) => {
      if (event.isPrimary) spots.current.clear();
      if (event.button !== 0 || spots.current.size === 2) return;
      // A finger stays with the element that it touched. A mouse has to be held.
      if (event.pointerType !== "touch") event.currentTarget.setPointerCapture(event.pointerId);
      spots.current.set(event.pointerId, spotOf(event));
    },
    onPointerMove: (event: PointerEvent) => {
      if (!spots.current.has(event.pointerId)) return;
      const before = [...spots.current.values()];
      spots.current.set(event.pointerId, spotOf(event));
      onStep(stepOf(before, [...spots.current.values()]), before.length);
    },
    onPointerUp: lift,
    onPointerCancel: lift,
  };
}
