// Asks again and again for something of which no event tells.
import { useEffect } from "react";

/** Calls `ask` every `everyMs` while `isOn` and the window can be seen. `ask` must keep its identity. */
export function usePoll(isOn: boolean, everyMs: number, ask: () => unknown): void {
  useEffect(() => {
    if (!isOn) return;
    let isAsking = false;
    const timer = setInterval(() => {
      // On a slow link, each question would outdate the one before, and no answer would be shown.
      if (isAsking || document.visibilityState !== "visible") return;
      isAsking = true;
      void Promise.resolve(ask()).finally(() => (isAsking = false));
    }, everyMs);
    return () => {
      clearInterval(timer);
    };
  }, [isOn, everyMs, ask]);
}
