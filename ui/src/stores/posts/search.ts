// The search: words, where, and what was found. Answers that come too late are dropped.
import { create } from "zustand";
import { writtenAt } from "../../domain/post";
import * as ipc from "../../ipc";
import type { AppError, FoundView } from "../../ipc/bindings";

const PAGE = 50;
const PAUSE_MS = 150;
/** Matches are counted by reading them, so many at once and so many at most. */
const COUNT_PAGE = 1000;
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
  /** Replaces the results with those that remain of them. */
  keepOnly: (rest: readonly FoundView[]) => void;
};

let timer: ReturnType<typeof setTimeout> | null = null;
let turn = 0;
let isUnfinished = false;

export const useSearch = create<SearchStore>((set, get) => {
  const query = (before: number | null) => ({
    text: get().text,
    topic: get().topic,
    limit: PAGE,
    before,
  });
  const run = async () => {
    turn += 1;
    const own = turn;
    if (get().text.trim() === "") {
      set({ found: [], hasMore: false, isAnswered: false, isSearching: false, error: null });
      return;
    }
    set({ isSearching: true });
    try {
      const found = await ipc.search(query(null));
      if (own !== turn) return;
      const hasMore = found.length >= PAGE;
      const total = hasMore ? null : { count: found.length, isAll: true };
      const isAnswered = found.length > 0 || !isUnfinished;
      set({ found, hasMore, total, isAnswered, isSearching: false, error: null });
      // A first letter matches thousands of posts, which a phone's line must not carry for a number.
      if (hasMore && !ipc.isBrowser()) await count(own, found);
    } catch (thrown) {
      if (own === turn) set({ isSearching: false, found: [], error: ipc.errorOf(thrown) });
    }
  };
  /** Posts of the same moment as the last one are read again, so that none is left out. */
  const after = (last: FoundView | undefined) =>
    query(last === undefined ? null : writtenAt(last) + 1);
  const count = async (own: number, first: readonly FoundView[]) => {
    const ids = new Set(first.map((post) => post.event.id));
    let last = first.at(-1);
    let isAll = false;
    while (!isAll && ids.size < COUNT_MAX) {
      const known = ids.size;
      try {
        const page = await ipc.search({ ...after(last), limit: COUNT_PAGE });
        if (own !== turn) return;
        for (const post of page) ids.add(post.event.id);
        last = page.at(-1);
        isAll = page.length < COUNT_PAGE || ids.size === known;
      } catch {
        // What was found is shown; only its number stays open.
        return;
      }
    }
    set({ total: { count: ids.size, isAll } });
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
    more: async () => {
      const own = turn;
      const known = get().found;
      try {
        const page = await ipc.search(after(known.at(-1)));
        if (own !== turn) return;
        const fresh = page.filter((post) => !known.some((one) => one.event.id === post.event.id));
        set({ found: [...known, ...fresh], hasMore: page.length >= PAGE && fresh.length > 0 });
      } catch (thrown) {
        if (own === turn) set({ error: ipc.errorOf(thrown) });
      }
    },
  };
});
