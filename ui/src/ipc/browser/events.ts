// The node's event stream. It connects again with back-off, and goes on after the last message. A visible
// page confirms what it gets, so that the node sends no notification. Of the hidden tabs, the leading one
// keeps its stream, and hears there when a notification is due.
import type { NewsBatch } from "../bindings";
import { confirmEvents, sessionResultOf } from "./http";
import { isTunnel } from "./node";
import { hasArrivedWithin, recordAnswer, recordSilence, reach } from "./reach";
import { messageParser } from "./sse";
import { isLeading } from "./tabs";
import { dropToken, session, sessionHeaders } from "./token";
import { fetchNode } from "./tunnel";

/** The node sends its first message at once, after three round trips. The tunnel's worker ends a dial itself. */
const CONNECT_MS = isTunnel ? 60_000 : 12_000;
/** The node sends a comment every 10 s. */
const SILENCE_MS = 25_000;
/** Least time between two confirmations. Each comment brings one, and the node waits 30 s for the next. */
const CONFIRM_MS = 5000;
/** A timer may fire early by the clock of `performance`. */
const SLACK_MS = 1000;
const PAUSE_MS_MIN = 250;
const PAUSE_MS_MAX = 8000;

export type EventStream = {
  /** Ends once the stream is open, so that nothing is missed after it. */
  subscribe: (onBatch: (batch: NewsBatch) => void) => Promise<() => void>;
  /** Connects anew without a pause. */
  reconnect: () => void;
};

/** `takeNotices` is called in the background, whenever the node may have notifications for this browser. */
export function openEventStream(takeNotices: () => void): EventStream {
  const listeners = new Set<(batch: NewsBatch) => void>();
  let lastId: string | null = null;
  let failures = 0;
  /** Whether `connection` has brought anything. */
  let isOpen = false;
  /** Since when the page has been without a stream. */
  let missedAt = 0;
  let connection: AbortController | null = null;
  let pause: ReturnType<typeof setTimeout> | undefined;
  let markOpened = (): void => undefined;
  const opened = new Promise<void>((resolve) => {
    markOpened = resolve;
  });

  const askForNotices = () => {
    if (isLeading.getState() && document.hidden) takeNotices();
  };

  /** Reads until the stream ends. `onPiece` hears of everything that comes, also of comments. */
  const read = async (signal: AbortSignal, onPiece: () => void) => {
    const after: Record<string, string> = lastId === null ? {} : { "Last-Event-ID": lastId };
    const headers = { ...sessionHeaders(), ...after };
    const answer = await fetchNode("/api/events", { headers, signal, cache: "no-store" });
    if (answer.status === 401) sessionResultOf(answer.status, await answer.text());
    if (!answer.ok || answer.body === null) return;
    const pieces = answer.body.getReader();
    const decoder = new TextDecoder();
    const parse = messageParser();
    let confirmedAt = performance.now();
    let isFirst = true;
    for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) {
      if (signal.aborted) return;
      onPiece();
      for (const { event, id, data } of parse(decoder.decode(piece.value, { stream: true }))) {
        if (event === "signed_out") return dropToken();
        const batch = JSON.parse(data) as NewsBatch;
        // The page keeps what it shows, and waits for the next node.
        if (batch.is_over === true) return;
        lastId = id ?? lastId;
        failures = 0;
        markOpened();
        for (const listener of listeners) listener(batch);
        // A notification may also have become due while there was no stream.
        if (event === "notice" || isFirst) askForNotices();
        isFirst = false;
      }
      if (failures === 0) recordAnswer();
      if (lastId !== null && !document.hidden && performance.now() - confirmedAt >= CONFIRM_MS) {
        confirmedAt = performance.now();
        void confirmEvents(lastId);
      }
    }
  };

  const close = () => {
    clearTimeout(pause);
    connection?.abort();
    connection = null;
    isOpen = false;
  };

  const mayListen = () => !document.hidden || isLeading.getState();

  const connect = async () => {
    close();
    if (!mayListen() || session.getState().token === null) return;
    const own = (connection = new AbortController());
    if (failures === 0) missedAt = Date.now();
    let patienceMs = CONNECT_MS;
    const watch = () => setTimeout(() => own.abort(), patienceMs);
    let watchdog = watch();
    // Whatever ended the stream, the next one goes on after the last message.
    await read(own.signal, () => {
      isOpen = true;
      missedAt = Date.now();
      patienceMs = SILENCE_MS;
      clearTimeout(watchdog);
      watchdog = watch();
    }).catch(() => undefined);
    clearTimeout(watchdog);
    if (connection !== own) return;
    // A silent stream may only wait behind other answers. After a cut, the next try decides.
    const wasSilent = own.signal.aborted;
    const wasCut = !wasSilent && isOpen && failures === 0;
    if (wasCut) missedAt = Date.now();
    close();
    const pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * 2 ** failures);
    failures += 1;
    // Tabs that lost the node together do not come back together.
    pause = setTimeout(() => void connect(), pauseMs * (0.5 + Math.random() / 2));
    if (wasSilent ? !hasArrivedWithin(patienceMs - SLACK_MS) : !wasCut) recordSilence(missedAt);
  };

  const reconnect = () => void connect();
  document.addEventListener("visibilitychange", () => {
    // What the page showed last needs no notification.
    if (document.hidden && connection !== null && lastId !== null)
      void confirmEvents(lastId).then(askForNotices);
    // A phone may have cut the stream of a hidden page without a word.
    if (!document.hidden || !mayListen()) reconnect();
  });
  isLeading.subscribe(() => {
    if (document.hidden) reconnect();
  });
  window.addEventListener("online", reconnect);
  session.subscribe(reconnect);
  reach.subscribe(({ lostAt }) => {
    // A request has found otherwise than the stream. Only a new connection shows whether an open one is dead.
    if (lostAt === null ? connection === null : isOpen) reconnect();
  });
  reconnect();
  return {
    subscribe: async (onBatch) => {
      await opened;
      listeners.add(onBatch);
      return () => listeners.delete(onBatch);
    },
    reconnect,
  };
}
