// Whether somebody is at this screen: it shows, and has had input within a minute. Reading and the dot
// that others see depend on it.
import { create } from "zustand";
import * as ipc from "../../ipc";

const IDLE_MS = 60_000;
/** Between two reports to the node, which believes each for a minute. */
const REPORT_MS = 15_000;
/** Coming to the front counts as input. A scroll does not: new posts cause that too. */
const INPUTS = ["pointerdown", "keydown", "input", "wheel", "touchmove", "focus"] as const;

/**
 * Without capture, only the window's own focus arrives. An `input` must reach its field first: a render before
 * that would put the old text back, and dictated words come without a key.
 */
const isCaptured = (type: string) => type !== "focus" && type !== "input";

export const useAttention = create<{ isAttending: boolean }>(() => ({ isAttending: false }));

let inputAt = 0;

/** Looks at the clock, because timers stand still while a machine sleeps. */
export const isAttending = (): boolean => !document.hidden && Date.now() - inputAt < IDLE_MS;

/** Follows the input and tells the node, until the returned function is called. */
export function watchAttention(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const report = () => {
    clearTimeout(timer);
    const [was, is] = [useAttention.getState().isAttending, isAttending()];
    useAttention.setState({ isAttending: is });
    // A failure loses only the hint.
    if (was || is) void ipc.active(is).catch(() => null);
    if (is) timer = setTimeout(report, Math.min(REPORT_MS, inputAt + IDLE_MS - Date.now()));
  };
  const onInput = () => {
    // After a sleep, the absence is told first.
    if (!isAttending()) report();
    inputAt = Date.now();
    if (!useAttention.getState().isAttending) report();
  };
  let pointer = "";
  const onMove = ({ screenX, screenY }: PointerEvent) => {
    // WebKit reports a move when the page scrolls below a resting pointer.
    const before = pointer;
    pointer = `${String(screenX)} ${String(screenY)}`;
    if (pointer !== before) onInput();
  };
  const onVisibility = () => {
    if (document.hidden) report();
    else onInput();
  };
  for (const type of INPUTS) {
    addEventListener(type, onInput, { capture: isCaptured(type), passive: true });
  }
  addEventListener("pointermove", onMove, { passive: true });
  document.addEventListener("visibilitychange", onVisibility);
  onInput();
  return () => {
    for (const type of INPUTS) removeEventListener(type, onInput, { capture: isCaptured(type) });
    removeEventListener("pointermove", onMove);
    document.removeEventListener("visibilitychange", onVisibility);
    clearTimeout(timer);
    useAttention.setState({ isAttending: false });
  };
}
