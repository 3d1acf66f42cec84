// The warning for somebody who tries to keep a post that has an end.
import { hasEnd } from "../../domain/timer";
import type { FileId, PostView } from "../../ipc/bindings";
import { useToasts } from "../app/toasts";
import { useGallery } from "../files/gallery";
import { heldIn } from "./stale";

/** Says that a pin, a bookmark or a kept file does not hold a post back, if it has an end. */
export function warnOfEnd(post: PostView | undefined): void {
  if (!hasEnd(post)) return;
  useToasts.getState().show({ kind: "offer", key: "ends", text: (t) => t.timer.stillDisappears });
}

/** A post on screen that has this file. */
export const findPostWith = (topic: string, file: FileId): PostView | undefined =>
  [...heldIn(topic), ...useGallery.getState().posts].find(({ files }) =>
    files?.some(({ id }) => id === file),
  );
