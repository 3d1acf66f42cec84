// Moves a draft into the outbox, and sends what waits there. In each topic the oldest message leaves first,
// when Rust has all its files, and the next one only after the answer. Only text passes a slow upload. Any tab
// may send a message: the node knows a repeated id, so it leaves once without a lock between tabs.
import { filesOf, inPosts } from "../../domain/files";
import { textOf } from "../../domain/post";
import { timerOf } from "../../domain/timer";
import * as ipc from "../../ipc";
import type { AppError, PostView, FoundSecret, TopicId } from "../../ipc/bindings";
import { fileGone, isUnreachable } from "../../ipc/browser/errors";
import {
  addPlayback,
  attachmentsOf,
  choiceOf,
  chooseTile,
  dropCopies,
  needsConsent,
  nextToPrepare,
  prepare,
  prepareAgain,
  setAttachments,
  useAttachments,
  type Attachment,
} from "../files/attachments";
import { sendChanges } from "./changes";
import { ask, draftKey, useDrafts, type Destination } from "./drafts";
import { noNews } from "../app/news";
import {
  addMessage,
  changeMessage,
  editMessages,
  enqueue,
  messageAt,
  pauseAfter,
  destinationShowing,
  readOutbox,
  removeMessage,
  useOutbox,
  type Message,
} from "./outbox";
import { useThread } from "../posts/thread";
import { useTimeline } from "../posts/timeline";
import { useTopics } from "../topics/topics";
import { useToasts } from "../app/toasts";

/** Text waits this long behind files that are still on their way. */
const PASS_AFTER_MS = 5000;
/** Among so many own posts the window looks for one whose answer it has missed. */
const RECENT_POSTS = 20;

const { getState: get, setState: set } = useOutbox;

let failures = 0;
let pause: ReturnType<typeof setTimeout> | undefined;
/** The id of the last post that this page has sent, by topic. */
const lastPosts = new Map<TopicId, string>();
/** The keys of the messages that have left their line until Rust has their files. */
const slow = new Set<string>();

const shownTimer = (topic: TopicId) =>
  timerOf(useTopics.getState().topics.find(({ id }) => id === topic));

/** Makes the whole draft a message, which answers its target or else `replyTo`. False if it is empty. */
export function sendDraft(destination: Destination, replyTo: string | null): boolean {
  const draft = draftKey(destination);
  const { texts, answers, allowed, clear } = useDrafts.getState();
  const [text, files] = [texts[draft] ?? "", attachmentsOf(draft)];
  if (text.trim() === "" && files.length === 0) return false;
  const content = { text, replyTo: answers[draft] ?? replyTo, allowed: allowed[draft] ?? "" };
  addMessage({ ...destination, ...content, timerMs: shownTimer(destination.topic) }, (key) => {
    if (files.length > 0) setAttachments(key, files);
    setAttachments(draft, null);
  });
  clear(destination);
  sendOutbox();
  return true;
}

export function sendAgain(messages: readonly Message[]): void {
  for (const { key, topic } of messages)
    changeMessage(key, { error: undefined, timerMs: shownTimer(topic) });
  sendOutbox();
}

/** Sends what waits, and tries again later while the node gives no answer. */
export function sendOutbox(): void {
  clearTimeout(pause);
  set({ isPaused: false });
  sendChanges();
  for (const { key, topic, error } of readOutbox()) {
    if (error !== undefined || get().queued.includes(key)) continue;
    set({ queued: [...get().queued, key] });
    void enqueue(() => sendUpTo(key, topic), topic);
  }
}

/** The message of a topic whose turn it is. Messages with files keep their order. */
function firstIn(topic: TopicId): Message | undefined {
  const line = readOutbox().filter((one) => one.topic === topic && one.error === undefined);
  const [first] = line;
  if (first === undefined || !slow.has(first.key)) return first;
  return line.find(({ hasFiles }) => hasFiles !== true);
}

/** Sends a message, and before it those of other tabs. */
async function sendUpTo(key: string, topic: TopicId): Promise<void> {
  const next = () => {
    const first = firstIn(topic);
    return first !== undefined && first.key <= key ? first : undefined;
  };
  for (let message = next(); message !== undefined && !get().isPaused; message = next()) {
    try {
      await sendNextPost(message);
      failures = 0;
    } catch (thrown) {
      fail(message, thrown);
    }
  }
  set({ queued: get().queued.filter((one) => one !== key) });
}

function fail(message: Message, thrown: unknown): void {
  if (isUnreachable(thrown)) {
    set({ isPaused: true });
    clearTimeout(pause);
    pause = setTimeout(sendOutbox, pauseAfter(failures++));
  } else if (isCurrent(message)) refuse(message, ipc.errorOf(thrown));
}

/** Whether neither the user nor another tab has taken the message, or a part of it, meanwhile. */
function isCurrent({ key, filesPosted }: Message): boolean {
  const now = messageAt(key);
  return now !== undefined && now.error === undefined && now.filesPosted === filesPosted;
}

/** Sends a message, or the next of its posts. Returns without a post if the message has changed. */
async function sendNextPost(message: Message, isRepeated = false): Promise<void> {
  const { key, topic, text, filesPosted = 0 } = message;
  // While the node is away this fails first, and the message can still be taken back.
  const secret = await ipc.findSecret(text.replace(message.allowed, ""));
  if (secret === null && !(await prepareOrYield(message))) return;
  if (!isCurrent(message)) return;
  if (message.hasFiles === true && !(key in useAttachments.getState().files)) throw fileGone();
  const rest = attachmentsOf(key).slice(filesPosted);
  if (secret !== null || rest.some(needsConsent)) return holdBack(message, secret);
  // Another tab has found that the node lost a file.
  if (nextToPrepare(key) !== undefined) return;
  // A paste may turn out to have had no picture.
  if (text.trim() === "" && rest.length === 0) return void removeMessage(message);

  const [files = []] = inPosts(rest);
  let post: PostView | undefined;
  try {
    post = (await missedPost(message, files)) ?? (await publish(message, files));
  } catch (thrown) {
    if (ipc.errorOf(thrown).problem.kind !== "draft_file_gone") throw thrown;
    post = await missedPost(message, files);
    if (post === undefined) {
      if (isRepeated || !isCurrent(message) || !(await prepareAgain(files))) throw thrown;
      changeMessage(key, { tried: undefined });
      return sendNextPost({ ...message, tried: undefined }, true);
    }
  }
  if (post === undefined) return;
  lastPosts.set(topic, post.event.id);
  if (isCurrent(message)) {
    if (rest.length === files.length) dropCopies(removeMessage(message));
    else {
      // In a thread every post is a reply. Elsewhere one quote is enough.
      const replyTo = message.root === null ? null : message.replyTo;
      const next = { text: "", replyTo, filesPosted: filesPosted + files.length };
      changeMessage(key, { ...next, tried: undefined });
    }
  }
  // Shows it at once; its event, which comes too, is known then.
  const byTopic = new Map([[topic, { ...noNews(), posts: [post] }]]);
  useTimeline.getState().apply(byTopic);
  useThread.getState().apply(byTopic);
}

/** Whether Rust has the files of a message in time. If not, the message leaves its line until it has. */
async function prepareOrYield(message: Message): Promise<boolean> {
  const { key, topic } = message;
  const prepared = prepareFiles(key).then(() => true);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<boolean>((done) => (timer = setTimeout(done, PASS_AFTER_MS, false)));
  if (await Promise.race([prepared, late]).finally(() => clearTimeout(timer))) return true;
  slow.add(key);
  // It returns between two sends, so that a refusal meets no text on its way.
  const comeBack = () =>
    enqueue(async () => {
      await prepared.catch((thrown: unknown) => fail(message, thrown));
      slow.delete(key);
      if (!get().isPaused) sendOutbox();
    }, topic);
  void prepared.then(comeBack, comeBack);
  return false;
}

/** Waits until Rust has all files of a message, or the message has left the outbox. */
async function prepareFiles(key: string): Promise<void> {
  for (let file = nextToPrepare(key); file !== undefined; file = nextToPrepare(key)) {
    let unsubscribe: (() => void) | undefined;
    // The upload of a message that is edited goes on, and must not hold up the next message.
    const left = new Promise<void>((resolve) => {
      unsubscribe = useAttachments.subscribe(({ files }) => key in files || resolve());
    });
    await Promise.race([prepare(file), left]).finally(unsubscribe);
  }
  await addPlayback(attachmentsOf(key));
}

async function publish(message: Message, files: readonly Attachment[]) {
  // The storage shows another tab's message a moment late.
  if (!isCurrent(message) || firstIn(message.topic)?.key !== message.key) return undefined;
  const { key, topic, text, replyTo, filesPosted, timerMs } = message;
  const choices = files.map(choiceOf);
  const tried = message.tried ?? { at: Date.now(), after: lastPosts.get(topic) ?? null };
  changeMessage(key, { tried });
  const id = filesPosted === undefined ? message.id : `${message.id}.${String(filesPosted)}`;
  return files.length === 0
    ? ipc.post(topic, text, replyTo, id, timerMs)
    : ipc.postFiles(topic, text, replyTo, choices, id, timerMs);
}

/** The post of an earlier try whose answer was lost. Only a browser's requests have ids: the window looks. */
async function missedPost({ topic, text, tried }: Message, files: readonly Attachment[]) {
  if (tried === undefined || ipc.isBrowser()) return undefined;
  const status = await ipc.status();
  const author = status.author.pubkey;
  // In a talk that has not opened, it would be the newest own line.
  const lines = status.topics.find(({ id }) => id === topic)?.talk?.lines;
  const line = lines?.findLast(({ id }) => id !== null);
  if (line?.id != null && line.id !== tried.after && Date.parse(line.at) >= tried.at) {
    if (line.text.trim() === text.trim()) return (await ipc.readSome(topic, [line.id]))[0];
  }
  const query = { topic, author, limit: RECENT_POSTS, before: null, roots: false };
  for (const post of (await ipc.readPosts(query)).posts) {
    const { id, created_at } = post.event;
    if (id === tried.after || created_at < Math.floor(tried.at / 1000)) break;
    if (textOf(post).trim() === text.trim() && filesOf(post).length === files.length) return post;
  }
  return undefined;
}

/** A message and those behind it in its composer. They share its fate: they must not overtake it. */
const withFollowers = (first: Message) =>
  readOutbox()
    .filter((one) => draftKey(one) === draftKey(first) && one.key >= first.key)
    // A text that has passed it may be posted already.
    .filter((one) => one.key === first.key || one.tried === undefined);

/** Tells of a message that did not leave, unless a composer on screen shows it. */
function tellUnseen(destination: Destination, error: AppError | null): void {
  if (useAttachments.getState().composers.includes(draftKey(destination))) return;
  useToasts
    .getState()
    .show({ kind: "error", key: "not-sent", text: (t) => t.outbox.failed, error });
}

function refuse(message: Message, error: AppError): void {
  for (const { key } of withFollowers(message)) changeMessage(key, { error, tried: undefined });
  tellUnseen(destinationShowing(message, useAttachments.getState().composers), error);
}

/** Makes a message a draft again, where the user is asked about its secret or a file's location. */
function holdBack(message: Message, secret: FoundSecret | null): void {
  const destination = destinationShowing(message, useAttachments.getState().composers);
  const undecided = attachmentsOf(message.key).find(needsConsent);
  changeMessage(message.key, { tried: undefined });
  editMessages(withFollowers(message), destination);
  if (secret !== null) ask(draftKey(destination), { secret, text: message.text, heldAt: "send" });
  else if (undecided !== undefined) chooseTile(draftKey(destination), undecided.id);
  tellUnseen(destination, null);
}
