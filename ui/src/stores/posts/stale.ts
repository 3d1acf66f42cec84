// Finds the posts on screen that events have outdated, and reads them again in batches. Events say that
// something changed; only a read gives a post's reactions, its parent and who has it.
import { create } from "zustand";
import { markOn } from "../../domain/delivery";
import { isPicture } from "../../domain/files";
import { timerRevision } from "../../domain/timer";
import { PAGE } from "../../domain/window";
import * as ipc from "../../ipc";
import type { PostView } from "../../ipc/bindings";
import { dropPosts, showCopies } from "./copies";
import { useHome } from "./home";
import {
  onGap,
  onNews,
  onOvertakingNews,
  withAllNews,
  type News,
  type TopicNews,
} from "../app/news";
import { useView } from "../app/view";
import { destinationOf, useDrafts } from "../writing/drafts";
import { useSearch } from "./search";
import { useTopics } from "../topics/topics";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";

/** How long outdated posts are collected before they are read. */
const COLLECT_MS = 100;

/** The ids of the posts that wait to be read, by topic. */
export const useStale = create<Readonly<Record<string, ReadonlySet<string>>>>(() => ({}));

export function heldIn(topic: string): PostView[] {
  const thread = useThread.getState();
  return [
    ...(useTimeline.getState().timelines[topic]?.window.posts ?? []),
    ...(useHome.getState().byTopic[topic]?.posts ?? []),
    ...(thread.topic === topic ? thread.posts : []),
  ];
}

/** The posts that components hold in their own state. */
const watched = new Set<{ topic: string; posts: readonly PostView[] }>();

/** Has these posts read again when they change, until the returned function is called. */
export function watchPosts(topic: string, posts: readonly PostView[]): () => void {
  const held = { topic, posts };
  watched.add(held);
  return () => void watched.delete(held);
}

/** The posts that are shown outside of a timeline. They are read again only to learn of their deletion. */
function shownElsewhere(topic: string): PostView[] {
  const { overlay } = useView.getState();
  const targets = Object.entries(useDrafts.getState().targets);
  return [
    ...useSearch.getState().found.filter((post) => post.topic_id === topic),
    ...targets.flatMap(([key, post]) => (destinationOf(key).topic === topic ? [post] : [])),
    ...(overlay !== null && "post" in overlay && overlay.topic === topic ? [overlay.post] : []),
    ...[...watched].flatMap((held) => (held.topic === topic ? held.posts : [])),
  ];
}

/** Whether the mark of an own post may have changed with who has its files. */
const hasOtherHolders = ({ delivery, files = [] }: PostView, news: TopicNews): boolean =>
  delivery !== undefined &&
  files.some((file) => {
    const now = news.files.get(file.id) ?? file;
    return now.held_by !== file.held_by || now.unconfirmed_since !== file.unconfirmed_since;
  });

/** Whether the edit or the deletion of an own post may have come further. The page knows no deletion's id. */
const hasChangeMoved = (post: PostView, { states }: TopicNews): boolean =>
  post.deleted_at === null
    ? post.edited !== null && states.has(post.edited.id)
    : states.size > 0 && markOn(post) !== undefined;

function collectStale(topic: string, news: TopicNews): void {
  const { changed, states, files, hasOtherMembers } = news;
  if (changed.size + states.size + files.size + news.posts.length === 0 && !hasOtherMembers) return;
  const arrived = new Set(news.posts.map((post) => post.event.id));
  const isStale = ({ event: { id }, reply, quote, delivery, is_doubtful }: PostView) =>
    changed.has(id) ||
    (is_doubtful === true && arrived.has(id)) ||
    states.has(id) ||
    (quote !== null && changed.has(quote.id)) ||
    (reply !== null &&
      (arrived.has(id) || arrived.has(reply.parent) || changed.has(reply.parent))) ||
    (delivery !== undefined && (hasOtherMembers || arrived.has(id)));
  // The small copy of a picture may have come before its post.
  const mayHaveCopies = ({ event: { id }, files = [] }: PostView) =>
    arrived.has(id) && files.some(isPicture);
  const known = useTopics.getState().topics.find(({ id }) => id === topic);
  const mayHaveMissedTimer = ({ event: { id }, expires_at }: PostView) =>
    arrived.has(id) && expires_at === undefined && timerRevision(known) !== undefined;
  const stale = heldIn(topic).filter(
    (post) =>
      isStale(post) ||
      hasChangeMoved(post, news) ||
      mayHaveCopies(post) ||
      mayHaveMissedTimer(post) ||
      hasOtherHolders(post, news),
  );
  collect(topic, [...stale, ...shownElsewhere(topic).filter(({ event }) => changed.has(event.id))]);
}

const collectAllStale = (news: News) => news.forEach((part, topic) => collectStale(topic, part));

// The stores that this file imports have applied the news by then.
onNews(collectAllStale);
// An event may concern a post that was still on its way.
onOvertakingNews(collectAllStale);

// Any of the missed events may have been a deletion.
onGap((topic) => {
  for (const { id } of useTopics.getState().topics) {
    if (topic === null || topic === id) collect(id, shownElsewhere(id));
  }
});

function collect(topic: string, stale: readonly PostView[]): void {
  if (stale.length === 0) return;
  const waiting = useStale.getState();
  if (Object.keys(waiting).length === 0) setTimeout(readCollected, COLLECT_MS);
  const ids = [...(waiting[topic] ?? []), ...stale.map((post) => post.event.id)];
  useStale.setState({ [topic]: new Set(ids) });
}

function readCollected(): void {
  const collected = Object.entries(useStale.getState());
  useStale.setState({}, true);
  for (const [topic, ids] of collected) void readAgain(topic, [...ids]);
}

/** Reads a page at a time, the newest posts first. */
async function readAgain(topic: string, ids: string[]): Promise<void> {
  try {
    while (ids.length > 0) {
      const asked = ids.splice(-PAGE);
      const [read] = await withAllNews(() => ipc.readSome(topic, asked));
      showCopies(topic, read);
      const gone = new Set(asked);
      for (const post of read) gone.delete(post.event.id);
      if (gone.size > 0) dropPosts(topic, gone);
    }
  } catch {
    // What is shown stays as it was; the next change reads it again.
  }
}
