// The messages of a talk that has not opened: its first ones, and the posts of the person who asked.
import type { FirstLine, PostView, RequestView, TopicView } from "../ipc/bindings";
import { filesOf } from "./files";
import { textOf } from "./post";

const NONE: readonly FirstLine[] = [];

export const firstMessagesOf = (topic: TopicView): readonly FirstLine[] =>
  topic.talk?.lines ?? NONE;

/** The unread posts and first messages of a topic. */
export const unreadIn = (topic: TopicView): number =>
  topic.unread + firstMessagesOf(topic).filter((message) => message.is_new).length;

/** What a topic adds to a sum of unread messages. One that is only marked as unread adds one. */
export const countedIn = (topic: TopicView): number =>
  Math.max(unreadIn(topic), topic.is_marked_unread === true ? 1 : 0);

/** The messages of a request, or one for the request itself. */
export const unreadOf = ({ lines: messages = [] }: RequestView): number =>
  Math.max(1, messages.filter((message) => message.is_new).length);

/** Whether the user has asked, and the other has answered without being in yet. */
export const isAnsweredEarly = (topic: TopicView): boolean =>
  topic.talk?.has_come === false && !topic.talk.is_over && firstMessagesOf(topic).length > 0;

/** First messages and posts as one conversation, oldest first. */
export function withPosts(messages: readonly FirstLine[], posts: readonly PostView[]): FirstLine[] {
  const shown = posts.filter((post) => post.deleted_at === null).map(asFirstMessage);
  return [...messages, ...shown].sort((one, other) => Date.parse(one.at) - Date.parse(other.at));
}

function asFirstMessage(post: PostView): FirstLine {
  const { id, created_at, tags } = post.event;
  const ms = Number(tags.find(([name]) => name === "ms")?.[1]) || 0;
  return {
    id,
    author: post.author,
    at: new Date(created_at * 1000 + ms).toISOString(),
    text: textOf(post),
    files: filesOf(post).length,
    is_cut: false,
    is_new: false,
  };
}

/**
 * Where first messages stand among posts, which are given by their times, oldest first. The key is the index of the
 * post that they follow, and -1 for those before all posts. A message beyond a side that has more posts is left out.
 */
export function placedAmong(
  messages: readonly FirstLine[],
  times: readonly number[],
  { hasOlder, hasNewer }: { hasOlder: boolean; hasNewer: boolean },
): ReadonlyMap<number, readonly FirstLine[]> {
  const places = new Map<number, FirstLine[]>();
  for (const message of messages) {
    const after = times.findLastIndex((at) => at <= Date.parse(message.at));
    if ((hasOlder && after === -1) || (hasNewer && after === times.length - 1)) continue;
    places.set(after, [...(places.get(after) ?? []), message]);
  }
  return places;
}
