// Saves all photos of a message, and first fetches those that are not here.
import { Images } from "lucide-react";
import { filesOf, isPicture, phaseOf } from "../../domain/files";
import type { Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { FileView, PostView } from "../../ipc/bindings";
import {
  attempt,
  availabilityOf,
  fetchFile,
  refreshFiles,
  useFiles,
  watchFile,
} from "../../stores/files/files";
import { partsOf } from "../../stores/posts/parts";
import { leftTopic } from "../../stores/topics/left";
import { useToasts } from "../../stores/app/toasts";
import type { MenuItem } from "../Menu";

/** The menu item, for a message with several photos. */
export function saveAllItems(topic: string, post: PostView, t: Text): MenuItem[] {
  const photos = partsOf(topic, post).flatMap(filesOf).filter(isPicture);
  if (photos.length < 2) return [];
  const label = t.touches.saveAll;
  const icon = <Images size={16} strokeWidth={1.75} aria-hidden="true" />;
  return [{ key: "save-all", label, icon, run: () => void saveAll(topic, photos, label) }];
}

async function saveAll(topic: string, photos: readonly FileView[], title: string): Promise<void> {
  const { show, close } = useToasts.getState();
  const phase = (file: FileView) =>
    phaseOf(file, availabilityOf(topic, file), leftTopic(topic) !== undefined);
  // Watched files are asked about again when events were lost.
  const stops = photos.map((file) => watchFile(topic, file));
  const missing = photos.filter((file) => !["here", "forgotten", "left"].includes(phase(file)));
  await Promise.all(missing.map((file) => fetchFile(topic, file.id)));
  const isFetching = () => photos.some((file) => phase(file) === "fetching");
  if (isFetching()) {
    const toast = show({ kind: "trying", text: (t) => t.touches.fetching });
    await new Promise<void>((resolve) => {
      const stop = useFiles.subscribe(() => {
        if (isFetching()) return;
        stop();
        resolve();
      });
    });
    close(toast);
  }
  for (const stop of stops) stop();
  const ids = photos.filter((file) => phase(file) === "here").map(({ id }) => id);
  await attempt(
    (t) => t.notSaved,
    async () => {
      if (ids.length === 0 || !(await ipc.saveFiles(topic, ids, title))) return;
      show({ kind: "done", text: (t) => t.touches.saved(ids.length) });
    },
  ).finally(refreshFiles);
  const rest = photos.length - ids.length;
  if (rest > 0) show({ kind: "error", text: (t) => t.touches.notHere(rest), key: "save-all" });
}
