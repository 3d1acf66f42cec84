// Which topics are muted and what notifies. The node stores both, and the arrangement shows them.
import * as ipc from "../../ipc";
import type { NotifyLevel, TopicId, TopicView } from "../../ipc/bindings";
import { handOver } from "../app/handover";
import { changed, useArrangement, type Arrangement } from "./arrangement";
import { useToasts } from "../app/toasts";

/** Counts changes and loads, so that only the latest load is shown. */
let version = 0;

export async function loadPreferences(): Promise<void> {
  const own = (version += 1);
  if (!(await handOver())) return;
  // After a failure the arrangement keeps its copy.
  const all = await ipc.topicPreferences().catch(() => null);
  if (all === null || own !== version) return;
  useArrangement.setState({
    muted: all.filter((one) => one.is_muted).map((one) => one.topic_id),
    notices: Object.fromEntries(all.map((one) => [one.topic_id, one.notify])),
  });
}

/** Mutes a topic on all devices, or ends that. */
export function muteTopic(topic: TopicId, isMuted: boolean): Promise<void> {
  const muted = changed(useArrangement.getState().muted, topic, isMuted);
  return change({ muted }, () => ipc.setTopicPreferences(topic, isMuted, null));
}

/** Which posts of a topic notify. A node of an earlier release names no default. */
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
