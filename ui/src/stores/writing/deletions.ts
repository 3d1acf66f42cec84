// The own posts whose deletion is still to come: five seconds to think again. Rust carries them
// out if the program ends first. They stay in the storage until the outbox takes them, in case of a crash.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { PostView } from "../../ipc/bindings";
import { addChange } from "./changes";
import { keep, kept } from "../app/storage";
import { useToasts } from "../app/toasts";
import { useView } from "../app/view";
import { partsOf } from "../posts/parts";

const UNDO_MS = 5000;

/** The author is kept, because the window's storage is one for all profiles. */
type Deletion = { topic: string; id: string; author: string };
/** The posts of one message, which are deleted or spared together. */
type Waiting = { parts: readonly Deletion[]; timer: ReturnType<typeof setTimeout>; toast: number };

type DeletionStore = {
  /** Posts that are deleted soon. */
  pending: ReadonlySet<string>;
  /** Those that can still be undone. */
  waiting: readonly Waiting[];
};

export const useDeletions = create<DeletionStore>(() => ({ pending: new Set(), waiting: [] }));

const isDeletions = (value: unknown): value is Deletion[] =>
  Array.isArray(value) &&
  value.every(
    (one: unknown) =>
      typeof one === "object" &&
      one !== null &&
      ["topic", "id", "author"].every(
        (key) => typeof (one as Record<string, unknown>)[key] === "string",
      ),
  );

const keptDeletions = () => kept("deletions", isDeletions, []);

function setPending({ topic, id, author }: Deletion, isPending: boolean): void {
  const pending = new Set(useDeletions.getState().pending);
  if (isPending) pending.add(id);
  else pending.delete(id);
  useDeletions.setState({ pending });
  const others = keptDeletions().filter((one) => one.id !== id);
  keep("deletions", isPending ? [...others, { topic, id, author }] : others);
}

function deleteAtClose({ topic, id }: Deletion, isPending: boolean): void {
  // If Rust does not hear of it, the next start still finds it in the storage.
  ipc.deleteAtClose(topic, id, isPending).catch(() => undefined);
}

/** Ends the time in which it could be undone; false if that was over already. */
function stopWaiting(parts: readonly Deletion[]): boolean {
  const { waiting } = useDeletions.getState();
  const found = waiting.find((one) => one.parts === parts);
  if (found === undefined) return false;
  clearTimeout(found.timer);
  useToasts.getState().close(found.toast);
  useDeletions.setState({ waiting: waiting.filter((one) => one !== found) });
  return true;
}

/** Deletes an own message after five seconds, unless it is undone. */
export function deleteSoon(topic: string, post: PostView): void {
  const { pending } = useDeletions.getState();
  const parts = partsOf(topic, post)
    .map(({ event }) => ({ topic, id: event.id, author: event.pubkey }))
    .filter(({ id }) => !pending.has(id));
  if (parts.length === 0) return;
  const schedule = (isPending: boolean) => {
    for (const part of parts) {
      setPending(part, isPending);
      deleteAtClose(part, isPending);
    }
  };
  schedule(true);
  const timer = setTimeout(() => send(parts), UNDO_MS);
  const toast = useToasts.getState().show({
    kind: "deleting",
    text: (t) => t.deletingIn,
    lifeMs: UNDO_MS,
    action: {
      label: (t) => t.undo,
      run: () => {
        if (stopWaiting(parts)) schedule(false);
      },
    },
  });
  const { waiting } = useDeletions.getState();
  useDeletions.setState({ waiting: [...waiting, { parts, timer, toast }] });
}

function send(parts: readonly Deletion[]): void {
  if (stopWaiting(parts)) for (const part of parts) deleteNow(part, false);
}

function deleteNow(deletion: Deletion, mayBeDone: boolean): void {
  const { topic, id, author } = deletion;
  addChange({ topic, post: id, author }, { kind: "delete" }, mayBeDone);
  setPending(deletion, false);
}

/** Sends at once what could still be undone. */
export function flushDeletions(): void {
  for (const { parts } of useDeletions.getState().waiting) send(parts);
}

/** Carries out what the last window of this author had no time for. Its Rust may have done it. */
export function resumeDeletions(author: string): void {
  for (const deletion of keptDeletions()) {
    const isLeft = !useDeletions.getState().pending.has(deletion.id);
    if (deletion.author === author && isLeft) deleteNow(deletion, true);
  }
}

// A user who goes to another topic has thought again.
useView.subscribe((view, before) => {
  if (view.topic !== before.topic) flushDeletions();
});
