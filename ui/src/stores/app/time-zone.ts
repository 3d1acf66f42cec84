// The system's time zone, which changes when the user travels. No event tells of that.
import { create } from "zustand";

const CHECK_MS = 60_000;

const offsetNow = () => new Date().getTimezoneOffset();

/** A component that reads this is drawn again when the time zone changes. */
export const useTimeZone = create(() => ({ offset: offsetNow() }));

/** Checks every minute and when the user comes back, until the returned function is called. */
export function watchTimeZone(): () => void {
  const check = () => {
    const offset = offsetNow();
    if (offset !== useTimeZone.getState().offset) useTimeZone.setState({ offset });
  };
  const timer = setInterval(check, CHECK_MS);
  window.addEventListener("focus", check);
  return () => {
    clearInterval(timer);
    window.removeEventListener("focus", check);
  };
}
