// Turns a long press on an element with `data-long-press` into a `contextmenu` event. Safari sends
// none, and other browsers send theirs after a time of their own.
import { distance, SLOP_PX, type Spot } from "../domain/gesture";
import { isTyping } from "./focus";

const PRESS_MS = 400;

export function watchLongPress(): void {
  let press: (Spot & { timer: number; hasFired: boolean }) | null = null;
  const cancel = () => {
    window.clearTimeout(press?.timer);
  };
  const onDown = ({ pointerType, isPrimary, target, clientX, clientY }: PointerEvent) => {
    cancel();
    press = null;
    if (pointerType === "mouse" || !isPrimary || !(target instanceof Element)) return;
    if (isTyping(target) || target.closest("[data-long-press]") === null) return;
    const timer = window.setTimeout(() => {
      const init = { bubbles: true, cancelable: true, clientX, clientY };
      target.dispatchEvent(new MouseEvent("contextmenu", init));
    }, PRESS_MS);
    press = { x: clientX, y: clientY, timer, hasFired: false };
  };
  const onMove = ({ clientX: x, clientY: y }: PointerEvent) => {
    if (press !== null && distance(press, { x, y }) >= SLOP_PX) cancel();
  };
  // The first of the two events opens the menu: the browser's or ours.
  const onMenu = (event: MouseEvent) => {
    if (press === null) return;
    cancel();
    if (press.hasFired) {
      event.preventDefault();
      event.stopPropagation();
    }
    press.hasFired = true;
  };
  // Lifting the finger must not click what lies under it.
  const onTouchEnd = (event: TouchEvent) => {
    if (press?.hasFired === true && event.cancelable) event.preventDefault();
    press = null;
  };
  window.addEventListener("pointerdown", onDown, true);
  window.addEventListener("pointermove", onMove, true);
  window.addEventListener("pointerup", cancel, true);
  window.addEventListener("pointercancel", cancel, true);
  window.addEventListener("contextmenu", onMenu, true);
  window.addEventListener("touchend", onTouchEnd, { capture: true, passive: false });
}
