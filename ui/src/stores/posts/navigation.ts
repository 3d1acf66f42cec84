// Goes to a post: in the timeline of its topic, or in its thread.
import type { PostView } from "../../ipc/bindings";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";
import { useView } from "../app/view";

export function showInContext(topic: string, post: PostView): void {
  showPostById(topic, post.event.id);
}

export function showPostById(topic: string, id: string): void {
  const view = useView.getState();
  const isOnScreen = view.screen === "topic" && view.topic === topic && view.tab === "timeline";
  useTimeline.getState().showPost(topic, id);
  view.openTopic(topic);
  // Else the timeline opens there when it appears.
  if (isOnScreen) void useTimeline.getState().open(topic, 0, null);
  if (useView.getState().tab !== "timeline") useView.getState().openTab("timeline");
  useThread.getState().close();
  useView.getState().setThread(false);
}

/** Opens the thread of a post, at that post. */
export function openThread(topic: string, post: PostView): void {
  void useThread.getState().open(topic, post.reply?.root ?? post.event.id, post.event.id);
  useView.getState().setThread(true);
}
