// The own posts that are being given another text. An edit stays open while the user does something
// else, such as editing another post, and is dropped only when it is given up. changes.ts saves it.
import { create } from "zustand";
import { textOf } from "../../domain/post";
import type { Text } from "../../i18n/en";
import type { AppError, PostView, FoundSecret } from "../../ipc/bindings";
import { showPostById } from "../posts/navigation";
import { useToasts } from "../app/toasts";
import { warnOfUnload } from "../app/unsaved";
import { useView } from "../app/view";

export type Edit = {
  topic: string;
  id: string;
  author: string;
  text: string;
  error: AppError | null;
  /** Why the text was held back. */
  secret: FoundSecret | null;
};

type EditStore = {
  /** By the id of the post. */
  edits: Readonly<Record<string, Edit>>;
  /** The id of the edit that was opened or typed in last, whose field takes the focus. */
  latest: string | null;
  begin: (topic: string, post: PostView) => void;
  write: (id: string, text: string) => void;
  giveUp: (id: string) => void;
};

export const useEdits = create<EditStore>((set, get) => ({
  edits: {},
  latest: null,
  begin: (topic, post) => {
    const { id, pubkey: author } = post.event;
    open(get().edits[id] ?? { topic, id, author, text: textOf(post), error: null, secret: null });
  },
  write: (id, text) => {
    const edit = get().edits[id];
    if (edit !== undefined) open({ ...edit, text, error: null, secret: null });
  },
  giveUp: (id) => {
    const { [id]: _ended, ...edits } = get().edits;
    set({ edits });
  },
}));

let stopWarning: (() => void) | null = null;
// An edit is kept nowhere else, and stays open while another topic is on screen.
useEdits.subscribe(({ edits }) => {
  stopWarning?.();
  stopWarning = Object.keys(edits).length > 0 ? warnOfUnload() : null;
});

function open(edit: Edit): void {
  useEdits.setState(({ edits }) => ({ edits: { ...edits, [edit.id]: edit }, latest: edit.id }));
}

/** Gives the user an edit back that was not stored. A toast offers it if it would not be seen. */
export function reopenEdit(edit: Edit): void {
  const isFree = Object.keys(useEdits.getState().edits).length === 0;
  if (isFree) open(edit);
  if (isFree && useView.getState().topic === edit.topic) return;
  const run = () => {
    open(edit);
    showPostById(edit.topic, edit.id);
  };
  const action = { label: (t: Text) => t.open, run };
  useToasts.getState().show({ kind: "error", text: (t) => t.notEdited, error: edit.error, action });
}
