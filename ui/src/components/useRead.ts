// Reads something from the node for a component, through the layer of queries.
import { keepPreviousData, skipToken, useQuery } from "@tanstack/react-query";
import { useCallback } from "react";
import { client, load, newQueryId, optionsOf } from "../stores/app/queries";
import type { Answer, Concerns } from "../stores/app/queries";

type Options = Concerns & {
  /** Reads again when one of these changes. */
  after?: readonly unknown[];
  /** Reads again at this interval while the page is visible, for what no event tells. */
  everyMs?: number | false;
};

const NO_ANSWER = { value: null, error: null };

const ids = new WeakMap<object, number>();

/**
 * Calls `read(...args)`, and again when `args` change, when an event concerns it, and after a new connection.
 * `read` must keep its identity, and components that read the same share one request. A null `read` reads nothing.
 * `at` is the time of the answer. `reload` never rejects, and keeps its identity while the arguments do.
 */
export function useRead<Args extends unknown[], T>(
  read: ((...args: Args) => Promise<T>) | null,
  args: NoInfer<Args>,
  { after = [], everyMs = false, ...concerns }: Options = {},
): Answer<T> & { at: number; reload: () => Promise<void> } {
  if (read !== null && !ids.has(read)) ids.set(read, newQueryId());
  const queryKey = [read === null ? null : ids.get(read), args, after];
  const options = client.defaultQueryOptions<Answer<T>>({
    ...(read === null
      ? { queryKey, queryFn: skipToken }
      : optionsOf(queryKey, () => read(...args), concerns)),
    // A screen that opens again must not begin with the answer of its last time.
    gcTime: 0,
    refetchInterval: everyMs,
    ...(concerns.isLive !== true && { placeholderData: keepPreviousData }),
  });
  const result = useQuery(options, client);
  const hash = read === null ? "" : options.queryHash;
  const reload = useCallback(() => load(client.getQueryCache().get(hash)), [hash]);
  return {
    ...(result.data ?? NO_ANSWER),
    // A getter, so that an unchanged answer renders only those who ask for its time.
    get at() {
      return result.dataUpdatedAt;
    },
    reload,
  };
}
