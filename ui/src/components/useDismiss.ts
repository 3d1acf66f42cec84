// Closes what floats at a button when somebody presses beside it.
import { useEffect, useRef, type RefObject } from "react";

export function useDismiss(box: RefObject<HTMLElement | null>, onClose: () => void): void {
  const close = useRef(onClose);
  close.current = onClose;
  useEffect(() => {
    const onPointer = (event: PointerEvent) => {
      // The button that opened it stands beside it, and closes it by itself.
      const frame = box.current?.parentElement;
      if (event.target instanceof Node && frame?.contains(event.target) !== true) close.current();
    };
    window.addEventListener("pointerdown", onPointer, true);
    return () => {
      window.removeEventListener("pointerdown", onPointer, true);
    };
  }, [box]);
}
