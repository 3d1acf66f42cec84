// Which of the user's posts carry a mark or words about who has them. Pure. The node decides who has a post.
import type { DeliveryView, PostView, Reach, ReadView } from "../ipc/bindings";
import { filesOf } from "./files";
import { writtenAt } from "./post";

/** The mark of a post. `mailbox` stands between `waiting` and `somebody`. */
export type Mark = Reach | "mailbox";

export const markOf = ({ reach, is_in_mailbox }: DeliveryView): Mark =>
  reach === "waiting" && is_in_mailbox === true ? "mailbox" : reach;

/** A deletion shows its mark only until it has arrived. */
export function markOn(post: PostView | undefined): Mark | undefined {
  if (post?.delivery === undefined) return undefined;
  const { reach, people } = post.delivery;
  const hasArrived = reach === (people === null ? "somebody" : "everybody") || people === 0;
  return post.deleted_at !== null && hasArrived ? undefined : markOf(post.delivery);
}

/** When a post got its present form: by its deletion, its latest edit, or its writing. */
export function changedAt(post: PostView): number {
  const at = post.deleted_at ?? post.edited?.at;
  return Math.max(writtenAt(post), at === undefined ? 0 : Date.parse(at));
}

/** Whether a post is in the mailbox without its files, and nobody else has them. */
export const leavesFilesBehind = (post: PostView): boolean =>
  markOn(post) === "mailbox" && filesOf(post).length > 0 && post.delivery?.files !== "in_mailbox";

/**
 * Whether a post shows its mark. `neighbour` is the next post of its group towards the one that has
 * the time: it speaks for both while their states are the same.
 */
export const showsMark = (post: PostView, neighbour: PostView | undefined): boolean =>
  markOn(post) !== undefined && markOn(post) !== markOn(neighbour);

/** The user's posts that nobody has answered. */
export type Unanswered = {
  /** The id of the last one that arrived. */
  arrived: string | null;
  /** The id of the last one that is in the mailbox, and has not arrived. */
  inMailbox: string | null;
  /** The id of the last one that waits on this device. */
  waiting: string | null;
  /** When the one that has waited longest was written or changed. */
  waitingSince: number | null;
};

/**
 * Looks at the user's posts after the last post of anybody else, and at earlier ones whose edit or
 * deletion has not arrived. `posts` is oldest first.
 */
export function unansweredIn(posts: readonly PostView[], own: string): Unanswered {
  const answered = posts.findLastIndex((post) => post.event.pubkey !== own);
  const mine = posts.filter((post, index) => index > answered || changedAt(post) > writtenAt(post));
  const waiting = mine.filter((post) => markOn(post) === "waiting");
  const arrived = posts
    .slice(answered + 1)
    .findLast((post) => markOn(post) === "somebody" || markOn(post) === "everybody");
  return {
    arrived: arrived?.event.id ?? null,
    inMailbox: mine.findLast((post) => markOn(post) === "mailbox")?.event.id ?? null,
    waiting: waiting.at(-1)?.event.id ?? null,
    waitingSince: waiting.length === 0 ? null : Math.min(...waiting.map(changedAt)),
  };
}

export const hasRead = (mark: ReadView, post: PostView): boolean =>
  post.deleted_at === null && changedAt(post) <= Date.parse(mark.until);

/** The user's last post that each reader has read, by its id, with how many have read it. */
export function readersOf(
  posts: readonly PostView[],
  own: string,
  marks: readonly ReadView[],
): ReadonlyMap<string, number> {
  const readers = new Map<string, number>();
  for (const mark of marks) {
    const last = posts.findLast((post) => post.event.pubkey === own && hasRead(mark, post));
    if (last === undefined) continue;
    readers.set(last.event.id, marks.filter((one) => hasRead(one, last)).length);
  }
  return readers;
}
