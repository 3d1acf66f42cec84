// Asks again and again for something of which no event tells.
import { useEffect } from "react";

/** Calls `ask` every `everyMs` while `isOn` and the window can be seen. `ask` must keep its identity. */
export function usePoll(isOn: boolean, everyMs: number, ask: () => unknown): void {
  useEffect(() => {
    if (!isOn) return;
    const timer = setInterval(() => {
      if (document.visibilityState === "visible") ask();
    }, everyMs);
    return () => {
      clearInterval(timer);
    };
  }, [isOn, everyMs, ask]);
}
