// Counts down to the end of a code.
import { useEffect, useState } from "react";

const MINUTE_MS = 60_000;
/** How often the minutes are counted anew. */
const COUNT_MS = 5_000;

/** Whole minutes, so that it does not count down by the second. */
export function useMinutesUntil(end: number): number {
  const left = () => Math.max(1, Math.ceil((end - Date.now()) / MINUTE_MS));
  const [minutes, setMinutes] = useState(left);
  useEffect(() => {
    const timer = setInterval(() => {
      setMinutes(left);
    }, COUNT_MS);
    return () => {
      clearInterval(timer);
    };
  });
  return minutes;
}
