// The one layer through which the page reads from its node. A query names the events that concern it, and is read
// again after each of them, and after every new connection. Must never show an older answer after a newer one.
import { notifyManager, QueryCache, QueryClient, type Query } from "@tanstack/react-query";
import { paced, type Paced } from "../../domain/pace";
import * as ipc from "../../ipc";
import type { AppError, Changed, NodeEvent, TopicId } from "../../ipc/bindings";

const PACE_MS = 1000;

/** The type of an event of a topic, or what an event says has changed in the profile. */
export type EventKind = NodeEvent["type"] | Changed;

export const MEMBERS: EventKind[] = ["member", "standing"];
export const PEERS: EventKind[] = ["peer_joined", "peer_left"];
export const JOINS: EventKind[] = ["topic_joined", "topic_left"];

export type Concerns = {
  on?: readonly EventKind[];
  /** Narrows `on`. */
  when?: (event: NodeEvent) => boolean;
  /** The events of other topics do not concern it. */
  topic?: TopicId;
  /** The least time between two reads that events cause. */
  paceMs?: number;
  /** The answer holds only for the moment, such as who is connected. It is dropped when the node does not answer. */
  isLive?: boolean;
};

export type Answer<T> = {
  /** Null at first. It stays during the next read, and if that fails, unless the query is live. */
  value: T | null;
  /** Why the latest read failed. It stays until a read succeeds. */
  error: AppError | null;
};

type Meta = Concerns & {
  onAnswer?: (answer: Answer<never>) => void;
  start?: Start;
};

/** `first`: beside the first posts. `later`: once they are painted, since it would delay them on a slow phone. */
type Start = "first" | "later";

const metaOf = (query: { meta: unknown }) => query.meta as Meta | undefined;

const cache = new QueryCache({
  onSuccess: (answer, query) => metaOf(query)?.onAnswer?.(answer as Answer<never>),
});

// An answer is drawn in the next frame, as that of a store is. A hidden page would also delay a timer.
notifyManager.setScheduler((notify) => queueMicrotask(notify));

// The node may be on this machine, so the browser's idea of being online says nothing. The transport retries.
export const client = new QueryClient({
  queryCache: cache,
  defaultOptions: { queries: { networkMode: "always", retry: false, gcTime: Infinity } },
});

/** The options of a query. Its failure is part of its answer, so that an error does not blink during the next read. */
export function optionsOf<T>(queryKey: readonly unknown[], read: () => Promise<T>, meta: Meta) {
  const last = () => client.getQueryData<Answer<T>>(queryKey)?.value ?? null;
  const queryFn = async (): Promise<Answer<T>> => {
    try {
      return { value: await read(), error: null };
    } catch (thrown) {
      return { value: meta.isLive === true ? null : last(), error: ipc.errorOf(thrown) };
    }
  };
  return { queryKey, queryFn, meta };
}

/** Reads at once. A read that is under way is outdated, and its callers get the new answer. Never rejects. */
export async function load(query: Query | undefined): Promise<void> {
  if (query === undefined || cache.get(query.queryHash) !== query) return;
  void query.cancel({ silent: true });
  // It rejects only if the query is closed meanwhile.
  await query.fetch().catch(() => undefined);
}

const pacers = new WeakMap<Query, Paced>();

/** Reads at the query's pace, after the read that is under way: in a flood, outdating each would show none. */
function pacerOf(query: Query): Paced {
  const pacer =
    pacers.get(query) ??
    paced(metaOf(query)?.paceMs ?? PACE_MS, async () => {
      if (query.state.fetchStatus !== "idle") await query.fetch().catch(() => undefined);
      if (query.state.fetchStatus === "idle") await load(query);
    });
  pacers.set(query, pacer);
  return pacer;
}

const queries = (): [Query, Meta][] =>
  cache.getAll().flatMap((query) => {
    const meta = metaOf(query);
    return meta === undefined ? [] : [[query, meta]];
  });

function isConcerned({ on = [], when, topic }: Concerns, event: NodeEvent): boolean {
  if (topic !== undefined && event.topic_id !== null && event.topic_id !== topic) return false;
  if (event.type === "resync") return true;
  const isNamed = (kind: EventKind) =>
    kind === event.changed || (kind === event.type && event.topic_id !== null);
  return on.some(isNamed) && (when?.(event) ?? true);
}

/** Reads the queries again that these events concern. */
export function invalidate(events: readonly NodeEvent[]): void {
  for (const [query, meta] of queries()) {
    if (events.some((event) => isConcerned(meta, event))) pacerOf(query)();
  }
}

/** Reads every query again at once. */
export async function invalidateAll(): Promise<void> {
  await Promise.all(queries().map(([query]) => load(query)));
}

/** Drops the live answers, because the node is away. */
export function dropLiveAnswers(): void {
  for (const [query, meta] of queries()) {
    if (meta.isLive !== true) continue;
    const answer = { error: null, ...(query.state.data as Answer<never> | undefined), value: null };
    query.setData(answer);
    meta.onAnswer?.(answer);
  }
}

export function startQueries(start: Start): void {
  for (const [query, meta] of queries()) if (meta.start === start) pacerOf(query)();
}

/** Forgets every answer, and closes the queries of screens. */
export function resetQueries(): void {
  for (const [query, meta] of queries()) {
    pacers.get(query)?.cancel();
    if (meta.start === undefined) cache.remove(query);
    else query.reset();
  }
}

/** How a store takes the answers of its query. */
type Follower<T> = Concerns & {
  /** The parts of `value` that have not changed keep their identity. */
  show: (value: T) => void;
  /** Without it, the last answer stays. The error is null if a live answer is dropped. */
  fail?: (error: AppError | null) => void;
};

export type Followed = {
  /** Reads at once, as after an own change. Never rejects. */
  load: () => Promise<void>;
  /** Reads at the query's pace. */
  refresh: () => void;
};

let lastId = 0;

/** A new first part for the keys of queries. */
export const newQueryId = (): number => ++lastId;

function build<T>(read: () => Promise<T>, follower: Follower<T> & { start?: Start }): Query {
  const onAnswer = ({ value, error }: Answer<T>) => {
    if (error === null && value !== null) follower.show(value);
    else if (error !== null || follower.isLive === true) follower.fail?.(error);
  };
  const options = optionsOf([newQueryId()], read, { ...follower, onAnswer });
  return cache.build(client, client.defaultQueryOptions(options)) as unknown as Query;
}

/** A query that a store follows for as long as the page is open. If `read` gives null, nothing is shown. */
export function standingQuery<T>(
  read: () => Promise<T | null>,
  follower: Follower<T> & { start: Start },
): Followed {
  const query = build(read as () => Promise<T>, follower);
  return { load: () => load(query), refresh: pacerOf(query) };
}

/** A query that a store follows while a screen shows it. Opening it again drops the answers of before. */
export function screenQuery() {
  let query: Query | undefined;
  const close = () => {
    if (query !== undefined) cache.remove(query);
    query = undefined;
  };
  return {
    open: <T>(read: () => Promise<T>, follower: Follower<T>): Promise<void> => {
      close();
      query = build(read, follower);
      return load(query);
    },
    load: () => load(query),
    refresh: () => query && pacerOf(query)(),
    close,
  };
}
