// Marks a topic as unread, and removes the mark when the user opens the topic. The node stores the marks.
import * as ipc from "../../ipc";
import type { TopicId } from "../../ipc/bindings";
import { useView } from "../app/view";
import { attempt } from "../files/files";
import { useTopics } from "./topics";

function show(id: TopicId, is_marked_unread: boolean): void {
  const { topics, set } = useTopics.getState();
  set(topics.map((topic) => (topic.id === id ? { ...topic, is_marked_unread } : topic)));
}

/** Marks a topic as unread, and closes it if it is open. */
export const markTopicUnread = (id: TopicId) =>
  attempt(
    (t) => t.reading.notMarkedUnread,
    async () => {
      await ipc.markTopicUnread(id, true);
      const { topic, screen, openTopic } = useView.getState();
      if (topic === id && screen === "topic") openTopic(null);
      else if (topic === id) useView.setState({ topic: null });
      show(id, true);
    },
  );

/** Removes a topic's mark, if it has one. */
export async function removeUnreadMark(id: TopicId): Promise<void> {
  const topic = useTopics.getState().topics.find((one) => one.id === id);
  if (topic?.is_marked_unread !== true) return;
  await ipc.markTopicUnread(id, false);
  show(id, false);
}

/** Removes the mark of each topic that the user opens, until the returned function is called. */
export const watchOpenedTopics = (): (() => void) =>
  useView.subscribe(({ screen, topic, turn }, before) => {
    // The turn also grows if the user chooses the topic that is open, which another device may have marked.
    const isOpened = topic !== before.topic || turn !== before.turn;
    // After a failure the mark stays in the list, and the next opening tries again.
    if (screen === "topic" && topic !== null && isOpened)
      void removeUnreadMark(topic).catch(() => undefined);
  });
