// Whether the node answers, as requests and the event stream find it. A slow answer is no loss: the node is lost
// when a repeated try has failed too, or when nothing at all has arrived for a long time.
import { createStore } from "zustand";

type Reach = {
  /** Since when the node has not answered; null while it does. */
  lostAt: number | null;
  /** When it last answered before it was lost; null if it never did in this page. */
  heardAt: number | null;
};

export const reach = createStore<Reach>(() => ({ lostAt: null, heardAt: null }));

/** Whether a node that never had this session answers at the page's address. */
export const otherNode = createStore<boolean>(() => false);

let heardAt: number | null = null;
let arrivedAt = -Infinity;

export const isLost = (): boolean => reach.getState().lostAt !== null;

export const lastHeardAt = (): number | null => heardAt;

/** Records a sign of life that is no whole answer: the head of one, or a picture. */
export function recordArrival(): void {
  arrivedAt = performance.now();
}

/** Whether anything has come from the node within this time. */
export const hasArrivedWithin = (ms: number): boolean => performance.now() - arrivedAt < ms;

export function recordAnswer(): void {
  recordArrival();
  heardAt = Date.now();
  otherNode.setState(false);
  if (isLost()) reach.setState({ lostAt: null });
}

/** A hidden page concludes nothing: phones cut its connections. */
export function recordSilence(since = Date.now()): void {
  if (!isLost() && !document.hidden) reach.setState({ lostAt: since, heardAt });
}
