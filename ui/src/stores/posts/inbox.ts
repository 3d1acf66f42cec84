// What others wrote for the user: mentions, answers and reactions in all topics. The node says which
// items are new.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AppError, InboxItemView, InboxReason } from "../../ipc/bindings";
import { handOver } from "../app/handover";
import { PAGE, readNewest, timeOfItem } from "./older";
import { useThread } from "./thread";
import { JOINS, standingQuery } from "../app/queries";

/** Most items that one request marks. */
const ITEMS_MAX = 500;

export type InboxFilter = "all" | "request" | Exclude<InboxReason, "thread" | "quote">;

type InboxStore = {
  /** The newest first. */
  items: readonly InboxItemView[];
  hasMore: boolean;
  isLoaded: boolean;
  error: AppError | null;
  filter: InboxFilter;
  refresh: () => void;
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
  /** How many items the user has asked to see. */
  let count = PAGE;
  const read = async () => {
    // Until the node has the read marks, it calls old items new.
    await handOver();
    return readNewest(count, itemKeyOf, timeOfItem, ipc.inbox);
  };
  const query = standingQuery(read, {
    start: "later",
    // An own post may have got a reaction, and an item is no longer new once its post was read in its topic.
    on: ["inbox", "post_changed", "community", "read", ...JOINS],
    when: (event) => event.type !== "read" || event.changed === "inbox" || countNew(get()) > 0,
    show: (page) => {
      set({ ...page, isLoaded: true, error: null });
      readInThread();
    },
    fail: (error) => set({ error }),
  });
  return {
    items: [],
    hasMore: false,
    isLoaded: false,
    error: null,
    filter: "all",
    refresh: query.refresh,
    more: () => {
      count = get().items.length + PAGE;
      return query.load();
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
