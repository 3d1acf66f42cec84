// Hands what Rust tells to the stores: one update per store and batch. Reads again what is shown
// when something was left out.
import { groupOf, isConversation } from "../../domain/groups";
import { successorOf } from "../../domain/moves";
import { paced } from "../../domain/pace";
import { unreadAfterMark } from "../../domain/unread";
import * as ipc from "../../ipc";
import type { AuthorView, NewsBatch, NodeEvent, PostView, TopicView } from "../../ipc/bindings";
import { useBookmarks } from "../posts/bookmarks";
import {
  refreshCommunities,
  refreshCommunity,
  useCommunities,
  watchFounders,
} from "../topics/community";
import { useContacts } from "../people/contacts";
import { isPhone } from "./device";
import { useBackups } from "../devices/backups";
import { useDevices } from "../devices/devices";
import { saveDrafts } from "../writing/drafts";
import { recordOwnPosts } from "../writing/outbox";
import { useEntries } from "../entries/entries";
import { useEntry } from "../entries/entry";
import { applyProgress, refreshFiles } from "../files/files";
import { useGallery } from "../files/gallery";
import { useHasEntries } from "../entries/has-entries";
import { watchEnds } from "../posts/ending";
import { useHome } from "../posts/home";
import { countNew, useInbox } from "../posts/inbox";
import { openByName } from "../topics/joining";
import { useJoins } from "../private/joins";
import { useKeyRequests } from "../private/key-requests";
import { useLeft } from "../topics/left";
import { useMembers } from "../people/members";
import { lookForLateMentions, lookForMentions, useMentions } from "../posts/mentions";
import { migrateNamesToIds } from "./migration";
import { watchMoves } from "../private/moves";
import { partsOf, type NewsParts, type TopicNews } from "./news-parts";
import { afterPaint } from "./paint";
import { knowNotes } from "../topics/notes";
import { usePhotos } from "../people/photos";
import { usePins } from "../posts/pins";
import { showPostById } from "../posts/navigation";
import { loadPreferences } from "../topics/preferences";
import { applyOperations } from "../devices/operations";
import { usePresence } from "../people/presence";
import { useRequests } from "../private/requests";
import { useRoom } from "../files/room";
import { useRoster } from "../private/roster";
import { showWaitingInvite } from "../private/secrets";
import {
  collectShownElsewhere,
  collectStale,
  hasChangeMoved,
  hasOtherHolders,
} from "../posts/stale";
import { useThread } from "../posts/thread";
import { useTimeline } from "../posts/timeline";
import { useToasts, whileIn } from "./toasts";
import { useTopics } from "../topics/topics";
import { useUnheard } from "../private/unheard";
import { lastTopic, useView, whenNoDialogIsOpen } from "./view";

/** After the start, before unread posts are looked through. */
const LOOK_AFTER_MS = 500;
/** How often unread posts are looked through while the window reads again. */
const LOOK_AGAIN_MS = 5_000;

let stop: (() => void) | null = null;
let stopWatching: (() => void) | null = null;
let stopWatchingLate: (() => void) | null = null;
let stopWatchingMoves: (() => void) | null = null;
let stopWatchingEnds: (() => void) | null = null;
let lookTimer: ReturnType<typeof setTimeout> | undefined;
let onAuthor: (author: AuthorView) => void = () => undefined;
let isForMe: (post: PostView) => boolean = () => false;
let ownKey = "";
let ended: () => void = () => undefined;

/** Does this when the node has ended and nothing more will be told. */
export function onEnd(act: () => void): void {
  ended = act;
}

/** Fills the list, and opens a topic beside it if none is open. */
export function showTopics(topics: readonly TopicView[], own: string): void {
  knowNotes(own);
  useTopics.getState().set(topics);
  const { screen, topic, isInboxOpen, openTopic } = useView.getState();
  const last = lastTopic();
  // Only the user opens a topic that they have marked as unread.
  const unmarked = topics.filter((known) => known.is_marked_unread !== true);
  const first =
    unmarked.find((known) => known.id === last) ??
    unmarked.find((known) => known.unread > 0) ??
    unmarked[0];
  // A phone begins with the list.
  if (topic !== null || isPhone() || first === undefined) return;
  if (screen === "topic" && !isInboxOpen) openTopic(first.id);
  // The address has named another page, such as the settings. The topic waits behind it.
  else useView.setState({ topic: first.id });
}

/** Begins to read the timeline that the first screen will show. Returns its topic if it did. */
function readFirstTimeline(topics: readonly TopicView[], own: string): string | null {
  const { screen, tab, topic: id } = useView.getState();
  const topic = topics.find((known) => known.id === id);
  if (screen !== "topic" || tab !== "timeline") return null;
  if (topic === undefined || groupOf(topic) === "invites") return null;
  return useTimeline.getState().openAhead(topic.id, unreadAfterMark(topic), own) ? topic.id : null;
}

/** Fills the lists and listens, once. Tells who changed their name, and asks which posts are meant
 * for the user. */
export async function begin(
  told: readonly TopicView[],
  own: string,
  tell: (author: AuthorView) => void,
  isMeant: (post: PostView) => boolean,
): Promise<void> {
  ownKey = own;
  onAuthor = tell;
  isForMe = isMeant;
  // The status counts everybody's posts, also where the user follows a founder.
  const hasFounder = told.some(({ founder }) => founder !== undefined);
  const topics = hasFounder ? await ipc.topics().catch(() => told) : told;
  migrateNamesToIds(topics);
  showTopics(topics, own);
  stop ??= await ipc.subscribe(applyBatch);
  const firstTopic = readFirstTimeline(topics, own);
  // The timeline comes first.
  stopWatching ??= watchFounders();
  stopWatchingLate ??= watchLateMentions();
  stopWatchingMoves ??= watchMoves(own);
  stopWatchingEnds ??= watchEnds();
  useMembers.getState().refresh();
  useContacts.getState().refresh();
  usePresence.getState().refresh();
  usePhotos.getState().refresh();
  // The status, from which these topics come, lacks their last posts.
  if (topics.some(isConversation)) useTopics.getState().refresh();
  const firstPosts = useTimeline.getState().readAhead();
  const subscription = stop;
  lookTimer = setTimeout(() => {
    void firstPosts.then(afterPaint).then(() => {
      // The node may have ended meanwhile.
      if (stop === subscription) readAfterFirstPosts(firstTopic);
    });
  }, LOOK_AFTER_MS);
}

/** Reads what the first posts do not need. On a slow phone it would delay them. */
function readAfterFirstPosts(firstTopic: string | null): void {
  if (firstTopic !== null) void useTimeline.getState().fill(firstTopic);
  void lookForMentions(useTopics.getState().topics, isForMe);
  void loadPreferences().then(saveDrafts);
  useInbox.getState().refresh();
  useRequests.getState().refresh();
  useLeft.getState().refresh();
  useUnheard.getState().refresh();
  useDevices.getState().refresh();
  useKeyRequests.getState().refresh();
  useRoom.getState().refresh();
}

/** Forgets the subscription, so that the next start subscribes to another back end. */
export function listenAnew(): void {
  stop?.();
  stop = null;
  stopWatching?.();
  stopWatching = null;
  stopWatchingLate?.();
  stopWatchingLate = null;
  stopWatchingMoves?.();
  stopWatchingMoves = null;
  stopWatchingEnds?.();
  stopWatchingEnds = null;
  clearTimeout(lookTimer);
  lookAgain.cancel();
}

/** An event does not say whether a thief may have written its post. It counts as such until it is read again. */
function withDoubt(event: NodeEvent): NodeEvent {
  if (event.type !== "post" || event.arrival === "local") return event;
  const topic = useTopics.getState().topics.find(({ id }) => id === event.topic_id);
  return topic?.replaced?.by.pubkey === event.event.pubkey
    ? { ...event, is_doubtful: true }
    : event;
}

export function applyBatch(batch: NewsBatch): void {
  applyOperations(batch);
  if (batch.is_over === true) {
    ended();
    return;
  }
  if (batch.named !== undefined) void openByName(batch.named);
  if (batch.has_link === true) void showWaitingInvite();
  if (batch.asks_before_closing === true) useView.getState().setOverlay({ kind: "closing" });
  if (batch.opens_inbox === true) useView.getState().setInbox(true);
  if (batch.opens_post !== undefined) {
    const { topic_id, id } = batch.opens_post;
    whenNoDialogIsOpen(() => {
      showPostById(topic_id, id);
    });
  }
  const parts = partsOf({ ...batch, events: batch.events.map(withDoubt) });
  useTimeline.getState().apply(parts.byTopic);
  useThread.getState().apply(parts.byTopic);
  useHome.getState().apply(parts.byTopic);
  useEntries.getState().apply(parts.byTopic);
  useEntry.getState().apply(parts.byTopic);
  useGallery.getState().apply(parts.byTopic);
  let touchesInbox = parts.touchesInbox || parts.resync.size > 0;
  let touchesPosts = parts.resync.size > 0;
  for (const [topic, news] of parts.byTopic) {
    applyProgress(topic, [...news.files.values()]);
    // The files of earlier posts are shown in the new topic.
    const successor = successorOf(useTopics.getState().topics, topic);
    if (successor !== undefined) applyProgress(successor.id, [...news.files.values()]);
    if (news.files.size > 0 || news.posts.some((post) => post.files !== undefined)) {
      useRoom.getState().refresh();
    }
    collectStale(topic, news);
    recordOwnPosts(topic, news.posts);
    // A pin may come before its post.
    if (topic === usePins.getState().topic && news.changed.size + news.posts.length > 0) {
      usePins.getState().refresh();
    }
    // The panel shows the names of hosts.
    if (useCommunities.getState().byTopic[topic] !== undefined && news.authors.size > 0) {
      refreshCommunity(topic, false);
    }
    if (touchesLastPost(topic, news) || touchesCounts(topic, news)) useTopics.getState().refresh();
    if (news.entries.length > 0) useHasEntries.getState().record(topic);
    const meant = news.posts.filter(isForMe);
    if (meant.length > 0) useMentions.getState().record(topic, meant);
    // A post of mine may have got a reaction, or what was for me may be gone.
    touchesInbox ||= meant.length > 0 || news.changed.size > 0;
    touchesPosts ||= news.changed.size > 0;
    for (const author of news.authors.values()) onAuthor(author);
  }
  // An item is no longer new once its post was read in its topic.
  touchesInbox ||= parts.touchesReadMarks && countNew(useInbox.getState()) > 0;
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
  if (parts.touchesRequests || parts.resync.size > 0) useKeyRequests.getState().refresh();
  if (parts.touchesRequests && useView.getState().isInboxOpen) useJoins.getState().refresh();
  if (parts.touchesPreferences || parts.resync.has(null)) void loadPreferences();
  for (const [topic, hasOtherPosts] of parts.communities) refreshCommunity(topic, hasOtherPosts);
  if (parts.touchesInbox) refreshCommunities();
  refreshPeople(parts);
  greet(parts);
}

/** Reads the people of private topics again, and the topics, which carry their names. */
function refreshPeople(parts: NewsParts): void {
  const { contacts, refresh } = useContacts.getState();
  const isRenamed = [...parts.byTopic.values()].some(({ authors }) =>
    [...authors.keys()].some((pubkey) => pubkey === ownKey || contacts?.has(pubkey) === true),
  );
  const isLost = parts.resync.size > 0;
  if (isRenamed || isLost || parts.touchesNames || parts.touchesMembers || parts.touchesLeft) {
    refresh();
    useTopics.getState().refresh();
  }
  if (parts.touchesPhotos || isLost || parts.touchesMembers || parts.touchesLeft) {
    usePhotos.getState().refresh();
  }
  if (isRenamed) useRoster.getState().refresh();
  if (parts.touchesPresence || isLost) usePresence.getState().refresh();
}

/** Whether the post in the topic's row of the list was edited, deleted or confirmed. */
function touchesLastPost(topic: string, news: TopicNews): boolean {
  const last = useTopics.getState().topics.find((one) => one.id === topic)?.last_post;
  if (last === undefined) return false;
  const { id } = last.event;
  return (
    news.changed.has(id) ||
    news.states.has(id) ||
    hasChangeMoved(last, news) ||
    hasOtherHolders(last, news)
  );
}

/**
 * Whether an unread post or an own one that has missed the timer may have been deleted, or one that is dated ahead
 * replaced or confirmed.
 */
function touchesCounts(topic: string, news: TopicNews): boolean {
  const known = useTopics.getState().topics.find((one) => one.id === topic);
  if (known?.timer_change?.missed_posts?.some((id) => news.changed.has(id)) === true) return true;
  if (known?.dated_ahead !== undefined) return news.changed.size + news.states.size > 0;
  return known !== undefined && known.unread > 0 && news.changed.size > 0;
}

/** Follows the mentions among late posts, until the returned function is called. */
const watchLateMentions = () =>
  useTopics.subscribe(({ topics }, before) => {
    const counts = new Map(before.topics.map(({ id, late }) => [id, late]));
    for (const topic of topics) {
      if (topic.late !== counts.get(topic.id)) void lookForLateMentions(topic, isForMe);
    }
  });

/** Reads again all that is shown: what happened was not told for a while. */
export async function readAllAgain(): Promise<void> {
  resyncs.add(null);
  useMembers.getState().refresh();
  useRoster.getState().refresh();
  useContacts.getState().refresh();
  usePresence.getState().refresh();
  usePhotos.getState().refresh();
  await resync();
}

/** Repeats what may have failed while a browser could not reach its node. The stream replays the events. */
export async function catchUp(own: string): Promise<void> {
  const { timelines, open } = useTimeline.getState();
  for (const [topic, { error, isLoaded }] of Object.entries(timelines)) {
    if (error === null) continue;
    const unread = unreadAfterMark(useTopics.getState().topics.find(({ id }) => id === topic));
    if (isLoaded) useTimeline.getState().clearError(topic);
    else if (topic === useView.getState().topic) void open(topic, unread, own);
  }
  useTopics.getState().refresh();
  useInbox.getState().refresh();
  useRequests.getState().refresh();
  void useBackups.getState().loadUnsaved();
  void loadPreferences().then(saveDrafts);
  await readAllAgain();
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
    if (shown !== null) void useHasEntries.getState().load(shown);
    for (const topic of opened) {
      if (!asked.has(null) && !asked.has(topic)) continue;
      const leavesOut = await reload(topic);
      if (leavesOut && topic === shown) {
        useToasts
          .getState()
          .show({ kind: "trying", text: (t) => t.manyAtOnce, key: "many", lasts: whileIn(topic) });
      }
    }
    for (const { id } of useTopics.getState().topics) {
      if (asked.has(null) || asked.has(id)) collectShownElsewhere(id);
    }
    refreshFiles();
    refreshCommunities();
    usePins.getState().refresh();
    useRoom.getState().refresh();
    if (asked.has(null) || asked.has(useGallery.getState().topic)) useGallery.getState().reload();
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

/** Tells once when the first person comes to the public topic on screen. Others have the dot. */
function greet(parts: NewsParts): void {
  const shown = useView.getState().topic;
  const arrival = parts.arrivals.find((one) => one.topic === shown);
  if (arrival === undefined) return;
  const topic = useTopics.getState().topics.find((one) => one.id === shown);
  if (topic?.visibility !== "public" || topic.neighbours > 0) return;
  useMembers.getState().announce(arrival, ownKey);
}
