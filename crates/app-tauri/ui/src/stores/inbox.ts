// What others wrote for the user: mentions, answers and reactions in all topics, and what of
// it was looked at. The window stores the latter, not the node, and shares it with the other devices.
import { create } from "zustand";
import { paced, type Paced } from "../domain/pace";
import * as ipc from "../ipc";
import type { AppError, InboxItemView, InboxReason } from "../ipc/bindings";
import { isIn, joined as readOnEither, listIn, listOf, textOf } from "../domain/read";
import { tellElsewhere, toldElsewhere } from "./elsewhere";
import { PAGE, withOlder } from "./older";
import { keep, kept } from "./storage";
import { useThread } from "./thread";

const REFRESH_MS = 1000;
/** How often the other devices are told and asked what was read. */
const SHARE_MS = 500;
/** The entry that the devices share. The node tells when it changes. */
const READ_KEY = "inbox";
/** When this window was opened. */
const OPENED_AT = Date.now();
/** Items that were looked at one by one, and are remembered: the latest. */
const READ_MAX = 500;

/** Everything that came up to a time was looked at, and these later ones. */
export type InboxMarks = { until: number; read: readonly string[] };

export type InboxFilter = "all" | "request" | Exclude<InboxReason, "thread" | "quote">;

type InboxStore = {
  /** The newest first. */
  items: readonly InboxItemView[];
  hasMore: boolean;
  isLoaded: boolean;
  error: AppError | null;
  filter: InboxFilter;
  marks: InboxMarks | null;
  refresh: Paced;
  more: () => Promise<void>;
  setFilter: (filter: InboxFilter) => void;
  read: (items: readonly InboxItemView[]) => void;
  readAll: () => void;
};

const isMarks = (value: unknown): value is InboxMarks =>
  typeof value === "object" &&
  value !== null &&
  "until" in value &&
  typeof value.until === "number" &&
  "read" in value &&
  Array.isArray(value.read) &&
  value.read.every((key) => typeof key === "string");

/** The same item for ever; another reaction to a post makes it a new one. */
const keyOf = ({ topic_id, reason, at, post }: InboxItemView): string =>
  [topic_id, post.event.id, ...(reason === "reaction" ? [at] : [])].join(" ");

/** Its place in the list: all reactions to one post have one. */
export const placeOf = ({ topic_id, reason, post }: InboxItemView): string =>
  [topic_id, post.event.id, reason === "reaction" ? "reactions" : "post"].join(" ");

/** What came late counts as new, however long ago it was written. */
const cameAt = ({ reason, at, post }: InboxItemView): number =>
  Date.parse(reason === "reaction" ? at : post.received_at);

export const isNew = (item: InboxItemView, marks: InboxMarks | null): boolean =>
  marks !== null && cameAt(item) > marks.until && !marks.read.includes(keyOf(item));

/** How many are new, without reactions: these never call. */
export const countNew = ({ items, marks }: Pick<InboxStore, "items" | "marks">): number =>
  items.filter((item) => item.reason !== "reaction" && isNew(item, marks)).length;

export const isOfFilter = ({ reason }: InboxItemView, filter: InboxFilter): boolean =>
  filter === "all" || filter === (reason === "thread" || reason === "quote" ? "answer" : reason);

/** These, and what of the others is older than all of them. */
function joined(
  first: readonly InboxItemView[],
  others: readonly InboxItemView[],
): readonly InboxItemView[] {
  const places = new Set(first.map(placeOf));
  const last = first.at(-1)?.at ?? "";
  return [...first, ...others.filter((item) => item.at <= last && !places.has(placeOf(item)))];
}

export const useInbox = create<InboxStore>((set, get) => {
  const mark = (marks: InboxMarks) => {
    set({ marks });
    keep("inbox", marks);
    share();
  };
  /** Takes over what was read on the other devices, and tells them what they do not know. */
  const agree = async () => {
    try {
      const text = await toldElsewhere(READ_KEY);
      const told = listIn(text ?? "");
      get().read(get().items.filter((item) => isIn(told, item)));
      const { items, marks } = get();
      const now = textOf(readOnEither(told, listOf(items.filter((item) => !isNew(item, marks)))));
      if (now !== text) await tellElsewhere([[READ_KEY, now]]);
    } catch {
      // There is no other device, or it hears of it the next time.
    }
  };
  const share = paced(SHARE_MS, () => void agree());
  const load = async () => {
    try {
      const items = await ipc.inbox({ limit: PAGE, before: null });
      const isAll = items.length < PAGE;
      // In the first window nothing is new that was there before it.
      if (get().marks === null) mark({ until: OPENED_AT, read: [] });
      set({
        items: isAll ? items : joined(items, get().items),
        hasMore: isAll ? false : get().hasMore || !get().isLoaded,
        isLoaded: true,
        error: null,
      });
      readInThread();
      share();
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
    marks: kept<InboxMarks | null>("inbox", isMarks, null),
    refresh: paced(REFRESH_MS, () => void load()),
    more: async () => {
      try {
        const page = await withOlder(() => get().items, placeOf, ipc.inbox);
        if (page !== null) set({ ...page, error: null });
      } catch (thrown) {
        set({ error: ipc.errorOf(thrown) });
      }
    },
    setFilter: (filter) => {
      set({ filter });
    },
    read: (items) => {
      const { marks } = get();
      const fresh = items.filter((item) => isNew(item, marks)).map(keyOf);
      if (marks === null || fresh.length === 0) return;
      mark({ ...marks, read: [...marks.read, ...fresh].slice(-READ_MAX) });
    },
    readAll: () => {
      mark({ until: Math.max(Date.now(), ...get().items.map(cameAt)), read: [] });
    },
  };
});

/** The first posts of threads are read with their topic. */
export function readInTopic(topic: string): void {
  const { items, read } = useInbox.getState();
  read(
    items.filter(
      (item) => item.topic_id === topic && item.reason === "mention" && item.post.reply === null,
    ),
  );
}

/** Answers are read in their threads. */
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
