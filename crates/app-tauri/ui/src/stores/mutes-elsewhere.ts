// Muted topics on the other devices of this person: one entry for each topic, under its id, because
// two devices may call it by different names.
import type { TopicView } from "../ipc/bindings";
import { allToldElsewhere } from "./elsewhere";
import { useShelf } from "./shelf";
import { useTopics } from "./topics";
import { isUntold, setUntold, tellUntold } from "./untold";

/** The node tells when such an entry changes. */
const PREFIX = "muted-topic/";

/** Mutes a topic on all devices, or ends that. */
export function muteTopic({ id }: TopicView, isMuted: boolean): void {
  useShelf.getState().mute(id, isMuted);
  setUntold(PREFIX + id, String(isMuted));
  void tellUntold();
}

/** Takes over what the other devices have muted, and tells them all that still waits here. */
export async function agreeWithDevices(): Promise<void> {
  let told: Map<string, string>;
  try {
    told = await allToldElsewhere(PREFIX);
  } catch {
    // There is no other device, or it is asked the next time.
    return;
  }
  for (const { id } of useTopics.getState().topics) {
    const key = PREFIX + id;
    if (isUntold(key)) continue;
    const { muted, mute } = useShelf.getState();
    const isMuted = muted.includes(id);
    if (!told.has(key)) {
      if (isMuted) setUntold(key, "true");
    } else if ((told.get(key) === "true") !== isMuted) mute(id, !isMuted);
  }
  await tellUntold();
}

// A topic may arrive after the word that it is muted.
useTopics.subscribe(({ topics }, before) => {
  if (before.isLoaded && topics.length > before.topics.length) void agreeWithDevices();
});
