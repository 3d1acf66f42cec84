// Newer copies of posts, for every place that shows them. Owns nothing.
import type { PostView } from "../ipc/bindings";
import { useHome } from "./home";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";

export function showCopies(topic: string, posts: readonly PostView[]): void {
  useTimeline.getState().copies(topic, posts);
  useThread.getState().copies(topic, posts);
  useHome.getState().copies(topic, posts);
}
