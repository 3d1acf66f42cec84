// Keeps the screen in step with moves to recreated topics, on whichever device the user makes them. Must never
// move the user unasked: a thief can offer a move too.
import { predecessorOf, successorOf } from "../../domain/moves";
import type { TopicId, TopicView } from "../../ipc/bindings";
import { newId } from "../../ipc/id";
import { useGallery } from "../files/gallery";
import { usePins } from "../posts/pins";
import { useTimeline } from "../posts/timeline";
import { useTopics } from "../topics/topics";
import { useView } from "../app/view";
import { changeMessage, useOutbox } from "../writing/outbox";

/** Follows moves and their offers, until the returned function is called. */
export function watchMoves(): () => void {
  const asked = new Set<TopicId>();
  const askOnce = () => {
    const { screen, topic: shown, overlay, setOverlay } = useView.getState();
    const topic = useTopics.getState().topics.find(({ id }) => id === shown);
    if (screen !== "topic" || topic?.replaces?.state !== "offered" || asked.has(topic.id)) return;
    // A move settles the name, so that question gives way. Any other dialog is finished first.
    const asksForName = overlay?.kind === "rename" && overlay.taken !== undefined;
    if (overlay !== null && !asksForName) return;
    asked.add(topic.id);
    setOverlay({ kind: "move", topic: topic.id });
  };
  const stopTopics = useTopics.subscribe(({ topics }, before) => {
    if (topics === before.topics) return;
    reloadMoved(topics, before.topics);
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
function reloadMoved(topics: readonly TopicView[], before: readonly TopicView[]): void {
  const earlier = new Map(before.map((topic) => [topic.id, predecessorOf(topic)]));
  for (const topic of topics) {
    if (!earlier.has(topic.id) || earlier.get(topic.id) === predecessorOf(topic)) continue;
    const { opened, recheck } = useTimeline.getState();
    if (opened.includes(topic.id)) void recheck(topic.id);
    if (useGallery.getState().topic === topic.id) useGallery.getState().reload();
    usePins.getState().refresh();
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
