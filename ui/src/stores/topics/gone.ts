// Takes a topic off the screen that was left or erased elsewhere: in a terminal, or on another screen.
import { successorOf } from "../../domain/moves";
import type { TopicId } from "../../ipc/bindings";
import { useView } from "../app/view";
import { closeTopic } from "../posts/actions";
import { forgetUnsent } from "../writing/outbox";
import { leftTopic, useLeft } from "./left";
import { useTopics } from "./topics";

type List = { topics: readonly { id: TopicId }[] };

async function dropIfGone(id: TopicId, wasLeft: boolean): Promise<void> {
  // It may only be on its way from one list to the other.
  await Promise.all([useTopics.getState().load(), useLeft.getState().load()]);
  const { topics } = useTopics.getState();
  if (topics.some((topic) => topic.id === id) || leftTopic(id) !== undefined) return;
  closeTopic(id);
  // A topic that was left goes from that list only when it is erased.
  if (!wasLeft || successorOf(topics, id) !== undefined) return;
  forgetUnsent(id);
  const { overlay, setOverlay } = useView.getState();
  if (overlay !== null && "topic" in overlay && overlay.topic === id) setOverlay(null);
}

/** Follows both lists until the returned function is called. */
export function watchGoneTopics(): () => void {
  const compare = (wasLeft: boolean) => (now: List, before: List) => {
    if (now.topics === before.topics) return;
    const ids = new Set(now.topics.map(({ id }) => id));
    for (const { id } of before.topics) if (!ids.has(id)) void dropIfGone(id, wasLeft);
  };
  const stops = [useTopics.subscribe(compare(false)), useLeft.subscribe(compare(true))];
  return () => stops.forEach((stop) => stop());
}
