// The present day, for times that read differently after midnight.
import { useSyncExternalStore } from "react";

/** A timer for midnight itself would be late after the computer has slept. */
const CHECK_MS = 60_000;

function subscribe(onChange: () => void): () => void {
  const timer = setInterval(onChange, CHECK_MS);
  return () => {
    clearInterval(timer);
  };
}

/** Today's local noon, in milliseconds. */
export function useToday(): number {
  return useSyncExternalStore(subscribe, () => new Date().setHours(12, 0, 0, 0));
}
