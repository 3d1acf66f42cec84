// Hands what Rust tells to the stores: one update per store and batch. Collects posts that changed
// and reads them together; reads again what is shown when something was left out.
import { groupOf } from "../domain/groups";
import { paced } from "../domain/pace";
import * as ipc from "../ipc";
import type { AuthorView, NewsBatch, NodeEvent, PostView, TopicView } from "../ipc/bindings";
import { useBookmarks } from "./bookmarks";
import { showCopies } from "./copies";
import { useDevices } from "./devices";
import { saveDrafts } from "./drafts";
import { useEntries } from "./entries";
import { useEntry } from "./entry";
import { useHome } from "./home";
import { useInbox } from "./inbox";
import { openByName } from "./joining";
import { useJoins } from "./joins";
import { useLeft } from "./left";
import { useMembers } from "./members";
import { lookForMentions, useMentions } from "./mentions";
import { migrateNamesToIds } from "./migration";
import { partsOf, type NewsParts, type TopicNews } from "./news-parts";
import { loadPreferences } from "./preferences";
import { applyOperations } from "./operations";
import { useRequests } from "./requests";
import { useRoster } from "./roster";
import { showWaitingInvite } from "./secrets";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";
import { useToasts } from "./toasts";
import { useTopics } from "./topics";
import { useUnheard } from "./unheard";
import { lastTopic, useView } from "./view";

/** After the start, before unread posts are looked through. */
const LOOK_AFTER_MS = 500;
/** How often unread posts are looked through while the window reads again. */
const LOOK_AGAIN_MS = 5_000;
/** How long changed posts are collected before they are read. */
const COLLECT_MS = 100;

let stop: (() => void) | null = null;
let lookTimer: ReturnType<typeof setTimeout> | undefined;
let onAuthor: (author: AuthorView) => void = () => undefined;
let isForMe: (post: PostView) => boolean = () => false;
let ownKey = "";
let ended: () => void = () => undefined;

/** Does this when the node has ended and nothing more will be told. */
export function onEnd(act: () => void): void {
  ended = act;
}

/** Fills the lists and listens, once. Tells who changed their name, and asks which posts are meant
 * for the user. */
export async function begin(
  topics: readonly TopicView[],
  own: string,
  tell: (author: AuthorView) => void,
  isMeant: (post: PostView) => boolean,
): Promise<void> {
  ownKey = own;
  onAuthor = tell;
  isForMe = isMeant;
  migrateNamesToIds(topics);
  useTopics.getState().set(topics);
  const { topic, openTopic } = useView.getState();
  const last = lastTopic();
  const first =
    topics.find((known) => known.id === last) ??
    topics.find((known) => known.unread > 0) ??
    topics[0];
  const opens = topic === null ? first : undefined;
  if (opens !== undefined) openTopic(opens.id);
  stop ??= await ipc.subscribe(applyBatch);
  if (opens !== undefined && groupOf(opens) !== "invites") {
    useTimeline.getState().openAhead(opens.id, opens.unread, own);
  }
  // The timeline comes first.
  useMembers.getState().refresh();
  const firstPosts = useTimeline.getState().readAhead();
  lookTimer = setTimeout(() => {
    if (opens !== undefined) void firstPosts.then(() => useTimeline.getState().fill(opens.id));
    void lookForMentions(useTopics.getState().topics, isForMe);
    void loadPreferences().then(saveDrafts);
    useInbox.getState().refresh();
    useRequests.getState().refresh();
    useLeft.getState().refresh();
    useUnheard.getState().refresh();
    useDevices.getState().refresh();
  }, LOOK_AFTER_MS);
}

/** Forgets the subscription, so that the next start subscribes to another back end. */
export function listenAnew(): void {
  stop?.();
  stop = null;
  clearTimeout(lookTimer);
  lookAgain.cancel();
}

/** The node of an earlier release, to which the window may be attached, sends only the name. */
function withTopicId(event: NodeEvent): NodeEvent {
  if (event.topic === null || event.topic_id !== null) return event;
  const topic = useTopics.getState().topics.find(({ name }) => name === event.topic);
  return { ...event, topic_id: topic?.id ?? event.topic };
}

export function applyBatch(batch: NewsBatch): void {
  applyOperations(batch);
  if (batch.is_over === true) {
    ended();
    return;
  }
  if (batch.named !== undefined) void openByName(batch.named);
  if (batch.has_link === true) void showWaitingInvite();
  if (batch.opens_inbox === true) useView.getState().setInbox(true);
  const parts = partsOf({ ...batch, events: batch.events.map(withTopicId) });
  useTimeline.getState().apply(parts.byTopic);
  useThread.getState().apply(parts.byTopic);
  useHome.getState().apply(parts.byTopic);
  useEntries.getState().apply(parts.byTopic);
  useEntry.getState().apply(parts.byTopic);
  let touchesInbox = parts.touchesInbox || parts.resync.size > 0;
  let touchesPosts = parts.resync.size > 0;
  for (const [topic, news] of parts.byTopic) {
    collect(topic, news);
    const meant = news.posts.filter(isForMe);
    if (meant.length > 0) useMentions.getState().note(topic, meant);
    // A post of mine may have got a reaction, or what was for me may be gone.
    touchesInbox ||= meant.length > 0 || news.changed.size > 0;
    touchesPosts ||= news.changed.size > 0;
    for (const author of news.authors.values()) onAuthor(author);
  }
  if (touchesInbox) useInbox.getState().refresh();
  if (touchesPosts && useView.getState().screen === "bookmarks") {
    useBookmarks.getState().refresh();
  }
  if (parts.touchesRequests || parts.resync.size > 0) useRequests.getState().refresh();
  for (const topic of parts.resync) resyncs.add(topic);
  if (parts.resync.size > 0) void resync();
  if (parts.touchesTopics || parts.resync.size > 0) useTopics.getState().refresh();
  if (parts.touchesPeers) useMembers.getState().refresh();
  if (parts.touchesRosters) useRoster.getState().refresh();
  if (parts.touchesLeft || parts.resync.has(null)) useLeft.getState().refresh();
  if (parts.touchesRosters || parts.touchesLeft) {
    useUnheard.getState().refresh();
    useDevices.getState().refresh();
  }
  if (parts.touchesRequests && useView.getState().isInboxOpen) useJoins.getState().refresh();
  if (parts.touchesPreferences || parts.resync.has(null)) void loadPreferences();
  greet(parts);
  for (const [topic, { live }] of parts.byTopic) {
    const ids = live.filter(({ pubkey }) => pubkey !== ownKey).map(({ id }) => id);
    // Rust decides whether one of them notifies. A failure loses only the notification.
    if (ids.length > 0) void ipc.notify(topic, ids).catch(() => null);
  }
}

const waiting = new Map<string, Set<string>>();

let timer: ReturnType<typeof setTimeout> | null = null;

function readCollected(): void {
  timer = null;
  const collected = [...waiting];
  waiting.clear();
  for (const [topic, ids] of collected) void readSome(topic, [...ids]);
}

function isHeld(topic: string, id: string): boolean {
  const window = useTimeline.getState().timelines[topic]?.window;
  const thread = useThread.getState();
  return (
    window?.posts.some((post) => post.event.id === id) === true ||
    useHome.getState().byTopic[topic]?.posts.some((post) => post.event.id === id) === true ||
    (thread.topic === topic && thread.posts.some((post) => post.event.id === id))
  );
}

/** The posts on screen that quote this one. */
function quotesOf(topic: string, id: string): string[] {
  const { timelines } = useTimeline.getState();
  const thread = useThread.getState();
  const posts = [
    ...(timelines[topic]?.window.posts ?? []),
    ...(useHome.getState().byTopic[topic]?.posts ?? []),
    ...(thread.topic === topic ? thread.posts : []),
  ];
  return posts.filter((post) => post.quote?.id === id).map((post) => post.event.id);
}

function collect(topic: string, news: TopicNews): void {
  if (news.changed.size === 0) return;
  const ids = waiting.get(topic) ?? new Set<string>();
  for (const id of news.changed) {
    if (isHeld(topic, id)) ids.add(id);
    // What quotes it looks otherwise, too.
    for (const quoting of quotesOf(topic, id)) ids.add(quoting);
  }
  if (ids.size === 0) return;
  waiting.set(topic, ids);
  timer ??= setTimeout(readCollected, COLLECT_MS);
}

async function readSome(topic: string, ids: string[]): Promise<void> {
  try {
    showCopies(topic, await ipc.readSome(topic, ids));
  } catch {
    // What is shown stays as it was; the next change reads it again.
  }
}

/** Reads again all that is shown: what happened was not told for a while. */
export async function readAllAgain(): Promise<void> {
  resyncs.add(null);
  useMembers.getState().refresh();
  useRoster.getState().refresh();
  await resync();
}

/** Posts for the user may be among those that were left out. */
const lookAgain = paced(LOOK_AGAIN_MS, () => {
  void ipc.topics().then(
    (topics) => lookForMentions(topics, isForMe),
    // Only marks are missing; the timeline says what is wrong.
    () => undefined,
  );
});

const resyncs = new Set<string | null>();
let isResyncing = false;

/** Reads again what is shown, once for however many were asked meanwhile. */
async function resync(): Promise<void> {
  if (isResyncing) return;
  isResyncing = true;
  while (resyncs.size > 0) {
    const asked = new Set(resyncs);
    resyncs.clear();
    const { opened, reload } = useTimeline.getState();
    const shown = useView.getState().topic;
    for (const topic of opened) {
      if (!asked.has(null) && !asked.has(topic)) continue;
      const leavesOut = await reload(topic);
      if (leavesOut && topic === shown) {
        useToasts.getState().show({ kind: "trying", text: (t) => t.manyAtOnce, key: "many" });
      }
    }
    await useThread.getState().reload();
    if (useView.getState().screen === "home") await useHome.getState().open();
    for (const topic of asked.has(null) ? [null] : asked) {
      await useEntries.getState().reload(topic);
      await useEntry.getState().reload(topic);
    }
  }
  isResyncing = false;
  lookAgain();
}

/** Tells once when the first person comes to the topic on screen. */
function greet(parts: NewsParts): void {
  const shown = useView.getState().topic;
  const arrival = parts.arrivals.find((one) => one.topic === shown);
  if (arrival === undefined) return;
  const topic = useTopics.getState().topics.find((one) => one.id === shown);
  if (topic === undefined || topic.neighbours > 0) return;
  useMembers.getState().announce(arrival, ownKey);
}
