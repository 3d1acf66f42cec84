// Newer copies of posts, for every place that shows them. Owns nothing.
import type { PostView } from "../../ipc/bindings";
import { recordDeleted } from "./deleted";
import { useHome } from "./home";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";

export function showCopies(topic: string, posts: readonly PostView[]): void {
  useTimeline.getState().copies(topic, posts);
  useThread.getState().copies(topic, posts);
  useHome.getState().copies(topic, posts);
  recordDeleted(posts);
}

/** Takes posts off the screen that the node no longer has, such as those that were sent again. */
export function dropPosts(topic: string, gone: ReadonlySet<string>): void {
  useTimeline.getState().drop(topic, gone);
  useThread.getState().drop(topic, gone);
  useHome.getState().drop(topic, gone);
}
