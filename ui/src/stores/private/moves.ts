// Keeps the screen in step with moves to recreated topics, on whichever screen of this node the user makes them.
// Must never move the user unasked: a thief can offer a move too.
import { create } from "zustand";
import { predecessorOf, successorOf } from "../../domain/moves";
import { timerRevision } from "../../domain/timer";
import { unreadAfterMark } from "../../domain/unread";
import * as ipc from "../../ipc";
import type { AppError, MoveOfferView, TopicId, TopicView } from "../../ipc/bindings";
import { newId } from "../../ipc/id";
import { useGallery } from "../files/gallery";
import { usePins } from "../posts/pins";
import { forgetSeen } from "../posts/seen";
import { useThread } from "../posts/thread";
import { useTimeline } from "../posts/timeline";
import { useTopics } from "../topics/topics";
import { useToasts } from "../app/toasts";
import { useView } from "../app/view";
import { changeMessage, useOutbox } from "../writing/outbox";

/** The moves that the node will make by itself: the old topic, by the id of the new one. */
export const useAgreedMoves = create<Readonly<Record<TopicId, TopicId>>>(() => ({}));

/** Has the node move from `old` as soon as `topic` offers that. After a failure the user is asked again then. */
export async function agreeToMove(topic: TopicId, old: TopicId): Promise<void> {
  try {
    await ipc.agreeToMove(topic, old);
    useAgreedMoves.setState({ [topic]: old });
    useTopics.getState().refresh();
  } catch (thrown) {
    const error = ipc.errorOf(thrown);
    useToasts.getState().show({ kind: "error", text: (t) => t.moves.notAgreed, error });
  }
}

/** Follows moves and their offers, until the returned function is called. */
export function watchMoves(own: string): () => void {
  const asked = new Set<TopicId>();
  const askOnce = () => {
    const { screen, topic: shown, overlay, setOverlay } = useView.getState();
    const topic = useTopics.getState().topics.find(({ id }) => id === shown);
    if (screen !== "topic" || topic?.replaces?.state !== "offered" || asked.has(topic.id)) return;
    if (useAgreedMoves.getState()[topic.id] === topic.replaces.topic_id) return;
    // A move settles the name, so that question gives way. Any other dialog is finished first.
    const asksForName = overlay?.kind === "rename" && overlay.taken !== undefined;
    if (overlay !== null && !asksForName) return;
    asked.add(topic.id);
    setOverlay({ kind: "move", topic: topic.id });
  };
  const stopTopics = useTopics.subscribe(({ topics }, before) => {
    if (topics === before.topics) return;
    reloadMoved(topics, before.topics, own);
    reloadMarked(topics, before.topics);
    leaveStopped(topics, before.topics);
    bringRefused();
    askOnce();
  });
  const stopView = useView.subscribe(askOnce);
  const stopOutbox = useOutbox.subscribe(bringRefused);
  askOnce();
  return () => {
    stopTopics();
    stopView();
    stopOutbox();
  };
}

/** Forwards the offer's messages into the new topic, oldest first. One that fails does not keep the others back. */
export async function forwardUnconfirmed(offer: MoveOfferView): Promise<void> {
  const options = { file: null, to_public: false, with_location: false, timer_ms: null };
  const errors: AppError[] = [];
  for (const { id } of offer.messages.toReversed()) {
    try {
      await ipc.forward(offer.old_topic_id, id, offer.topic_id, options);
    } catch (thrown) {
      const error = ipc.errorOf(thrown);
      if (error.problem.kind !== "post_deleted") errors.push(error);
    }
  }
  const [error] = errors;
  if (error === undefined) return;
  useToasts
    .getState()
    .show({ kind: "error", text: (t) => t.moves.notForwarded(errors.length), error });
}

/** Messages that the old topic has refused go to the composer of the new one. They still wait for the user. */
function bringRefused(): void {
  const { topics } = useTopics.getState();
  for (const { key, topic, error } of useOutbox.getState().messages) {
    const successor = error === undefined ? undefined : successorOf(topics, topic);
    if (successor === undefined) continue;
    // An earlier post takes no replies.
    changeMessage(key, { id: newId(), topic: successor.id, root: null, replyTo: null });
  }
}

/** A move brings the earlier posts into a topic, and its undoing takes them away. */
function reloadMoved(
  topics: readonly TopicView[],
  before: readonly TopicView[],
  own: string,
): void {
  const earlier = new Map(before.map((topic) => [topic.id, predecessorOf(topic)]));
  for (const topic of topics) {
    if (!earlier.has(topic.id) || earlier.get(topic.id) === predecessorOf(topic)) continue;
    const { opened, open, reload } = useTimeline.getState();
    // Unread earlier posts stand above what was seen of the new topic.
    const unread = predecessorOf(topic) === undefined ? 0 : unreadAfterMark(topic);
    if (unread > 0) forgetSeen(topic.id);
    if (opened.includes(topic.id)) {
      void reload(topic.id).then(() => (unread > 0 ? open(topic.id, unread, own) : undefined));
    }
    if (useGallery.getState().topic === topic.id) useGallery.getState().reload();
    usePins.getState().refresh();
  }
}

/**
 * The owner's notice marks posts that are on screen already, and the choice to stay clears them. A timer of which
 * this device hears late marks posts too.
 */
function reloadMarked(topics: readonly TopicView[], before: readonly TopicView[]): void {
  const { opened, reload } = useTimeline.getState();
  for (const topic of topics) {
    const { id, replaced } = topic;
    const known = before.find((one) => one.id === id);
    if (known === undefined) continue;
    const hasSameNotice = known.replaced?.by.pubkey === replaced?.by.pubkey;
    if (hasSameNotice && timerRevision(known) === timerRevision(topic)) continue;
    if (opened.includes(id)) void reload(id);
    if (useThread.getState().topic === id) void useThread.getState().reload();
  }
}

/** Opens the new topic if the old one has stopped while it was on screen. */
function leaveStopped(topics: readonly TopicView[], before: readonly TopicView[]): void {
  const { screen, topic: shown, openTopic } = useView.getState();
  const isShown = ({ id }: TopicView) => id === shown;
  if (shown === null || topics.some(isShown) || !before.some(isShown)) return;
  const successor = successorOf(topics, shown);
  if (successor === undefined) return;
  if (screen === "topic") openTopic(successor.id);
  else useView.setState({ topic: successor.id });
}
