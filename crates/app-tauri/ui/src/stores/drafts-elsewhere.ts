// Drafts on the other devices of this person. Without a second device they stay in the window.
//
// A draft is shared under its topic's id. Earlier releases share it under the topic's name, so they
// get a copy there. The copy expires and their own writes do not, which tells the two apart: a copy
// is never read back, because its name may belong to another topic by then.
import { comparedWrites } from "../domain/entry";
import * as ipc from "../ipc";
import { DRAFT_BY_NAME } from "./elsewhere";
import { useTopics } from "./topics";
import { isUntold, setUntold, tellUntold } from "./untold";

const DRAFT_BY_ID = "topic-draft/";

/** How long nothing is typed before the others are told: each write is kept for a while. */
const TELL_AFTER_MS = 2000;

let timer: ReturnType<typeof setTimeout> | undefined;

/** The entry that earlier releases use for this draft. Null if two topics share the name. */
function entryByName(key: string): string | null {
  const { topics } = useTopics.getState();
  const topic = topics.find(({ id }) => key.startsWith(id));
  if (
    topic === undefined ||
    topics.some(({ id, name }) => name === topic.name && id !== topic.id)
  ) {
    return null;
  }
  return DRAFT_BY_NAME + topic.name + key.slice(topic.id.length);
}

/** Tells the other devices what this draft says now; an empty one is over. */
export function tellDraft(key: string, text: string): void {
  setUntold(DRAFT_BY_ID + key, text);
  const byName = entryByName(key);
  if (byName !== null) setUntold(byName, text);
  clearTimeout(timer);
  timer = setTimeout(() => void tellUntold(), TELL_AFTER_MS);
}

/** The latest text of a draft on any device; null if the text in this window is the latest. */
export async function draftElsewhere(key: string): Promise<string | null> {
  const [byId, byName] = [DRAFT_BY_ID + key, entryByName(key)];
  const isChangedHere = () => isUntold(byId) || (byName !== null && isUntold(byName));
  if (isChangedHere()) return null;
  try {
    const [current, earlier] = await Promise.all([
      ipc.readEntry(ipc.DEVICES, byId),
      byName === null ? null : ipc.readEntry(ipc.DEVICES, byName),
    ]);
    const isLater =
      earlier?.expires_at === null && (current === null || comparedWrites(earlier, current) > 0);
    const latest = isLater ? earlier : current;
    return latest === null || isChangedHere() ? null : (latest.value ?? "");
  } catch {
    return null;
  }
}
