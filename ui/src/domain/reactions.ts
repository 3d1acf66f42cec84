// How reactions are shown and sent. Pure.
import type { AuthorView, ReactionView } from "../ipc/bindings";
import { cleanName } from "./names";

/** The reactions that a post's tools offer without the picker. */
export const QUICK_REACTIONS: readonly string[] = ["👍", "❤️", "😂", "🙏"];

const withoutSelectors = (text: string) => text.replace(/\ufe0f/gu, "");

/** The emoji or word of a reaction. NIP-25 gives "+" and "" the meaning of a like. */
export function shownReaction(content: string): string {
  const bare = withoutSelectors(content);
  if (bare === "" || bare === "+") return "👍";
  return bare === "❤" ? "❤️" : cleanName(content);
}

const looksLike = (content: string) => (one: ReactionView) =>
  withoutSelectors(shownReaction(one.content)) === withoutSelectors(shownReaction(content));

/** Whether the user has given a reaction that looks like this one. */
export const hasOwnReaction = (reactions: readonly ReactionView[], content: string): boolean =>
  reactions.filter(looksLike(content)).some((one) => one.own !== null);

/** The reactions as they will be once the user has given this one, or with a null `id` taken it back. */
export function withOwnReaction(
  reactions: ReactionView[],
  content: string,
  id: string | null,
  user: AuthorView,
): ReactionView[] {
  if (hasOwnReaction(reactions, content) === (id !== null)) return reactions;
  // `tallied` adds it to those that look the same.
  if (id !== null) return [...reactions, { content, count: 1, own: id, by: [user] }];
  return reactions.flatMap((one) => {
    if (one.own === null || !looksLike(content)(one)) return [one];
    const by = (one.by ?? []).filter(({ pubkey }) => pubkey !== user.pubkey);
    return one.count > 1 ? [{ ...one, count: one.count - 1, own: null, by }] : [];
  });
}

/**
 * The content that toggles an emoji on a post: that of a reaction which looks the same, the user's
 * own first. Other programs and earlier releases spell some emoji differently.
 */
export function contentFor(emoji: string, reactions: readonly ReactionView[]): string {
  const wanted = withoutSelectors(emoji);
  const alike = reactions.filter((one) => withoutSelectors(shownReaction(one.content)) === wanted);
  return (alike.find((one) => one.own !== null) ?? alike[0])?.content ?? emoji;
}

export type Tally = {
  /** The emoji or word. */
  shown: string;
  count: number;
  isOwn: boolean;
  /** The people whom the node named. They may be fewer than `count`. */
  by: readonly AuthorView[];
};

/** Adds up the reactions that look the same, and drops those with nothing to show. */
export function tallied(reactions: readonly ReactionView[]): Tally[] {
  const tallies = new Map<string, Tally>();
  for (const { content, count, own, by = [] } of reactions) {
    const shown = shownReaction(content);
    if (shown === "") continue;
    const key = withoutSelectors(shown);
    const before = tallies.get(key) ?? { shown, count: 0, isOwn: false, by: [] };
    const others = by.filter((one) => !before.by.some(({ pubkey }) => pubkey === one.pubkey));
    tallies.set(key, {
      shown: before.shown,
      count: before.count + count - (by.length - others.length),
      isOwn: before.isOwn || own !== null,
      by: [...before.by, ...others],
    });
  }
  return [...tallies.values()];
}
