// The own post that is being given another text. One at a time; its text stays when something else
// is done meanwhile, and is dropped when it is stored or given up.
import { create } from "zustand";
import { textOf } from "../../domain/post";
import type { Text } from "../../i18n/en";
import * as ipc from "../../ipc";
import type { AppError, PostView, FoundSecret } from "../../ipc/bindings";
import { showCopies } from "../posts/copies";
import { enqueue } from "./outbox";
import { useToasts } from "../app/toasts";

export type Edit = {
  topic: string;
  id: string;
  text: string;
  error: AppError | null;
  /** Why the text was held back. */
  secret: FoundSecret | null;
};

type EditStore = {
  edit: Edit | null;
  begin: (topic: string, post: PostView) => void;
  write: (text: string) => void;
  giveUp: () => void;
  /** Ends the edit at once and stores its text. The edit comes back if that fails. */
  send: (allowsSecret: boolean) => Promise<void>;
};

export const useEdits = create<EditStore>((set, get) => ({
  edit: null,
  begin: (topic, post) => {
    const { id } = post.event;
    if (get().edit?.id === id) return;
    set({ edit: { topic, id, text: textOf(post), error: null, secret: null } });
  },
  write: (text) => {
    const { edit } = get();
    if (edit !== null) set({ edit: { ...edit, text, error: null, secret: null } });
  },
  giveUp: () => {
    set({ edit: null });
  },
  send: async (allowsSecret) => {
    const { edit } = get();
    if (edit === null || edit.text.trim() === "") return;
    set({ edit: null });
    const unsent = await enqueue(() => save(edit, allowsSecret));
    if (unsent === null) return;
    const resume = () => {
      set({ edit: unsent });
    };
    if (get().edit === null) resume();
    else {
      const action = { label: (t: Text) => t.open, run: resume };
      const { error } = unsent;
      useToasts.getState().show({ kind: "error", text: (t) => t.notEdited, error, action });
    }
  },
}));

/** Returns the edit with the reason if it was not stored. */
async function save(edit: Edit, allowsSecret: boolean): Promise<Edit | null> {
  const { topic, id, text } = edit;
  try {
    const secret = allowsSecret ? null : await ipc.findSecret(text);
    if (secret !== null) return { ...edit, error: null, secret };
    await ipc.editPost(topic, id, text);
    // The edit is stored, and its event reads the post again.
    showCopies(topic, await ipc.readSome(topic, [id]).catch(() => []));
    return null;
  } catch (thrown) {
    return { ...edit, error: ipc.errorOf(thrown), secret: null };
  }
}
