// The own post that is being given another text. One at a time; its text stays when something else
// is done meanwhile, and is dropped when it is given up. changes.ts saves it.
import { create } from "zustand";
import { textOf } from "../../domain/post";
import type { Text } from "../../i18n/en";
import type { AppError, PostView, FoundSecret } from "../../ipc/bindings";
import { showPostById } from "../posts/navigation";
import { useToasts } from "../app/toasts";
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
  edit: Edit | null;
  begin: (topic: string, post: PostView) => void;
  write: (text: string) => void;
  giveUp: () => void;
};

export const useEdits = create<EditStore>((set, get) => ({
  edit: null,
  begin: (topic, post) => {
    const { id, pubkey: author } = post.event;
    if (get().edit?.id === id) return;
    set({ edit: { topic, id, author, text: textOf(post), error: null, secret: null } });
  },
  write: (text) => {
    const { edit } = get();
    if (edit !== null) set({ edit: { ...edit, text, error: null, secret: null } });
  },
  giveUp: () => {
    set({ edit: null });
  },
}));

/** Gives the user an edit back that was not stored. A toast offers it if it would not be seen. */
export function reopenEdit(edit: Edit): void {
  const isFree = useEdits.getState().edit === null;
  if (isFree) useEdits.setState({ edit });
  if (isFree && useView.getState().topic === edit.topic) return;
  const run = () => {
    useEdits.setState({ edit });
    showPostById(edit.topic, edit.id);
  };
  const action = { label: (t: Text) => t.open, run };
  useToasts.getState().show({ kind: "error", text: (t) => t.notEdited, error: edit.error, action });
}
