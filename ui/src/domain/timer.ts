// Disappearing messages: the timers on offer, and what remains of a post once others have ended. Pure.
import type { PostView, TopicView } from "../ipc/bindings";
import { isMember } from "./groups";
import { isNotes } from "./names";

const DAY_MS = 24 * 60 * 60_000;
/** Within a day, most messages do not reach members who are seldom online together. */
export const RECOMMENDED_TIMER_MS = 7 * DAY_MS;
export const TIMERS_MS = [DAY_MS, RECOMMENDED_TIMER_MS, 28 * DAY_MS] as const;

/** 0 without a timer. */
export const timerOf = (topic: TopicView | undefined): number => topic?.timer?.duration_ms ?? 0;

/** The write that set the timer, or that switched it off if the user has yet to see that. */
export const timerRevision = (topic: TopicView | undefined): string | undefined =>
  (topic?.timer ?? topic?.timer_change)?.revision;

export const daysOf = (ms: number): number => Math.round((10 * ms) / DAY_MS) / 10;

export const canHaveTimer = (topic: TopicView): boolean =>
  isMember(topic) && (topic.talk === undefined || isNotes(topic) || topic.talk.has_come === true);

/** Decides about a post, or about the line that a reply shows of one. */
export type IsGone = (post: { expires_at?: string } | null | undefined) => boolean;

export const hasEnd: IsGone = (post) => post?.expires_at !== undefined;

export const hasEnded = ({ expires_at: end }: PostView, now: number): boolean =>
  end !== undefined && Date.parse(end) <= now;

/** A post without what it shows of posts that are gone. The same object if there are none. */
export function withoutTraces<T extends PostView>(post: T, isGone: IsGone): T {
  let rest = post;
  if (isGone(post.parent)) rest = { ...rest, parent: { state: "missing", author: null, line: "" } };
  if (post.quote !== null && isGone(post.quote.post))
    rest = { ...rest, quote: { ...post.quote, post: null } };
  return rest;
}

export const remainingPosts = <T extends PostView>(posts: readonly T[], isGone: IsGone): T[] =>
  posts.filter((post) => !isGone(post)).map((post) => withoutTraces(post, isGone));

/** A topic whose last post shows nothing that is gone. The same object if it did not. */
export function remainingTopic(topic: TopicView, isGone: IsGone): TopicView {
  const { last_post: last, ...rest } = topic;
  if (last === undefined) return topic;
  if (isGone(last)) return rest;
  const post = withoutTraces(last, isGone);
  return post === last ? topic : { ...rest, last_post: post };
}
