// The search: words, where, and what was found.
import { create } from "zustand";
import { writtenAt } from "../../domain/post";
import * as ipc from "../../ipc";
import type { AppError, FoundView } from "../../ipc/bindings";
import { JOINS, screenQuery } from "../app/queries";
import { readNewest } from "./older";

const PAGE = 50;
const PAUSE_MS = 150;
/** Matches are counted by reading them, so many at most. */
const COUNT_MAX = 10_000;

type SearchStore = {
  text: string;
  /** Null: everywhere. */
  topic: string | null;
  found: readonly FoundView[];
  hasMore: boolean;
  /** How many match in all; more than were read, and not known at once. */
  total: { count: number; isAll: boolean } | null;
  isAnswered: boolean;
  isSearching: boolean;
  error: AppError | null;
  chosen: string | null;
  /** Chooses the next result (1) or the one before (-1). */
  step: (by: 1 | -1) => void;
  /** While an input method composes the text, it is too early to say that nothing was found. */
  setText: (text: string, isComposing?: boolean) => void;
  setTopic: (topic: string | null) => void;
  choose: (id: string | null) => void;
  more: () => Promise<void>;
  /** Ends when the results are those of the present text. */
  settle: () => Promise<void>;
  /** Replaces the results with those that remain of them. */
  keepOnly: (rest: readonly FoundView[]) => void;
};

let timer: ReturnType<typeof setTimeout> | null = null;
let isUnfinished = false;

const query = screenQuery();

const idOf = ({ event }: FoundView) => event.id;

export const useSearch = create<SearchStore>((set, get) => {
  let count = PAGE;
  const find = (wanted: number) => {
    const { text, topic } = get();
    return readNewest(wanted, idOf, writtenAt, (page) => ipc.search({ text, topic, ...page }));
  };
  const counting = screenQuery();
  const run = async () => {
    timer = null;
    count = PAGE;
    counting.close();
    if (get().text.trim() === "") {
      query.close();
      set({ found: [], hasMore: false, isAnswered: false, isSearching: false, error: null });
      return;
    }
    set({ isSearching: true, total: null });
    await query.open(() => find(count), {
      on: ["community", ...JOINS],
      show: ({ items: found, hasMore }) => {
        const total = hasMore ? get().total : { count: found.length, isAll: true };
        const isAnswered = found.length > 0 || !isUnfinished;
        set({ found, hasMore, total, isAnswered, isSearching: false, error: null });
        // A first letter matches thousands of posts, which a phone's line must not carry for a number.
        if (total !== null || ipc.isBrowser()) return;
        void counting.open(countAll, { show: showTotal });
      },
      fail: (error) => set({ isSearching: false, error, ...(get().isSearching && { found: [] }) }),
    });
  };
  const countAll = async () => {
    const { items, hasMore } = await find(COUNT_MAX);
    return { count: items.length, isAll: !hasMore };
  };
  /** It counts once for each search: that takes up to twenty requests. */
  const showTotal = (total: SearchStore["total"]) => {
    counting.close();
    set({ total });
  };
  const runSoon = () => {
    if (timer !== null) clearTimeout(timer);
    timer = setTimeout(() => void run(), PAUSE_MS);
  };
  return {
    text: "",
    topic: null,
    found: [],
    hasMore: false,
    total: null,
    isAnswered: false,
    isSearching: false,
    error: null,
    chosen: null,
    setText: (text, isComposing = false) => {
      isUnfinished = isComposing;
      set({ text, chosen: null });
      runSoon();
    },
    setTopic: (topic) => {
      set({ topic, chosen: null });
      runSoon();
    },
    step: (by) => {
      const { found, chosen } = get();
      const at = found.findIndex((one) => one.event.id === chosen);
      const next = found[at === -1 ? 0 : Math.min(Math.max(at + by, 0), found.length - 1)];
      if (next !== undefined) set({ chosen: next.event.id });
    },
    choose: (chosen) => {
      set({ chosen });
    },
    keepOnly: (rest) => {
      const { found, total } = get();
      const removed = found.length - rest.length;
      set({ found: rest, total: total && { ...total, count: total.count - removed } });
    },
    more: () => {
      count = get().found.length + PAGE;
      return query.load();
    },
    settle: async () => {
      if (timer === null && !get().isSearching) return;
      if (timer !== null) clearTimeout(timer);
      await run();
    },
  };
});
