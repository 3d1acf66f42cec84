// The user's arrangement of the topics: which are pinned, their order, and which are muted.
// The window stores it, not the node.
import { create } from "zustand";
import { groupOf, GROUPS } from "../domain/groups";
import type { Standing, Visibility } from "../ipc/bindings";
import { keep, kept } from "./storage";

/** Of which posts of a topic the desktop is told: of every one, of those that are for me, of none. */
export type Notices = "all" | "mine" | "none";

export type Shelf = {
  pinned: readonly string[];
  muted: readonly string[];
  /** Topics that were moved, as they stand; the others follow by name. */
  order: readonly string[];
  /** Those that are not as at first: only what is for me. */
  notices?: Readonly<Record<string, Notices>>;
};

type ShelfStore = Shelf & {
  pin: (topic: string, isPinned: boolean) => void;
  mute: (topic: string, isMuted: boolean) => void;
  setOrder: (order: readonly string[]) => void;
  setNotices: (topic: string, notices: Notices) => void;
};

const isIds = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((id) => typeof id === "string");
const isShelf = (value: unknown): value is Shelf =>
  typeof value === "object" &&
  value !== null &&
  ["pinned", "muted", "order"].every((part) => isIds((value as Record<string, unknown>)[part]));

/** Of a muted topic the desktop is never told. */
export function noticesOf({ muted, notices }: Shelf, topic: string): Notices {
  const chosen = notices?.[topic];
  if (muted.includes(topic)) return "none";
  return chosen === "all" || chosen === "none" ? chosen : "mine";
}

const changed = (ids: readonly string[], id: string, isIn: boolean) => {
  const others = ids.filter((one) => one !== id);
  return isIn ? [...others, id] : others;
};

export const useShelf = create<ShelfStore>((set, get) => ({
  ...kept("shelf", isShelf, { pinned: [], muted: [], order: [] }),
  pin: (topic, isPinned) => {
    set({ pinned: changed(get().pinned, topic, isPinned) });
  },
  mute: (topic, isMuted) => {
    set({ muted: changed(get().muted, topic, isMuted) });
  },
  setOrder: (order) => {
    set({ order });
  },
  setNotices: (topic, notices) => {
    set({ notices: { ...get().notices, [topic]: notices } });
  },
}));

useShelf.subscribe(({ pinned, muted, order, notices = {} }) => {
  keep("shelf", { pinned, muted, order, notices });
});

const byName = new Intl.Collator("ja", { numeric: true });

type Arranged = { id: string; name: string; visibility?: Visibility; standing?: Standing };

/**
 * By groups. In each pinned topics come first; in each part those that were moved as they stand, then
 * the others by name.
 */
export function arranged<T extends Arranged>(topics: readonly T[], shelf: Shelf): T[] {
  const rank = ({ id }: T) => {
    const at = shelf.order.indexOf(id);
    return at === -1 ? shelf.order.length : at;
  };
  const part = (topic: T) =>
    GROUPS.indexOf(groupOf(topic)) * 2 + (shelf.pinned.includes(topic.id) ? 0 : 1);
  return [...topics].sort(
    (a, b) => part(a) - part(b) || rank(a) - rank(b) || byName.compare(a.name, b.name),
  );
}

/** The ids after one was moved up (-1) or down (1), but never out of its part. */
export function moved(
  ids: readonly string[],
  id: string,
  by: number,
  pinned: readonly string[],
): readonly string[] {
  const at = ids.indexOf(id);
  const other = ids[at + by];
  if (at < 0 || other === undefined || pinned.includes(other) !== pinned.includes(id)) {
    return ids;
  }
  const next = [...ids];
  next[at] = other;
  next[at + by] = id;
  return next;
}
