// What follows from a move to a private topic that replaces another. Pure.
import type { PostView, TopicId, TopicView } from "../ipc/bindings";

/** Whether the post was written before the move. It can only be read. */
export const isEarlier = (post: PostView): boolean => post.earlier_topic_id !== undefined;

/** Whether the user wrote the post. One that a thief may have written in their name does not count. */
export const isOwnPost = (post: PostView, own: string | null | undefined): boolean =>
  post.event.pubkey === own && post.is_doubtful !== true;

/** The topic from which the user has moved to this one. */
export const predecessorOf = ({ replaces }: TopicView): TopicId | undefined =>
  replaces?.state === "moved" ? replaces.topic_id : undefined;

/** The topic to which the user has moved from `old`. */
export const successorOf = (topics: readonly TopicView[], old: TopicId): TopicView | undefined =>
  topics.find((topic) => predecessorOf(topic) === old);
