// Sends the reactions, edits and deletions that wait in the outbox, oldest first. They have a line of their own,
// so no upload holds them up, and each names a post that the node has. The post shows them meanwhile.
import { create } from "zustand";
import { textOf } from "../../domain/post";
import { hasOwnReaction } from "../../domain/reactions";
import type { Text } from "../../i18n/en";
import * as ipc from "../../ipc";
import type { AppError, FoundSecret, PostView } from "../../ipc/bindings";
import { isUnreachable } from "../../ipc/browser/errors";
import { forget, keepAnyway } from "../app/storage";
import { useToasts } from "../app/toasts";
import { showCopies } from "../posts/copies";
import { reopenEdit, useEdits, type Edit } from "./edits";
import { CHANGE_PREFIX, pauseAfter, keyBehind, readChanges, type Act, type Change } from "./outbox";

type Sender = {
  /** Whose changes are sent. Null until the node has started. */
  author: string | null;
  isSending: boolean;
};

export const useChangeSender = create<Sender>(() => ({ author: null, isSending: false }));

const FAILURES: Record<Act["kind"], (t: Text) => string> = {
  react: (t) => t.notReacted,
  edit: (t) => t.notEdited,
  delete: (t) => t.notDeleted,
};

let failures = 0;
let pause: ReturnType<typeof setTimeout> | undefined;

/** Acts with the same subject replace each other. */
const subjectOf = ({ post, act }: Pick<Change, "post" | "act">) =>
  [post, act.kind, act.kind === "react" ? act.content : ""].join();

export function addChange(
  target: Pick<Change, "topic" | "post" | "author">,
  act: Act,
  mayBeDone = false,
): void {
  const change = { ...target, ...keyBehind(CHANGE_PREFIX, readChanges().at(-1)), act };
  const replaced = readChanges().filter((one) => subjectOf(one) === subjectOf(change));
  // One that was tried may still be on its way, and must not come last.
  for (const one of replaced) if (!one.mayBeDone) forget(one.key);
  keepAnyway(change.key, { ...change, mayBeDone: mayBeDone || replaced.length > 0 });
  useToasts.getState().withdraw(FAILURES[act.kind]);
  sendChanges();
}

/** Ends an edit, and sends its text. The edit comes back if the node refuses it. */
export function saveEdit({ topic, id, author, text }: Edit, allowsSecret: boolean): void {
  useEdits.getState().giveUp(id);
  addChange({ topic, post: id, author }, { kind: "edit", text, allowsSecret });
}

/** Sends what waits, and tries again later while the node gives no answer. */
export function sendChanges(): void {
  clearTimeout(pause);
  readChanges();
  if (!useChangeSender.getState().isSending) void sendAll();
}

async function sendAll(): Promise<void> {
  const next = () => readChanges().find((one) => one.author === useChangeSender.getState().author);
  useChangeSender.setState({ isSending: true });
  for (let change = next(); change !== undefined; change = next()) {
    const { key, topic, post, act } = change;
    keepAnyway(key, { ...change, mayBeDone: true });
    try {
      await send(change);
    } catch (thrown) {
      if (isUnreachable(thrown)) {
        pause = setTimeout(sendChanges, pauseAfter(failures++));
        break;
      }
      refuse(change, ipc.errorOf(thrown), null);
    }
    failures = 0;
    forget(key);
    // If Rust does not hear of it, it finds the post deleted when it closes.
    if (act.kind === "delete") ipc.deleteAtClose(topic, post, false).catch(() => undefined);
  }
  useChangeSender.setState({ isSending: false });
}

async function send(change: Change): Promise<void> {
  const { topic, post, id, act } = change;
  if (change.mayBeDone) {
    // Any other failure comes again below.
    const orNone = (thrown: unknown) => (isUnreachable(thrown) ? Promise.reject(thrown) : []);
    const [found] = await ipc.readSome(topic, [post]).catch(orNone);
    if (found !== undefined && isDone(act, found)) return showCopies(topic, [found]);
  }
  if (act.kind === "react") {
    let toggled = await ipc.react(topic, post, act.content, id);
    // Another device was faster, or the node has restarted and forgotten the id.
    if (!isDone(act, toggled)) toggled = await ipc.react(topic, post, act.content, `${id}.2`);
    return showCopies(topic, [toggled]);
  }
  if (act.kind === "delete") await ipc.deleteEvent(topic, post, id);
  else {
    const secret = act.allowsSecret ? null : await ipc.findSecret(act.text);
    if (secret !== null) return refuse(change, null, secret);
    await ipc.editPost(topic, post, act.text, id);
  }
  // It is stored, and its event reads the post again.
  showCopies(topic, await ipc.readSome(topic, [post]).catch(() => []));
}

function isDone(act: Act, post: PostView): boolean {
  if (post.deleted_at !== null) return true;
  if (act.kind === "react") return hasOwnReaction(post.reactions, act.content) === act.isOn;
  return act.kind === "edit" && textOf(post) === act.text;
}

function refuse(change: Change, error: AppError | null, secret: FoundSecret | null): void {
  const { topic, post, author, act } = change;
  if (act.kind === "edit") reopenEdit({ topic, id: post, author, text: act.text, error, secret });
  else useToasts.getState().show({ kind: "error", text: FAILURES[act.kind], error });
}
