// Gives the node what earlier releases kept in the window's storage: drafts, muted topics, what notifies,
// and the read marks of the inbox. It is repeated until it has succeeded once.
import * as ipc from "../../ipc";
import { markUnsaved, useDrafts } from "../writing/drafts";
import { useArrangement } from "../topics/arrangement";
import { isStrings, isTexts, keep, kept } from "./storage";
import { useTopics } from "../topics/topics";

/** In the first window nothing is new that was there before it. */
const OPENED_AT = Date.now();
const DRAFT = "topic-draft/";
/** The end of a stored mark: the last digits of a post's id, and the time of a reaction. */
const MARK = /([0-9a-f]{16})(?: ([^ ]+Z))?$/u;

const isTrue = (value: unknown): value is boolean => value === true;
const isMarks = (value: unknown): value is { until: number; read: string[] } =>
  typeof value === "object" &&
  value !== null &&
  "until" in value &&
  typeof value.until === "number" &&
  "read" in value &&
  isStrings(value.read);

let running: Promise<boolean> | null = null;

/** Whether the node has everything. */
export function handOver(): Promise<boolean> {
  // A browser had no earlier release. It would mark the whole inbox as read.
  if (ipc.isBrowser() || kept("handed-over", isTrue, false)) return Promise.resolve(true);
  running ??= run()
    .then(
      () => true,
      () => false,
    )
    .finally(() => (running = null));
  return running;
}

async function run(): Promise<void> {
  // Read before the first request: the user's later choices follow the handover.
  const { muted, notices } = useArrangement.getState();
  /** Entries that the other devices did not get. They override what these say. */
  const unshared = kept("untold", isTexts, {});
  for (const key of Object.keys(unshared)) {
    if (key.startsWith(DRAFT)) markUnsaved(key.slice(DRAFT.length));
  }
  const { until, read } = kept("inbox", isMarks, { until: OPENED_AT, read: [] });
  await ipc.markInboxRead(read.flatMap(idOfMark), until);
  const known = new Set((await ipc.topicPreferences()).map((one) => one.topic_id));
  const { texts, look } = useDrafts.getState();
  for (const { id } of useTopics.getState().topics) {
    const isNews = `muted-topic/${id}` in unshared || (muted.includes(id) && !known.has(id));
    const [isMuted, level] = [isNews ? muted.includes(id) : null, notices?.[id] ?? null];
    if (isMuted !== null || level !== null) await ipc.setTopicPreferences(id, isMuted, level);
    for (const key of Object.keys(texts)) if (key.startsWith(id)) await look(key);
  }
  keep("untold", {});
  keep("handed-over", true);
}

function idOfMark(mark: string): string[] {
  const [, post, at] = MARK.exec(mark) ?? [];
  if (post === undefined) return [];
  return [at === undefined ? post : `${post}+${Date.parse(at).toString(36)}`];
}
