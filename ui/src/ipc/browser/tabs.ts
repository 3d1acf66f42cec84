// Chooses the one tab that keeps its event stream while it is hidden: the *leading* tab. A browser has only six
// connections to a host, so the other hidden tabs do without. The tab that was used last leads.
import { createStore } from "zustand";
import { NODE_PREFIX } from "./node";

const NAME = `kukuri.${NODE_PREFIX}leading-tab`;

export const isLeading = createStore<boolean>(() => false);

/** Withdraws this tab's last request for the lead. */
let resign = (): void => undefined;

/** Takes the lead from another tab if `steal` is true, and otherwise waits until that tab is closed or frozen. */
function leadByLock(steal: boolean): void {
  resign();
  const own = new AbortController();
  resign = () => own.abort();
  const hold = () =>
    new Promise((release) => {
      if (own.signal.aborted) return release(null);
      own.signal.addEventListener("abort", release);
      isLeading.setState(true);
    });
  const options = steal ? { steal } : { signal: own.signal };
  navigator.locks.request(NAME, options, hold).catch(({ name }: Error) => {
    if (own.signal.aborted) return;
    // A browser that blocks the site's storage refuses locks. It keeps no session either, so this tab is alone.
    const wasStolen = name === "AbortError";
    isLeading.setState(!wasStolen);
    if (wasStolen) leadByLock(false);
  });
}

/** A page that came by plain HTTP has no locks. When its leading tab closes, none leads until another is used. */
function leadByMessage(): void {
  resign();
  const channel = new BroadcastChannel(NAME);
  resign = () => channel.close();
  channel.onmessage = () => isLeading.setState(false);
  channel.postMessage(null);
  isLeading.setState(true);
}

export function competeForLead(): void {
  const lead = "locks" in navigator ? leadByLock : leadByMessage;
  const ask = () => lead(!document.hidden);
  const onUse = () => {
    if (!document.hidden && !isLeading.getState()) ask();
  };
  window.addEventListener("focus", onUse);
  document.addEventListener("visibilitychange", onUse);
  document.addEventListener("freeze", () => {
    resign();
    isLeading.setState(false);
  });
  document.addEventListener("resume", ask);
  ask();
}
