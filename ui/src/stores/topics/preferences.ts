// Which topics are muted and what notifies. The node stores both, and the arrangement shows them.
import * as ipc from "../../ipc";
import type { NotifyLevel, TopicId, TopicView } from "../../ipc/bindings";
import { handOver } from "../app/handover";
import { changed, useArrangement, type Arrangement } from "./arrangement";
import { useToasts } from "../app/toasts";
import { standingQuery } from "../app/queries";
import { saveDrafts } from "../writing/drafts";

/** The longest wait for the end of a mute. A longer timer would be late after the computer has slept. */
const RELOAD_MS_MAX = 60_000;
/** The wait if a mute should have ended by this page's clock, but has not by the node's. */
const RELOAD_OVERDUE_MS = 5000;

let reloadTimer: ReturnType<typeof setTimeout> | undefined;

/** Counts the user's changes, so that an answer from before one is not shown. */
let version = 0;

async function read() {
  const before = version;
  const all = (await handOver()) ? await ipc.topicPreferences() : null;
  return before === version ? all : null;
}

export const loadPreferences = standingQuery(read, {
  start: "later",
  on: ["preferences"],
  paceMs: 0,
  show: (all) => {
    const ends = all.flatMap(({ topic_id, muted_until }) =>
      muted_until === undefined ? [] : [[topic_id, Date.parse(muted_until)] as const],
    );
    useArrangement.setState({
      muted: all.filter((one) => one.is_muted).map((one) => one.topic_id),
      mutedUntil: Object.fromEntries(ends),
      notices: Object.fromEntries(all.map((one) => [one.topic_id, one.notify])),
    });
    reloadWhenMuteEnds();
    // The handover is done, and may have left drafts to save.
    void saveDrafts();
  },
  fail: reloadWhenMuteEnds,
}).load;

/** No event tells of the end of a mute. The page asks again, because the node's clock decides. */
function reloadWhenMuteEnds(): void {
  clearTimeout(reloadTimer);
  const ends = Object.values(useArrangement.getState().mutedUntil ?? {});
  if (ends.length === 0) return;
  const left = Math.min(...ends) - Date.now();
  const wait = left > 0 ? Math.min(left, RELOAD_MS_MAX) : RELOAD_OVERDUE_MS;
  reloadTimer = setTimeout(() => void loadPreferences(), wait);
}

/** Mutes a topic on all devices until the user unmutes it, or ends any mute. */
export function muteTopic(topic: TopicId, isMuted: boolean): Promise<void> {
  const muted = changed(useArrangement.getState().muted, topic, isMuted);
  return change({ muted }, () => ipc.setTopicPreferences(topic, isMuted, null));
}

/** Mutes a topic on all devices for a while. */
export function muteTopicFor(topic: TopicId, durationMs: number): Promise<void> {
  const muted = changed(useArrangement.getState().muted, topic, true);
  return change({ muted }, () => ipc.muteTopicFor(topic, durationMs));
}

/** Which posts of a topic notify. */
export function notifyLevelOf(topic: TopicView, { muted, notices }: Arrangement): NotifyLevel {
  return muted.includes(topic.id) ? "none" : (notices?.[topic.id] ?? topic.notify ?? "mine");
}

export function setNotifyLevel(topic: TopicId, level: NotifyLevel): Promise<void> {
  const notices = { ...useArrangement.getState().notices, [topic]: level };
  return change({ notices }, () => ipc.setTopicPreferences(topic, null, level));
}

/** Shows a change at once, and undoes it if the node refuses. */
async function change(shown: Partial<Arrangement>, request: () => Promise<null>): Promise<void> {
  const { muted, notices = {} } = useArrangement.getState();
  const handover = handOver();
  version += 1;
  useArrangement.setState(shown);
  try {
    // The handover must not overwrite this choice with the one before.
    await handover;
    await request();
  } catch (thrown) {
    useArrangement.setState({ muted, notices });
    useToasts
      .getState()
      .show({ kind: "error", text: (t) => t.notSaved, error: ipc.errorOf(thrown) });
  }
}
