// Which posts the node's count of unread posts stands for, and how far a read mark may go. Pure.
import type { PostView, TopicView } from "../ipc/bindings";
import { writtenAt } from "./post";

/** Two clocks that are both right enough differ by less. */
const CLOCK_SLACK_MS = 10 * 60_000;

/** The number of unread posts after the read mark. Only these decide where a topic opens. */
export const unreadAfterMark = (topic: Pick<TopicView, "unread" | "late"> | undefined): number =>
  (topic?.unread ?? 0) - (topic?.late ?? 0);

/** Whether the node counts this post as unread while it lies after the read mark. */
export const canBeUnread = (post: PostView, own: string | null): boolean =>
  post.event.pubkey !== own && post.deleted_at === null && post.hidden_by === undefined;

export const isInFuture = (at: number, now: number): boolean => at > now + CLOCK_SLACK_MS;

/**
 * Whether this device wrote the post while its clock was ahead. Such a post stands last, and new posts
 * arrive above it. A read mark on it would make all of them late.
 */
export const isDatedAhead = (post: PostView, now: number): boolean =>
  post.delivery !== undefined && isInFuture(writtenAt(post), now);

/** The last of these posts that is not dated ahead. */
export const newestOf = (posts: readonly PostView[], now: number): PostView | undefined =>
  posts.findLast((post) => !isDatedAhead(post, now));
