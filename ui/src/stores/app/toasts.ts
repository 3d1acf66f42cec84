// Short messages below the header. A text is a function of the catalogue, so that it changes with
// the language. Owns no meaning; at most three are kept.
import { create } from "zustand";
import { en, type Text } from "../../i18n/en";
import type { AppError } from "../../ipc/bindings";
import { useLink } from "./link";
import { useView } from "./view";

const TOASTS_MAX = 3;
const PLAIN_MS = 6000;
const ACTION_MS = 10_000;
/** A change of the page within this time may be part of the act that failed. */
const SEEN_MS = 2000;

type Action = { label: (t: Text) => string; run: () => void };

export type Toast = {
  id: number;
  kind: "done" | "trying" | "deleting" | "offer" | "error";
  text: (t: Text) => string;
  /** Toasts of one key replace each other. */
  key: string | null;
  action: Action | null;
  /** A further step that the user may want to take. */
  offer: Action | null;
  /** Null: stays until it is closed. */
  lifeMs: number | null;
  error: AppError | null;
  /** Whether its cause is still there. Asked when the view, the topics or the link to the node change. */
  lasts: () => boolean;
};

type NewToast = Pick<Toast, "kind" | "text"> &
  Partial<Pick<Toast, "key" | "action" | "offer" | "lifeMs" | "error" | "lasts">>;

type ToastStore = {
  toasts: readonly Toast[];
  show: (toast: NewToast) => number;
  close: (id: number) => void;
  /** Closes the errors with this text: their act is tried again. */
  withdraw: (text: Toast["text"]) => void;
};

let lastId = 0;

/** For `lasts`: while this topic is on screen. */
export const whileIn = (topic: string) => (): boolean => {
  const view = useView.getState();
  return view.screen === "topic" && view.topic === topic;
};

/** An error lasts until the user leaves its page, or the node that was missing is back. */
function lifeOfError(error: AppError | null): () => boolean {
  const shownAt = performance.now();
  const needsNode = error?.problem.kind === "node_unreachable" && useLink.getState().isLost;
  let page = useView.getState();
  return () => {
    const now = useView.getState();
    if (performance.now() - shownAt < SEEN_MS) page = now;
    if (needsNode && !useLink.getState().isLost) return false;
    return now.screen === page.screen && now.topic === page.topic;
  };
}

export const useToasts = create<ToastStore>((set, get) => ({
  toasts: [],
  show: (toast) => {
    lastId += 1;
    const action = toast.action ?? null;
    const stays = toast.kind === "error" || toast.kind === "offer";
    const life = stays ? null : action === null ? PLAIN_MS : ACTION_MS;
    const full: Toast = {
      id: lastId,
      kind: toast.kind,
      text: toast.text,
      key: toast.key ?? null,
      action,
      offer: toast.offer ?? null,
      lifeMs: toast.lifeMs ?? life,
      error: toast.error ?? null,
      // An action may be the only way back to what the user wrote.
      lasts:
        toast.lasts ??
        (toast.kind === "error" && action === null ? lifeOfError(toast.error ?? null) : () => true),
    };
    const others = get().toasts.filter((old) => full.key === null || old.key !== full.key);
    set({ toasts: [...others, full].slice(-TOASTS_MAX) });
    return full.id;
  },
  close: (id) => {
    set({ toasts: get().toasts.filter((toast) => toast.id !== id) });
  },
  withdraw: (text) => {
    for (const old of get().toasts) {
      if (old.kind === "error" && old.text(en) === text(en)) get().close(old.id);
    }
  },
}));
