// Begins to show a profile that is open: the list, the first posts, then the rest. Follows the node's events from
// then on.
import { isConversation, isNotLetIn } from "../../domain/groups";
import { unreadAfterMark } from "../../domain/unread";
import * as ipc from "../../ipc";
import type { NewsBatch, NodeEvent, PostView, TopicView } from "../../ipc/bindings";
import { applyOperations } from "../devices/operations";
import { watchArrivals } from "../people/members";
import { watchEnds } from "../posts/ending";
import { lookForMentions, watchMentions } from "../posts/mentions";
import { showPostById } from "../posts/navigation";
import { useTimeline } from "../posts/timeline";
import { watchMoves } from "../private/moves";
import { showWaitingInvite } from "../private/secrets";
import { watchFounders } from "../topics/community";
import { openByName } from "../topics/joining";
import { knowNotes } from "../topics/notes";
import { useTopics } from "../topics/topics";
import { isPhone } from "./device";
import { migrateNamesToIds } from "./migration";
import { publishEvents } from "./news";
import { afterPaint } from "./paint";
import { startQueries } from "./queries";
import { lastTopic, useView, whenNoDialogIsOpen } from "./view";
import { watchGoneTopics } from "../topics/gone";

/** The least time from the start until the queries that the first posts do not need. */
const LATER_MS = 500;

/** How to end what `begin` has started. Null before it. */
let stops: (() => void)[] | null = null;
let onEnd: () => void = () => undefined;

/** Fills the list, and opens a topic beside it if none is open. */
export function showTopics(topics: readonly TopicView[], own: string): void {
  knowNotes(own);
  useTopics.getState().set(topics);
  const { screen, topic, isInboxOpen, openTopic } = useView.getState();
  const last = topics.find(({ id }) => id === lastTopic());
  // Only the user opens a topic that they have marked as unread, and no other opens in its place.
  const unmarked = topics.filter((known) => known.is_marked_unread !== true);
  const first = last ?? unmarked.find((known) => known.unread > 0) ?? unmarked[0];
  // A phone begins with the list.
  if (topic !== null || isPhone() || first === undefined || first.is_marked_unread === true) return;
  if (screen === "topic" && !isInboxOpen) openTopic(first.id);
  // The address has named another page, such as the settings. The topic waits behind it.
  else useView.setState({ topic: first.id });
}

/** Begins to read the timeline that the first screen will show. Returns its topic if it did. */
function readFirstTimeline(topics: readonly TopicView[], own: string): string | null {
  const { screen, tab, topic: id } = useView.getState();
  const topic = topics.find((known) => known.id === id);
  if (screen !== "topic" || tab !== "timeline") return null;
  if (topic === undefined || isNotLetIn(topic)) return null;
  return useTimeline.getState().openAhead(topic.id, unreadAfterMark(topic), own) ? topic.id : null;
}

/** Fills the lists and listens. `ended` is called when the node has ended and nothing more will be told. */
export async function begin(
  told: readonly TopicView[],
  own: string,
  isForMe: (post: PostView) => boolean,
  ended: () => void,
): Promise<void> {
  onEnd = ended;
  // The status counts everybody's posts, also where the user follows a founder.
  const hasFounder = told.some(({ founder }) => founder !== undefined);
  const topics = hasFounder ? await ipc.topics().catch(() => told) : told;
  migrateNamesToIds(topics);
  showTopics(topics, own);
  listenAnew();
  const started = (stops = [await ipc.subscribe(applyBatch)]);
  // The timeline comes first.
  const firstTopic = readFirstTimeline(topics, own);
  const watchers = [watchMoves(own), watchArrivals(own), watchMentions(isForMe)];
  started.push(...watchers, watchFounders(), watchGoneTopics(), watchEnds());
  startQueries("first");
  // The status, from which these topics come, lacks their last posts.
  if (topics.some(isConversation)) useTopics.getState().refresh();
  const readTheRest = () => {
    // The node may have ended meanwhile.
    if (stops !== started) return;
    if (firstTopic !== null) void useTimeline.getState().fill(firstTopic);
    void lookForMentions(useTopics.getState().topics, isForMe);
    startQueries("later");
  };
  const firstPosts = useTimeline.getState().readAhead();
  setTimeout(() => void firstPosts.then(afterPaint).then(readTheRest), LATER_MS);
}

/** Forgets the subscription, so that the next start subscribes to another back end. */
export function listenAnew(): void {
  for (const stop of stops ?? []) stop();
  stops = null;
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
  if (batch.is_over === true) return onEnd();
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
  publishEvents(batch.events.map(withDoubt));
}
