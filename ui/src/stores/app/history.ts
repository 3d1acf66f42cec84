// Gives each page, and each dialog or sheet over it, an entry in the browser's history, so that Back
// closes one thing. The view leads; the history follows it.
import { flushSync } from "react-dom";
import { addressOf, extended, LIST, parseAddress, type Page } from "../../domain/route";
import { isPhone } from "./device";
import { showPostById } from "../posts/navigation";
import { useThread } from "../posts/thread";
import { useView, WIDE } from "./view";

/** The state of a history entry. It outlasts a reload. */
type Entry = { depth: number; trail: readonly Page[] };

let isFollowing = false;
let trail: readonly Page[] = [LIST];
/** How to close each dialog and sheet, the topmost last. */
const layers: (() => void)[] = [];
/** The depth of the entry that the browser is at. */
let depth = 0;
/** `history.go` was called, and the browser has not arrived yet. */
let isTraversing = false;
let isScheduled = false;

const isEntry = (state: unknown): state is Entry =>
  typeof state === "object" && state !== null && "depth" in state && "trail" in state;

function pageOnScreen(): Page {
  const { screen, topic, tab, isThreadOpen, isPanelOpen, isInboxOpen } = useView.getState();
  const { topic: threadTopic, root } = useThread.getState();
  const hasThread = isThreadOpen && threadTopic !== null && root !== null;
  return {
    screen,
    topic,
    tab,
    thread: hasThread ? { topic: threadTopic, root } : null,
    isPanelOver: isPanelOpen && window.innerWidth < WIDE,
    isInboxOpen,
  };
}

export function showPage({ thread, isPanelOver, ...page }: Page): void {
  const { isPanelOpen, turn } = useView.getState();
  if (thread === null) useThread.getState().close();
  else void useThread.getState().open(thread.topic, thread.root);
  useView.setState({
    ...page,
    isThreadOpen: thread !== null,
    isPanelOpen: window.innerWidth < WIDE ? isPanelOver : isPanelOpen,
    isListOpen: false,
    overlay: null,
    turn: turn + 1,
  });
}

/** Goes to the page before this one, and never out of the app. */
export function goBack(): void {
  trail = trail.length > 1 ? trail.slice(0, -1) : [LIST];
  showPage(trail.at(-1) ?? LIST);
}

/** Lets Back call `close`, until the returned function is called. */
export function addLayer(close: () => void): () => void {
  layers.push(close);
  schedule();
  return () => {
    layers.splice(layers.indexOf(close), 1);
    schedule();
  };
}

/** One act may change the view in several steps, which make one entry. */
function schedule(): void {
  if (!isFollowing || isScheduled) return;
  isScheduled = true;
  queueMicrotask(() => {
    isScheduled = false;
    writeHistory();
  });
}

function writeHistory(): void {
  trail = extended(trail, pageOnScreen(), isPhone());
  if (isTraversing) return;
  const wanted = trail.length - 1 + layers.length;
  if (depth > wanted) {
    isTraversing = true;
    history.go(wanted - depth);
    return;
  }
  const entryAt = (at: number): [Entry, string, string] => {
    const pages = trail.slice(0, at + 1);
    return [{ depth: at, trail: pages }, "", addressOf(pages.at(-1) ?? LIST)];
  };
  const [entry, , address] = entryAt(depth);
  // Safari limits how often a page may write its history.
  if (location.hash !== address || JSON.stringify(history.state) !== JSON.stringify(entry)) {
    history.replaceState(entry, "", address);
  }
  while (depth < wanted) {
    depth += 1;
    history.pushState(...entryAt(depth));
  }
}

function onPopState({ state }: PopStateEvent): void {
  // An entry without a state is a new address: see `onHashChange`.
  if (!isEntry(state)) return;
  const steps = depth - state.depth;
  depth = state.depth;
  if (isTraversing) isTraversing = false;
  else if (steps > 0 && steps <= layers.length) {
    // A dialog may stay open to ask about its text. It then gets its entry again.
    for (const close of layers.slice(-steps).reverse()) flushSync(close);
  } else if (steps !== 0) {
    trail = state.trail;
    flushSync(() => {
      showPage(trail.at(-1) ?? LIST);
    });
  }
  schedule();
}

function openAddress(): void {
  const target = parseAddress(location.hash);
  if (target === null) return;
  const { page, post } = target;
  if (page.topic !== null && post !== null) showPostById(page.topic, post);
  // A wide screen keeps its topic beside the inbox, and behind the other screens.
  else showPage({ ...page, topic: page.topic ?? (isPhone() ? null : useView.getState().topic) });
}

function onHashChange(): void {
  if (isEntry(history.state)) return;
  depth += 1;
  openAddress();
  schedule();
}

/** Shows the page of the address, and keeps the history until the returned function is called. */
export function followHistory(): () => void {
  const state: unknown = history.state;
  ({ depth, trail } = isEntry(state) ? state : { depth: 0, trail: [LIST] });
  if (isEntry(state)) showPage(trail.at(-1) ?? LIST);
  else openAddress();
  isFollowing = true;
  isTraversing = false;
  schedule();
  const stops = [useView.subscribe(schedule), useThread.subscribe(schedule)];
  window.addEventListener("popstate", onPopState);
  window.addEventListener("hashchange", onHashChange);
  return () => {
    isFollowing = false;
    for (const stop of stops) stop();
    window.removeEventListener("popstate", onPopState);
    window.removeEventListener("hashchange", onHashChange);
  };
}
