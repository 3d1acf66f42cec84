// The entries of the topic on screen: what was read of them, filtered by a part of their keys, and
// kept up to date by what arrives. One topic at a time.
import { create } from "zustand";
import { comparedKeys, KEY_BYTES_MAX, rowOf, utf8Length, type EntryRow } from "../../domain/entry";
import * as lists from "../../domain/entries";
import type { EntryList } from "../../domain/entries";
import * as ipc from "../../ipc";
import type { AppError, EntryView } from "../../ipc/bindings";
import { onNews, withNews, type TopicNews } from "../app/news";
import { screenQuery } from "../app/queries";

/** Entries read at once. */
export const PAGE = 500;
/** How long after the last letter of a filter it is read. */
const PAUSE_MS = 150;

type EntriesStore = {
  topic: string | null;
  /** What the wanted keys contain, as it is typed. */
  filter: string;
  list: EntryList;
  isLoaded: boolean;
  isReading: boolean;
  error: AppError | null;
  /** Whether keys that hold nothing any more are shown. */
  isGoneShown: boolean;
  /** How far it was scrolled when it was left. */
  scrolled: number;
  open: (topic: string) => Promise<void>;
  setFilter: (filter: string) => void;
  more: () => Promise<void>;
  /** After an error: what failed is read again. */
  retry: () => Promise<void>;
  /** Own writes, as soon as they are stored. */
  take: (topic: string, writes: readonly EntryView[]) => void;
  showGone: (isGoneShown: boolean) => void;
  leave: (scrolled: number) => void;
};

let timer: ReturnType<typeof setTimeout> | null = null;

const query = screenQuery();

export const useEntries = create<EntriesStore>((set, get) => {
  const page = async (topic: string, filter: string, after: string | null, limit = PAGE) => {
    const read = await ipc.readEntries({ topic, prefix: "", containing: filter, after, limit });
    return { rows: read.entries.map(rowOf), next: read.next };
  };
  /** A key that is named in full is shown also if it holds nothing any more. */
  const exactly = async (topic: string, key: string): Promise<EntryRow[]> => {
    if (key === "" || utf8Length(key) > KEY_BYTES_MAX) return [];
    const found = await ipc.readEntry(topic, key);
    return found === null ? [] : [rowOf(found)];
  };
  /** Whether the next read adds a page. Any other reads all that is held again. */
  let wantsMore = false;
  const readList = async (topic: string, filter: string): Promise<EntryList> => {
    const { list, isLoaded } = get();
    const isHeld = isLoaded && list.filter === filter;
    if (wantsMore) {
      wantsMore = false;
      const read = await page(topic, filter, list.next);
      return lists.withPage(get().list, read.rows, read.next);
    }
    const readPages = async () => {
      let fresh = lists.emptyList(filter);
      do {
        const read = await page(topic, filter, fresh.next, isHeld ? 2 * PAGE : PAGE);
        fresh = lists.withPage(fresh, read.rows, read.next);
      } while (isHeld && fresh.next !== null && !reaches(fresh.next, list.next));
      return fresh;
    };
    return lists.withWrites(...(await Promise.all([readPages(), exactly(topic, filter)])));
  };
  const begin = (topic: string, filter: string) => {
    set({ isReading: true, error: null });
    const read = async () => {
      const [list, told] = await withNews(topic, () => readList(topic, filter));
      return told.reduce(applied, list);
    };
    return query.open(read, {
      topic,
      on: ["community", "newcomers"],
      show: (list) => set({ list, isLoaded: true, isReading: false, error: null }),
      fail: (error) => set({ isReading: false, error }),
    });
  };
  return {
    topic: null,
    filter: "",
    list: lists.emptyList(""),
    isLoaded: false,
    isReading: false,
    error: null,
    isGoneShown: true,
    scrolled: 0,
    open: async (topic) => {
      if (get().topic === topic && get().error === null) return;
      if (timer !== null) clearTimeout(timer);
      set({ topic, filter: "", list: lists.emptyList(""), isLoaded: false, scrolled: 0 });
      await begin(topic, "");
    },
    setFilter: (filter) => {
      const { topic } = get();
      set({ filter, scrolled: 0 });
      if (timer !== null) clearTimeout(timer);
      if (topic !== null) timer = setTimeout(() => void begin(topic, filter), PAUSE_MS);
    },
    more: async () => {
      const { topic, list, isReading, error } = get();
      if (topic === null || isReading || error !== null || list.next === null) return;
      wantsMore = true;
      set({ isReading: true });
      await query.load();
    },
    retry: async () => {
      const { topic, filter, isLoaded, list } = get();
      if (topic === null) return;
      set({ error: null });
      if (isLoaded && list.filter === filter && list.next !== null) await get().more();
      else await begin(topic, filter);
    },
    take: (topic, writes) => {
      if (get().topic !== topic) return;
      set({ list: lists.withWrites(get().list, writes.map(rowOf)) });
    },
    showGone: (isGoneShown) => {
      set({ isGoneShown });
    },
    leave: (scrolled) => {
      set({ scrolled });
    },
  };
});

onNews((news) => {
  const { topic, list } = useEntries.getState();
  const part = news.get(topic ?? "");
  const next = part === undefined ? list : applied(list, part);
  if (next !== list) useEntries.setState({ list: next });
});

function applied(list: EntryList, { entries, states, authors }: TopicNews): EntryList {
  const written = entries.length > 0 ? lists.withWrites(list, entries.map(rowOf)) : list;
  const stated = states.size > 0 ? lists.withStates(written, states) : written;
  return authors.size > 0 ? lists.withNames(stated, authors) : stated;
}

/** Whether as much was read again as had been read: up to this key, or all. */
const reaches = (read: string, wanted: string | null) =>
  wanted !== null && comparedKeys(read, wanted) >= 0;
