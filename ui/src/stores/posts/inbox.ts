// What others wrote for the user: mentions, answers and reactions in all topics. The node says which
// items are new.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import * as ipc from "../../ipc";
import type { AppError, InboxItemView, InboxReason } from "../../ipc/bindings";
import { handOver } from "../app/handover";
import { PAGE, withOlder } from "./older";
import { useThread } from "./thread";

const REFRESH_MS = 1000;
/** Most items that one request reads or marks. */
const ITEMS_MAX = 500;

export type InboxFilter = "all" | "request" | Exclude<InboxReason, "thread" | "quote">;

type InboxStore = {
  /** The newest first. */
  items: readonly InboxItemView[];
  hasMore: boolean;
  isLoaded: boolean;
  error: AppError | null;
  filter: InboxFilter;
  refresh: Paced;
  more: () => Promise<void>;
  setFilter: (filter: InboxFilter) => void;
  read: (items: readonly InboxItemView[]) => void;
  readAll: () => void;
};

/** Its place in the list: all reactions to one post have one. */
export const itemKeyOf = ({ topic_id, reason, post }: InboxItemView): string =>
  [topic_id, post.event.id, reason === "reaction" ? "reactions" : "post"].join(" ");

/** Unread count. Reactions do not count. */
export const countNew = ({ items }: Pick<InboxStore, "items">): number =>
  items.filter((item) => item.reason !== "reaction" && item.is_new).length;

export const isOfFilter = ({ reason }: InboxItemView, filter: InboxFilter): boolean =>
  filter === "all" || filter === (reason === "thread" || reason === "quote" ? "answer" : reason);

/** These, and what of the others is older than all of them. */
function joined(
  first: readonly InboxItemView[],
  others: readonly InboxItemView[],
): readonly InboxItemView[] {
  const keys = new Set(first.map(itemKeyOf));
  const last = first.at(-1)?.at ?? "";
  return [...first, ...others.filter((item) => item.at <= last && !keys.has(itemKeyOf(item)))];
}

export const useInbox = create<InboxStore>((set, get) => {
  const mark = (items: readonly InboxItemView[], until: number | null) => {
    const ids = new Set(items.filter((item) => item.is_new).map((item) => item.id));
    if (ids.size === 0 && until === null) return;
    set({
      items: get().items.map((item) => (ids.has(item.id) ? { ...item, is_new: false } : item)),
    });
    // After a failure the next load shows them as new again.
    void ipc.markInboxRead([...ids].slice(0, ITEMS_MAX), until).catch(() => null);
  };
  const load = async () => {
    // Until the node has the read marks, it calls old items new.
    await handOver();
    try {
      // Another device may have read older items, too.
      const lastNew = get().items.findLastIndex((item) => item.is_new);
      const limit = lastNew < PAGE ? PAGE : Math.min(get().items.length + PAGE, ITEMS_MAX);
      const items = await ipc.inbox({ limit, before: null });
      const isAll = items.length < limit;
      set({
        items: isAll ? items : joined(items, get().items),
        hasMore: isAll ? false : get().hasMore || !get().isLoaded,
        isLoaded: true,
        error: null,
      });
      readInThread();
    } catch (thrown) {
      set({ error: ipc.errorOf(thrown) });
    }
  };
  return {
    items: [],
    hasMore: false,
    isLoaded: false,
    error: null,
    filter: "all",
    refresh: paced(REFRESH_MS, load),
    more: async () => {
      try {
        const page = await withOlder(() => get().items, itemKeyOf, ipc.inbox);
        if (page !== null) set({ ...page, error: null });
      } catch (thrown) {
        set({ error: ipc.errorOf(thrown) });
      }
    },
    setFilter: (filter) => {
      set({ filter });
    },
    read: (items) => {
      mark(items, null);
    },
    readAll: () => {
      mark(get().items, Date.now());
    },
  };
});

/** Mentions and replies are read with their topic. */
export function readInTopic(topic: string): void {
  const { items, read } = useInbox.getState();
  const inFlow = ["mention", "answer", "thread"];
  read(items.filter((item) => item.topic_id === topic && inFlow.includes(item.reason)));
}

/** Replies are also read in their threads. */
function readInThread(): void {
  const { topic, posts } = useThread.getState();
  if (topic === null || posts.length === 0) return;
  const shown = new Set(posts.map((post) => post.event.id));
  const { items, read } = useInbox.getState();
  read(
    items.filter(
      (item) =>
        item.topic_id === topic && item.reason !== "reaction" && shown.has(item.post.event.id),
    ),
  );
}

useThread.subscribe(readInThread);
