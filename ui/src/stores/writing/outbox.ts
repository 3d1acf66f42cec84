// The outbox of the window and of a browser. A message waits in the storage under a key of its own, from Send
// until the node has confirmed it, and so does a change of a post. sending.ts and changes.ts take them from there.
import { create } from "zustand";
import { textOf } from "../../domain/post";
import type { AppError, PostView, TopicId } from "../../ipc/bindings";
import { newId } from "../../ipc/id";
import {
  attachmentsOf,
  dropCopies,
  FILES_PREFIX,
  MESSAGE_PREFIX,
  prepareDraft,
  readAttachments,
  release,
  setAttachments,
  useAttachments,
  type Attachment,
} from "../files/attachments";
import { draftKey, useDrafts, type Destination } from "./drafts";
import { forget, keepAnyway, keptUnder, storageKey } from "../app/storage";
import { onNews } from "../app/news";

export type Message = Destination & {
  /** Its key in the storage, and the owner of its files. Messages leave in the order of their keys. */
  key: string;
  /** The id of its request, by which the node knows a repetition. */
  id: string;
  at: number;
  replyTo: string | null;
  text: string;
  hasFiles?: boolean;
  /** The timer that the composer showed, 0 for none. The node refuses the message if it has changed. */
  timerMs?: number;
  /** The secret that the user agreed to have in it. */
  allowed: string;
  /** How many of its files have left in earlier posts. */
  filesPosted?: number;
  /** When the node was asked to post it, and the own post before. Absent after an answer. */
  tried?: { at: number; after: string | null; isInTimeline?: boolean } | undefined;
  /** Why the node refused it, or one before it. It waits for the user then. */
  error?: AppError | undefined;
};

/** What the user does to a post that the node has. */
export type Act =
  | { kind: "react"; content: string; isOn: boolean }
  | { kind: "edit"; text: string; allowsSecret: boolean }
  | { kind: "delete" };

export type Change = Pick<Message, "key" | "id" | "at" | "topic"> & {
  post: string;
  /** The window's storage is one for all profiles. */
  author: string;
  act: Act;
  /** The post may be as wanted already, for example after a try whose answer was lost. */
  mayBeDone: boolean;
};

export const CHANGE_PREFIX = "changes.";

type OutboxStore = {
  /** Oldest first. */
  messages: readonly Message[];
  /** Oldest first. */
  changes: readonly Change[];
  /** The end of each topic's line of sends. */
  last: Readonly<Record<string, Promise<unknown>>>;
  /** The keys of the messages that stand in these lines. */
  queued: readonly string[];
  /** The node gave no answer, and nothing is sent until the next try. */
  isPaused: boolean;
};

function hasTexts(value: unknown, names: readonly string[]): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) return false;
  return names.every((name) => typeof (value as Record<string, unknown>)[name] === "string");
}

const isMessage = (value: unknown): value is Message =>
  hasTexts(value, ["key", "id", "topic", "text", "allowed"]);

const isChange = (value: unknown): value is Change =>
  hasTexts(value, ["key", "id", "topic", "post", "author"]) && hasTexts(value["act"], ["kind"]);

const keptChanges = (): Change[] => Object.values(keptUnder(CHANGE_PREFIX, isChange));

const keptMessages = (): Message[] => Object.values(keptUnder(MESSAGE_PREFIX, isMessage));

// Earlier releases stored a message's files within it.
for (const { files, ...message } of keptMessages() as (Message & { files?: Attachment[] })[]) {
  if (files === undefined || files.length === 0) continue;
  setAttachments(
    message.key,
    files.map((file) => ({ ...file, id: newId() })),
  );
  keepAnyway(message.key, { ...message, hasFiles: true });
}

export const useOutbox = create<OutboxStore>(() => ({
  messages: keptMessages(),
  changes: keptChanges(),
  last: {},
  queued: [],
  isPaused: false,
}));

/** Reads the messages and their files, which another tab may have changed. */
export function readOutbox(): readonly Message[] {
  readAttachments();
  const messages = keptMessages();
  const isSame = JSON.stringify(messages) === JSON.stringify(useOutbox.getState().messages);
  if (!isSame) useOutbox.setState({ messages });
  return messages;
}

/** Reads the changes, which another tab may have added or sent. */
export function readChanges(): readonly Change[] {
  const changes = keptChanges();
  const isSame = JSON.stringify(changes) === JSON.stringify(useOutbox.getState().changes);
  if (!isSame) useOutbox.setState({ changes });
  return changes;
}

/** The key, the id and the time for something new, which sorts behind `last`. */
export function keyBehind(prefix: string, last: { key: string } | undefined) {
  const id = newId();
  const at = Date.now();
  // The clock may have been set back.
  const rank = Math.max(at, Number(last?.key.split(".")[1] ?? 0) + 1);
  return { key: `${prefix}${String(rank).padStart(15, "0")}.${id}`, id, at };
}

/** Whether a key of a `storage` event is one of the outbox. */
export const isOutboxKey = (key: string | null): boolean =>
  [MESSAGE_PREFIX, FILES_PREFIX, CHANGE_PREFIX].some((prefix) =>
    key?.startsWith(storageKey(prefix)),
  );

export const messageAt = (key: string) => readOutbox().find((message) => message.key === key);

/** Runs `send` once the topic's earlier sends have succeeded or failed, so that it does not overtake them. */
export function enqueue<T>(send: () => Promise<T>, topic = ""): Promise<T> {
  const { last } = useOutbox.getState();
  const sent = (last[topic] ?? Promise.resolve()).then(send, send);
  useOutbox.setState({ last: { ...last, [topic]: sent } });
  return sent;
}

/** Adds a message. `attach` first gives it its files, so that no tab sees it without them. */
export function addMessage(
  content: Pick<Message, "topic" | "root" | "replyTo" | "text" | "allowed" | "timerMs">,
  attach: (key: string) => void,
): void {
  const { key, id, at } = keyBehind(MESSAGE_PREFIX, readOutbox().at(-1));
  attach(key);
  keepAnyway(key, { ...content, key, id, at, hasFiles: attachmentsOf(key).length > 0 });
  readOutbox();
}

/** Changes a message, if it still waits. */
export function changeMessage(key: string, change: Partial<Message>): void {
  const message = messageAt(key);
  if (message !== undefined) keepAnyway(key, { ...message, ...change });
  readOutbox();
}

/** Records the messages whose posts have overtaken their answers, so that none shows twice. */
function recordOwnPosts(topic: TopicId, posts: readonly PostView[]): void {
  for (const { key, text, tried, ...message } of useOutbox.getState().messages) {
    const isIt = (post: PostView) =>
      post.delivery !== undefined &&
      post.event.id !== tried?.after &&
      textOf(post).trim() === text.trim();
    if (tried === undefined || message.topic !== topic || !posts.some(isIt)) continue;
    changeMessage(key, { tried: { ...tried, isInTimeline: true } });
  }
}

onNews((news) => news.forEach(({ posts }, topic) => recordOwnPosts(topic, posts)));

/** Takes a message out of the outbox. Returns the files that it has not posted. */
export function removeMessage({ key, filesPosted = 0 }: Message): readonly Attachment[] {
  const files = attachmentsOf(key);
  forget(key);
  setAttachments(key, null);
  useOutbox.setState(({ messages }) => ({ messages: messages.filter((one) => one.key !== key) }));
  dropCopies(files.slice(0, filesPosted));
  return files.slice(filesPosted);
}

/** Whether nothing of it can have been posted, or the node has refused the rest. */
export const canTakeBack = ({ tried, filesPosted, error }: Message): boolean =>
  error !== undefined || (tried === undefined && filesPosted === undefined);

function stillWaiting(messages: readonly Message[]): Message[] {
  const keys = messages.map(({ key }) => key);
  return readOutbox().filter((message) => keys.includes(message.key) && canTakeBack(message));
}

export function cancelMessages(messages: readonly Message[]): void {
  for (const message of stillWaiting(messages)) release(removeMessage(message));
}

/** The composer that shows a message: its own, or else that of its topic. */
export const destinationShowing = (
  { topic, root }: Destination,
  composers: readonly string[],
): Destination => ({
  topic,
  root: composers.includes(draftKey({ topic, root })) ? root : null,
});

/** Puts messages back into a draft, before what was typed since. */
export function editMessages(wanted: readonly Message[], destination: Destination): void {
  const messages = stillWaiting(wanted);
  const draft = draftKey(destination);
  const { texts, write, answerTo } = useDrafts.getState();
  const lines = [...messages.map(({ text }) => text), texts[draft] ?? ""];
  write(destination, lines.filter((text) => text !== "").join("\n"));
  setAttachments(draft, [...messages.flatMap(removeMessage), ...attachmentsOf(draft)]);
  const replyTo = messages[0]?.replyTo ?? null;
  if (destination.root === null && replyTo !== null) void answerTo(destination, replyTo);
  void prepareDraft(draft);
}

/** Drops the drafts, the messages and the changes of a topic that was erased. */
export function forgetUnsent(topic: TopicId): void {
  for (const message of readOutbox()) if (message.topic === topic) release(removeMessage(message));
  for (const draft of Object.keys(useAttachments.getState().files)) {
    if (draft.split("\n")[0] !== topic) continue;
    release(attachmentsOf(draft));
    setAttachments(draft, null);
  }
  for (const change of readChanges()) if (change.topic === topic) forget(change.key);
  readChanges();
  useDrafts.getState().forget(topic);
}

const PAUSE_MS_MIN = 250;
/** A visible page sends as soon as its event stream is back. A hidden one has only this timer. */
const PAUSE_MS_MAX = 15_000;

/** The pause before the next try, after so many tries in a row without an answer. */
export const pauseAfter = (failures: number): number =>
  Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * 2 ** failures);
