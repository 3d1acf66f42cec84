// Which of the user's posts carry a mark or words about who has them. Pure. The node decides who has a post.
import type { DeliveryView, PostView, Reach, ReadView } from "../ipc/bindings";
import { filesOf } from "./files";
import { writtenAt } from "./post";

/** The mark of a post. `mailbox` stands between `waiting` and `somebody`. */
export type Mark = Reach | "mailbox";

export const markOf = ({ reach, is_in_mailbox }: DeliveryView): Mark =>
  reach === "waiting" && is_in_mailbox === true ? "mailbox" : reach;

const markOn = (post: PostView | undefined): Mark | undefined =>
  post?.deleted_at === null && post.delivery !== undefined ? markOf(post.delivery) : undefined;

/** Whether a post is in the mailbox, which takes no files, and nobody else has its files. */
export const leavesFilesBehind = (post: PostView): boolean =>
  markOn(post) === "mailbox" && filesOf(post).length > 0;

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
  /** When the first one that waits was written. */
  waitingSince: number | null;
};

/** Looks at the user's posts after the last post of anybody else. `posts` is oldest first. */
export function unansweredIn(posts: readonly PostView[], own: string): Unanswered {
  const mine = posts.slice(posts.findLastIndex((post) => post.event.pubkey !== own) + 1);
  const waiting = mine.filter((post) => markOn(post) === "waiting");
  const arrived = mine.findLast(
    (post) => markOn(post) === "somebody" || markOn(post) === "everybody",
  );
  return {
    arrived: arrived?.event.id ?? null,
    inMailbox: mine.findLast((post) => markOn(post) === "mailbox")?.event.id ?? null,
    waiting: waiting.at(-1)?.event.id ?? null,
    waitingSince: waiting[0] === undefined ? null : writtenAt(waiting[0]),
  };
}

export const hasRead = (mark: ReadView, post: PostView): boolean =>
  writtenAt(post) <= Date.parse(mark.until);

/** The user's last post that each reader has read, by its id, with how many have read it. */
export function readersOf(
  posts: readonly PostView[],
  own: string,
  marks: readonly ReadView[],
): ReadonlyMap<string, number> {
  const readers = new Map<string, number>();
  for (const mark of marks) {
    const last = posts.findLast(
      (post) => post.event.pubkey === own && post.deleted_at === null && hasRead(mark, post),
    );
    if (last === undefined) continue;
    readers.set(last.event.id, marks.filter((one) => hasRead(one, last)).length);
  }
  return readers;
}
