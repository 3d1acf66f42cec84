// What this device has of the files on screen, and what the user does with them. A post says what was
// so when it was read; `file.look` and `file` events say what is so now.
import type { Availability } from "../../domain/files";
import { create } from "zustand";
import { isolated, nameOf } from "../../domain/names";
import type { Text } from "../../i18n/en";
import * as ipc from "../../ipc";
import type { AuthorView, FileId, FileProgress, FileView, TopicId } from "../../ipc/bindings";
import { useToasts } from "../app/toasts";
import { onGap, onNews } from "../app/news";
import { successorOf } from "../../domain/moves";
import { useTopics } from "../topics/topics";

/** How long files that come into view are collected for one request. */
const COLLECT_MS = 30;
/** The most files that one request may name. */
const LOOK_MAX = 256;
/** Beyond this, the oldest states of files that are not on screen are dropped. */
const KNOWN_MAX = 2000;

type FileStore = {
  /** By `keyOf`, the least recently changed first. An update always makes a new object. */
  known: ReadonlyMap<string, Availability>;
  /** The files that wait for the next `file.look`, by topic. */
  due: ReadonlyMap<TopicId, ReadonlyMap<FileId, FileView>>;
};

export const useFiles = create<FileStore>(() => ({ known: new Map(), due: new Map() }));

const keyOf = (topic: TopicId, id: FileId) => `${topic} ${id}`;

/** One item for each place on screen that shows a file. */
const inView = new Set<{ topic: TopicId; file: FileView }>();

/** What this device has of a file; undefined until the node has said so. */
export const useAvailability = (topic: TopicId, id: FileId): Availability | undefined =>
  useFiles(({ known }) => known.get(keyOf(topic, id)));

export const availabilityOf = (topic: TopicId, file: FileView): Availability =>
  useFiles.getState().known.get(keyOf(topic, file.id)) ?? file;

export function applyProgress(topic: TopicId, files: readonly FileProgress[]): void {
  if (files.length === 0) return;
  const known = new Map(useFiles.getState().known);
  for (const file of files) {
    known.delete(keyOf(topic, file.id));
    known.set(keyOf(topic, file.id), { ...file });
  }
  if (known.size > KNOWN_MAX) {
    const shown = new Set([...inView].map((one) => keyOf(one.topic, one.file.id)));
    const others = [...known.keys()].filter((key) => !shown.has(key));
    for (const key of others.slice(0, known.size - KNOWN_MAX)) known.delete(key);
  }
  useFiles.setState({ known });
}

/** Applies an answer, except where an event has overtaken it. */
async function ask(topic: TopicId, request: () => Promise<FileProgress[]>): Promise<void> {
  const before = useFiles.getState().known;
  const answer = await request();
  const { known } = useFiles.getState();
  const isCurrent = ({ id }: FileProgress) =>
    known.get(keyOf(topic, id)) === before.get(keyOf(topic, id));
  applyProgress(topic, answer.filter(isCurrent));
}

/** Tells the node soon that the user looks at these files. It fetches those that need no click. */
export function lookAt(topic: TopicId, files: readonly FileView[]): void {
  if (files.length === 0) return;
  const { due } = useFiles.getState();
  if (due.size === 0) setTimeout(lookAtCollected, COLLECT_MS);
  const ofTopic = new Map(due.get(topic));
  for (const file of files) ofTopic.set(file.id, file);
  useFiles.setState({ due: new Map(due).set(topic, ofTopic) });
}

function lookAtCollected(): void {
  const { due } = useFiles.getState();
  useFiles.setState({ due: new Map() });
  for (const [topic, byId] of due) {
    const files = [...byId.values()];
    while (files.length > 0) {
      const batch = files.splice(0, LOOK_MAX);
      const ids = batch.map(({ id }) => id);
      // After a failure the last known state stays, and Fetch says what is wrong.
      const unchanged = () =>
        batch.map((file) => ({ ...availabilityOf(topic, file), id: file.id }));
      void ask(topic, () => ipc.lookAtFiles(topic, ids).catch(unchanged));
    }
  }
}

/** Records that a file is in view, until the returned function is called. */
export function watchFile(topic: TopicId, file: FileView): () => void {
  const watched = { topic, file };
  inView.add(watched);
  lookAt(topic, [file]);
  return () => inView.delete(watched);
}

/** Asks again about the files in view: events were lost, or a change has concerned many files. */
export function refreshFiles(): void {
  for (const { topic, file } of inView) lookAt(topic, [file]);
}

onGap(refreshFiles);

onNews((news) => {
  for (const [topic, { files }] of news) {
    applyProgress(topic, [...files.values()]);
    // The files of earlier posts are shown in the new topic.
    const successor = successorOf(useTopics.getState().topics, topic);
    if (successor !== undefined) applyProgress(successor.id, [...files.values()]);
  }
});

/** Runs `act`, and shows a failure under this heading. Returns whether it worked. */
export async function attempt(
  failure: (t: Text) => string,
  act: () => Promise<unknown>,
): Promise<boolean> {
  // A new try replaces the error of the last one.
  useToasts.getState().withdraw(failure);
  try {
    await act();
    return true;
  } catch (thrown) {
    useToasts.getState().show({ kind: "error", text: failure, error: ipc.errorOf(thrown) });
    return false;
  }
}

const change = (topic: TopicId, failure: (t: Text) => string, act: () => Promise<FileProgress>) =>
  attempt(failure, () => ask(topic, async () => [await act()]));

export const fetchFile = (topic: TopicId, id: FileId) =>
  change(
    topic,
    (t) => t.files.notFetched,
    () => ipc.fetchFile(topic, id),
  );

export const stopFile = (topic: TopicId, id: FileId) =>
  change(
    topic,
    (t) => t.files.notStopped,
    () => ipc.stopFile(topic, id),
  );

export const keepFile = (topic: TopicId, id: FileId, isKept: boolean) =>
  change(
    topic,
    (t) => t.notSaved,
    () => ipc.keepFile(topic, id, isKept),
  );

export const forgetFile = (topic: TopicId, id: FileId) =>
  change(
    topic,
    (t) => t.files.notForgotten,
    () => ipc.forgetFile(topic, id),
  ).finally(refreshFiles);

export const forgetFilesOf = (author: AuthorView) =>
  attempt(
    (t) => t.files.notForgotten,
    async () => {
      const count = await ipc.forgetFilesOf(author.pubkey);
      const name = isolated(nameOf(author));
      useToasts.getState().show({ kind: "done", text: (t) => t.files.forgotOf(count, name) });
      refreshFiles();
    },
  );

/** Sets whether a person's pictures in public topics come and show without a click. */
export const showFilesOf = (author: AuthorView, isShown: boolean) =>
  attempt(
    (t) => t.notSaved,
    () => ipc.showFilesOf(author.pubkey, isShown),
  ).finally(refreshFiles);

// Opening and saving check the bytes first, and the node drops a damaged file.
export const openFile = (topic: TopicId, { id, name }: FileView) =>
  attempt(
    (t) => t.files.notOpened,
    () => ipc.openFile(topic, id, name),
  ).finally(refreshFiles);

export const saveFile = (topic: TopicId, { id, name }: FileView, title: string) =>
  attempt(
    (t) => t.notSaved,
    async () => {
      if (!(await ipc.saveFile(topic, id, name, title))) return;
      useToasts.getState().show({ kind: "done", text: (t) => t.files.saved(isolated(name)) });
    },
  ).finally(refreshFiles);
