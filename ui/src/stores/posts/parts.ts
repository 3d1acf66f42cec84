// A message with many files is several posts. Whatever the user does with the message is done with all of them.
import { partsOfMessage } from "../../domain/post";
import type { PostView } from "../../ipc/bindings";
import { heldIn } from "./stale";

/** The posts that are shown as one message with this one, oldest first. */
export const partsOf = (topic: string, post: PostView): PostView[] =>
  partsOfMessage(post, heldIn(topic));
