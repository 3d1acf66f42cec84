// Drafts by topic and thread, and the posts that left the composer but are not stored yet. Both
// survive the window: a text is dropped only when its post is stored.
import { create } from "zustand";
import * as ipc from "../ipc";
import type { AppError, PostView, Secret, TopicId } from "../ipc/bindings";
import { draftElsewhere, tellDraft } from "./drafts-elsewhere";
import { noNews } from "./news-parts";
import { enqueue } from "./outbox";
import { isTexts, keep, kept } from "./storage";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";

export type Place = { topic: TopicId; root: string | null };

/** A text with a secret, held back until the user decides. */
export type Question = { secret: Secret; text: string; heldAt: "paste" | "send" };

type ByDraft<T> = Readonly<Record<string, T>>;
/** An object, because two posts may have the same text. */
type Unsent = { text: string };

const DRAFTS_MAX = 100;

type DraftStore = {
  texts: ByDraft<string>;
  errors: ByDraft<AppError>;
  /** Oldest first. */
  unsent: ByDraft<readonly Unsent[]>;
  questions: ByDraft<Question>;
  /** The secret that the user agreed to have in the next post. */
  allowed: ByDraft<string>;
  write: (place: Place, text: string) => void;
  /** Takes over what was written on another device of this person. */
  look: (key: string) => Promise<void>;
  /** Takes a pasted secret out of the draft again, and asks about it. */
  checkPasted: (place: Place, text: string) => Promise<void>;
  /** Ends the question. `allowed` may be posted without another one. */
  answer: (place: Place, allowed: string | null) => void;
  /** Empties the draft at once and posts it. Returns null if the text is a draft again. */
  post: (place: Place, replyTo: string | null) => Promise<PostView | null>;
};

export const draftKey = ({ topic, root }: Place) => (root === null ? topic : `${topic}\n${root}`);

function without<T>(all: ByDraft<T>, key: string): Record<string, T> {
  const { [key]: _gone, ...others } = all;
  return others;
}

function withText(texts: ByDraft<string>, key: string, text: string): ByDraft<string> {
  const others = without(texts, key);
  const all = text === "" ? others : { ...others, [key]: text };
  return Object.fromEntries(Object.entries(all).slice(-DRAFTS_MAX));
}

/** The unsent posts, each on its own line, and then what was typed since. */
const rejoined = (unsent: readonly Unsent[], typed = ""): string =>
  [...unsent.map(({ text }) => text), ...(typed === "" ? [] : [typed])].join("\n");

export const useDrafts = create<DraftStore>((set, get) => {
  const unsentOf = (key: string) => get().unsent[key] ?? [];
  const setUnsent = (key: string, posts: readonly Unsent[]) => {
    const others = without(get().unsent, key);
    set({ unsent: posts.length === 0 ? others : { ...others, [key]: posts } });
  };
  /** The posts behind a failed one come back with it: they must not overtake it. */
  const restore = (place: Place) => {
    const key = draftKey(place);
    const text = rejoined(unsentOf(key), get().texts[key]);
    setUnsent(key, []);
    get().write(place, text);
  };
  const ask = (key: string, question: Question) => {
    set({ questions: { ...get().questions, [key]: question } });
  };
  return {
    texts: kept("drafts", isTexts, {}),
    errors: {},
    unsent: {},
    questions: {},
    allowed: {},
    write: (place, text) => {
      const key = draftKey(place);
      set({ texts: withText(get().texts, key, text) });
      tellDraft(key, text);
    },
    look: async (key) => {
      const text = await draftElsewhere(key);
      if (text === null || unsentOf(key).length > 0) return;
      if (text !== (get().texts[key] ?? "")) set({ texts: withText(get().texts, key, text) });
    },
    checkPasted: async (place, pasted) => {
      const key = draftKey(place);
      // A text field turns every line end into "\n".
      const text = pasted.replace(/\r\n?/g, "\n");
      // After a failure here, `post` still checks.
      const secret = await ipc.findSecret(text).catch(() => null);
      const draft = get().texts[key] ?? "";
      if (secret === null || !draft.includes(text)) return;
      get().write(place, draft.replace(text, ""));
      ask(key, { secret, text, heldAt: "paste" });
    },
    answer: (place, text) => {
      const key = draftKey(place);
      const { questions, allowed } = get();
      set({
        questions: without(questions, key),
        allowed: text === null ? allowed : { ...allowed, [key]: text },
      });
    },
    post: async (place, replyTo) => {
      const key = draftKey(place);
      const { texts, errors, questions, allowed } = get();
      const text = texts[key] ?? "";
      if (text.trim() === "") return null;
      const unsent = { text };
      setUnsent(key, [...unsentOf(key), unsent]);
      set({
        errors: without(errors, key),
        questions: without(questions, key),
        allowed: without(allowed, key),
      });
      get().write(place, "");
      return enqueue(async () => {
        if (!unsentOf(key).includes(unsent)) return null;
        try {
          const secret = await ipc.findSecret(text.replace(allowed[key] ?? "", ""));
          if (secret === null) {
            const post = await ipc.post(place.topic, text, replyTo);
            setUnsent(key, unsentOf(key).slice(1));
            show(place.topic, post);
            return post;
          }
          ask(key, { secret, text, heldAt: "send" });
        } catch (thrown) {
          set({ errors: { ...get().errors, [key]: ipc.errorOf(thrown) } });
        }
        restore(place);
        return null;
      });
    },
  };
});

useDrafts.subscribe(({ texts, unsent }, before) => {
  if (texts === before.texts && unsent === before.unsent) return;
  const waiting = Object.entries(unsent).map(([key, posts]) => [key, rejoined(posts, texts[key])]);
  keep("drafts", { ...texts, ...Object.fromEntries(waiting) });
});

/** Shows the own post at once; its event, which comes too, is known then. */
function show(topic: string, post: PostView): void {
  const byTopic = new Map([[topic, { ...noNews(), posts: [post] }]]);
  useTimeline.getState().apply(byTopic);
  useThread.getState().apply(byTopic);
}
