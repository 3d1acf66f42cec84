// The user's arrangement of the topics. The window stores which are pinned, and their order. The node
// stores which are muted and what notifies; the window has a copy for its next start.
import { create } from "zustand";
import { groupOf, GROUPS, isConversation, type Grouped } from "../../domain/groups";
import type { NotifyLevel } from "../../ipc/bindings";
import { isStrings, keep, kept } from "../app/storage";

export type Arrangement = {
  pinned: readonly string[];
  muted: readonly string[];
  /** When the timed mutes end, in milliseconds by topic id. */
  mutedUntil?: Readonly<Record<string, number>>;
  /** Topics that were moved, as they stand; the others follow by name. */
  order: readonly string[];
  /** The levels that the node has stored. Other topics have their default. */
  notices?: Readonly<Record<string, NotifyLevel>>;
};

type ArrangementStore = Arrangement & {
  pin: (topic: string, isPinned: boolean) => void;
  setOrder: (order: readonly string[]) => void;
};

const isArrangement = (value: unknown): value is Arrangement =>
  typeof value === "object" &&
  value !== null &&
  ["pinned", "muted", "order"].every((part) => isStrings((value as Record<string, unknown>)[part]));

/** The list with or without this id. */
export const changed = (ids: readonly string[], id: string, isIn: boolean) => {
  const others = ids.filter((one) => one !== id);
  return isIn ? [...others, id] : others;
};

export const useArrangement = create<ArrangementStore>((set, get) => ({
  ...kept("shelf", isArrangement, { pinned: [], muted: [], order: [] }),
  pin: (topic, isPinned) => {
    set({ pinned: changed(get().pinned, topic, isPinned) });
  },
  setOrder: (order) => {
    set({ order });
  },
}));

useArrangement.subscribe(({ pinned, muted, mutedUntil = {}, order, notices = {} }) => {
  keep("shelf", { pinned, muted, mutedUntil, order, notices });
});

const byName = new Intl.Collator("ja", { numeric: true });

type Arranged = Grouped & { id: string; name: string };

/** Whether the user chooses its place. Conversations that are not pinned follow their last post. */
export const isMovable = (topic: Arranged, { pinned }: Pick<Arrangement, "pinned">): boolean =>
  !isConversation(topic) || pinned.includes(topic.id);

/**
 * Sorts by group, with the pinned topics first in each. Movable topics stand as they were moved, then
 * by name. The others stand by `lastPostAt`, in milliseconds by topic id, the newest first.
 */
export function arranged<T extends Arranged>(
  topics: readonly T[],
  arrangement: Arrangement,
  lastPostAt: ReadonlyMap<string, number> = new Map(),
): T[] {
  const rank = (topic: T) => {
    if (!isMovable(topic, arrangement)) return -(lastPostAt.get(topic.id) ?? 0);
    const at = arrangement.order.indexOf(topic.id);
    return at === -1 ? arrangement.order.length : at;
  };
  const part = (topic: T) =>
    GROUPS.indexOf(groupOf(topic)) * 2 + (arrangement.pinned.includes(topic.id) ? 0 : 1);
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
