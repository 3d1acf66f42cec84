// The outbox of a browser. Each post waits in the storage under a key of its own until the node has
// confirmed it. Any tab sends the oldest one with its id, and the next one only after the answer. The node
// knows a repeated id, so each post leaves once and in order, without a lock between tabs.
import { errorOf } from "../../ipc";
import type { PostView } from "../../ipc/bindings";
import { isUnreachable } from "../../ipc/browser/errors";
import { forgetUploaded, uploadedFile, uploadForPost } from "../../ipc/browser/files";
import { newId, send } from "../../ipc/browser/http";
import { session } from "../../ipc/browser/token";
import { choiceOf } from "../attachments";
import { draftKey, holdPosts, refusePosts, showPosted, type Place, type Unsent } from "../drafts";
import { useLink, type WaitingPost } from "../link";
import { forget, keep, kept, keptKeys } from "../storage";

const PREFIX = "outbox.";
const PAUSE_MS_MIN = 250;
/** A visible page sends as soon as its event stream is back. A hidden one has only this timer. */
const PAUSE_MS_MAX = 15_000;

/** The posts of this tab, as its composer had them, with who waits for each. */
const own = new Map<string, { unsent: Unsent; settle: (post: PostView | null) => void }>();
/** The posts for which the storage had no room. They last as long as the page. */
const unstored = new Map<string, WaitingPost>();

function isPost(value: unknown): value is WaitingPost {
  if (typeof value !== "object" || value === null) return false;
  const fields = value as Record<string, unknown>;
  const texts = ["key", "id", "topic", "text", "allowed"];
  return texts.every((name) => typeof fields[name] === "string") && Array.isArray(fields["files"]);
}

const postAt = (key: string) => unstored.get(key) ?? kept<WaitingPost | null>(key, isPost, null);

/** Reads the posts that wait, to which another tab may have added. */
export function readQueue(): readonly WaitingPost[] {
  const keys = [...new Set([...keptKeys(PREFIX), ...unstored.keys()])].sort();
  const waiting = keys.flatMap((key) => postAt(key) ?? []);
  useLink.setState({ waiting });
  for (const key of own.keys()) if (!keys.includes(key)) settle(key, null);
  return waiting;
}

function settle(key: string, post: PostView | null): void {
  own.get(key)?.settle(post);
  own.delete(key);
}

function store(post: WaitingPost): void {
  const files = post.files.map((file) => ({ ...file, preview: null }));
  if (!keep(post.key, { ...post, files }) || unstored.has(post.key)) unstored.set(post.key, post);
}

function remove({ key }: WaitingPost): void {
  forget(key);
  unstored.delete(key);
}

/** Queues a post. Gives null if the node refused it, or if another tab sent it. */
export function queuePost({ topic, root }: Place, unsent: Unsent): Promise<PostView | null> {
  const { text, files, replyTo, allowed } = unsent;
  const id = newId();
  const at = Date.now();
  // The clock may have been set back.
  const rank = Math.max(at, Number(readQueue().at(-1)?.key.split(".")[1] ?? 0) + 1);
  const key = `${PREFIX}${String(rank).padStart(15, "0")}.${id}`;
  store({ key, id, at, topic, root, replyTo, text, files, allowed });
  return new Promise((resolve) => {
    own.set(key, { unsent, settle: resolve });
    void sendQueue();
  });
}

let isSending = false;
let failures = 0;
let pause: ReturnType<typeof setTimeout> | undefined;

/** Sends what waits, and tries again later while the node gives no answer. */
export async function sendQueue(): Promise<void> {
  let [post] = readQueue();
  if (isSending) return;
  isSending = true;
  clearTimeout(pause);
  for (; post !== undefined && session.getState().token !== null; [post] = readQueue()) {
    try {
      await sendPost(post);
      failures = 0;
    } catch (thrown) {
      if (isUnreachable(thrown)) {
        const pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * 2 ** failures++);
        pause = setTimeout(() => void sendQueue(), pauseMs);
        break;
      }
      takeBack(post, (posts, place) => refusePosts(place, posts, errorOf(thrown)));
    }
  }
  isSending = false;
}

async function sendPost(post: WaitingPost): Promise<void> {
  const { id, text, files } = post;
  const secret = await send("find_secret", { text: text.replace(post.allowed, "") });
  if (secret !== null) {
    takeBack(post, (posts, place) => holdPosts(place, posts, secret));
    return;
  }
  if (!isCurrent(post)) return;
  const params = { topic: `id:${post.topic}`, text, reply_to: post.replyTo };
  try {
    const posted = await (files.length === 0
      ? send("post", params, id)
      : send("post_files", { ...params, files: files.map(choiceOf) }, id));
    remove(post);
    for (const { n } of files) forgetUploaded(n);
    showPosted(post, posted);
    settle(post.key, posted);
  } catch (thrown) {
    const isGone = errorOf(thrown).problem.kind === "draft_file_gone";
    if (!isGone || !(await uploadAgain(post))) throw thrown;
  }
}

/** Whether no other tab has sent or changed the post meanwhile. */
function isCurrent({ key, files }: WaitingPost): boolean {
  const now = postAt(key);
  return now !== null && now.files[0]?.n === files[0]?.n;
}

/** The node has restarted without the post. Returns false if this page does not have its files. */
async function uploadAgain(post: WaitingPost): Promise<boolean> {
  const files = [];
  for (const attachment of post.files) {
    const file = uploadedFile(attachment.n);
    if (file === undefined) return false;
    files.push({ ...attachment, n: (await uploadForPost(file)).n });
  }
  for (const { n } of post.files) forgetUploaded(n);
  if (isCurrent(post)) store({ ...post, files });
  return true;
}

/** Gives a post back to its composer, with those behind it: they must not overtake it. */
function takeBack(first: WaitingPost, give: (posts: Unsent[], place: Place) => void): void {
  if (!isCurrent(first)) return;
  const posts = readQueue().filter((post) => draftKey(post) === draftKey(first));
  const unsent = posts.map(({ key, text, files, replyTo, allowed }) => {
    const before = own.get(key)?.unsent;
    const shown = files.map((file, at) => ({
      ...file,
      preview: before?.files[at]?.preview ?? null,
    }));
    return { text, files: shown, replyTo, allowed, target: before?.target };
  });
  give(unsent, first);
  for (const post of posts) remove(post);
}
