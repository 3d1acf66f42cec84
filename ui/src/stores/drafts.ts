// Drafts by topic and thread, and the posts that left the composer but are not stored yet. The node keeps
// drafts for all devices. The window's storage has each key press until then, and drops a text only when
// its post is stored.
import { create } from "zustand";
import * as ipc from "../ipc";
import type { AppError, PostView, Secret, TopicId } from "../ipc/bindings";
import {
  attachmentsOf,
  choiceOf,
  release,
  setAttachments,
  useAttachments,
  type Attachment,
} from "./attachments";
import { noNews } from "./news-parts";
import { enqueue } from "./outbox";
import { isStrings, isTexts, keep, kept } from "./storage";
import { useThread } from "./thread";
import { useTimeline } from "./timeline";
import { useTopics } from "./topics";

export type Place = { topic: TopicId; root: string | null };

/** A text with a secret, held back until the user decides. */
export type Question = { secret: Secret; text: string; heldAt: "paste" | "send" };

type ByDraft<T> = Readonly<Record<string, T>>;
/** An object, because two posts may have the same text. */
export type Unsent = {
  text: string;
  files: readonly Attachment[];
  replyTo: string | null;
  /** What the composer showed as the post that this one replies to. */
  target: PostView | undefined;
  /** The secret that the user agreed to have in it. */
  allowed: string;
};
/** Posts that the node did not take, oldest first, and the latest reason. */
export type Refused = { posts: readonly Unsent[]; error: AppError };

const DRAFTS_MAX = 100;
/** The pause in typing after which a draft is saved: the node keeps each write for a while. */
const SAVE_AFTER_MS = 2000;

type DraftStore = {
  texts: ByDraft<string>;
  /** The drafts that changed since the node saved them. They override the node's. */
  unsaved: readonly string[];
  /** The post that the next one replies to, where the user chose one. */
  targets: ByDraft<PostView>;
  refused: ByDraft<Refused>;
  /** Oldest first. */
  unsent: ByDraft<readonly Unsent[]>;
  questions: ByDraft<Question>;
  /** The secret that the user agreed to have in the next post. */
  allowed: ByDraft<string>;
  write: (place: Place, text: string) => void;
  /** Loads the node's draft, which another device may have changed. */
  look: (key: string) => Promise<void>;
  /** Takes a pasted secret out of the draft again, and asks about it. */
  checkPasted: (place: Place, text: string) => Promise<void>;
  /** Ends the question. `allowed` may be posted without another one. */
  answer: (place: Place, allowed: string | null) => void;
  setTarget: (place: Place, post: PostView | null) => void;
  /**
   * Empties the draft at once and posts it, as a reply to its target or else to `replyTo`. Returns null
   * if the node refused it, or if it holds a secret and is a draft again.
   */
  post: (place: Place, replyTo: string | null) => Promise<PostView | null>;
  /** Sends the refused posts again. Returns the last one if the node took it. */
  retry: (place: Place) => Promise<PostView | null>;
  /** Puts the refused posts back into the draft. */
  reclaim: (place: Place) => void;
  /** Drops the drafts of a topic that was erased. */
  forget: (topic: TopicId) => void;
};

export const draftKey = ({ topic, root }: Place) => (root === null ? topic : `${topic}\n${root}`);

function placeOf(key: string): Place {
  const [topic = "", root = null] = key.split("\n");
  return { topic, root };
}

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
  [...unsent.map(({ text }) => text), typed].filter((text) => text !== "").join("\n");

type Outbox = (place: Place, unsent: Unsent) => Promise<PostView | null>;

let outbox: Outbox | null = null;

/** Gives each post to this outbox, which ends it with `showPosted`, `holdPosts` or `refusePosts`. */
export function postThrough(other: Outbox): void {
  outbox = other;
}

export const useDrafts = create<DraftStore>((set, get) => {
  const unsentOf = (key: string) => get().unsent[key] ?? [];
  const setUnsent = (key: string, posts: readonly Unsent[]) => {
    const others = without(get().unsent, key);
    set({ unsent: posts.length === 0 ? others : { ...others, [key]: posts } });
  };
  const takeRefused = (key: string) => {
    const posts = get().refused[key]?.posts ?? [];
    set({ refused: without(get().refused, key) });
    return posts;
  };
  /** The posts behind one that fails share its fate: they must not overtake it. */
  const send = (place: Place, unsent: Unsent) => {
    if (outbox !== null) return outbox(place, unsent);
    const key = draftKey(place);
    setUnsent(key, [...unsentOf(key), unsent]);
    return enqueue(async () => {
      if (!unsentOf(key).includes(unsent)) return null;
      const { text, replyTo, files } = unsent;
      try {
        const secret = await ipc.findSecret(text.replace(unsent.allowed, ""));
        if (secret === null) {
          const post = await (files.length === 0
            ? ipc.post(place.topic, text, replyTo)
            : ipc.postFiles(place.topic, text, replyTo, files.map(choiceOf)));
          setUnsent(key, unsentOf(key).slice(1));
          showPosted(place, post);
          return post;
        }
        holdPosts(place, unsentOf(key), secret);
      } catch (thrown) {
        refusePosts(place, unsentOf(key), ipc.errorOf(thrown));
      }
      setUnsent(key, []);
      return null;
    });
  };
  return {
    texts: kept("drafts", isTexts, {}),
    unsaved: kept("unsaved-drafts", isStrings, []),
    targets: {},
    refused: {},
    unsent: {},
    questions: {},
    allowed: {},
    write: (place, text) => {
      const key = draftKey(place);
      set({ texts: withText(get().texts, key, text) });
      markUnsaved(key);
    },
    look: async (key) => {
      const { topic, root } = placeOf(key);
      const before = get().texts[key] ?? "";
      const isChanged = () =>
        get().unsaved.includes(key) ||
        unsentOf(key).length > 0 ||
        (get().texts[key] ?? "") !== before;
      if (isChanged()) return;
      // After a failure the text of this window stays.
      const text = await ipc.draft(topic, root).catch(() => before);
      if (isChanged() || (text ?? "") === before) return;
      if (text === null) markUnsaved(key);
      else set({ texts: withText(get().texts, key, text) });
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
    setTarget: (place, post) => {
      const key = draftKey(place);
      const others = without(get().targets, key);
      set({ targets: post === null ? others : { ...others, [key]: post } });
    },
    post: async (place, replyTo) => {
      const key = draftKey(place);
      const { texts, targets, questions, allowed } = get();
      const text = texts[key] ?? "";
      const files = attachmentsOf(key);
      if (text.trim() === "" && files.length === 0) return null;
      const target = targets[key];
      const sent = send(place, {
        text,
        files,
        replyTo: target?.event.id ?? replyTo,
        target,
        allowed: allowed[key] ?? "",
      });
      set({
        targets: without(targets, key),
        questions: without(questions, key),
        allowed: without(allowed, key),
      });
      get().write(place, "");
      setAttachments(key, []);
      return sent;
    },
    retry: async (place) => {
      const sent = takeRefused(draftKey(place)).map((unsent) => send(place, unsent));
      return (await Promise.all(sent)).at(-1) ?? null;
    },
    reclaim: (place) => {
      restore(place, takeRefused(draftKey(place)));
    },
    forget: (topic) => {
      const isOther = (key: string) => placeOf(key).topic !== topic;
      const others = <T>(all: ByDraft<T>) =>
        Object.fromEntries(Object.entries(all).filter(([key]) => isOther(key)));
      const { texts, targets, refused, unsaved } = get();
      for (const key of Object.keys({ ...useAttachments.getState().files, ...refused })) {
        if (isOther(key)) continue;
        release([
          ...attachmentsOf(key),
          ...(refused[key]?.posts ?? []).flatMap(({ files }) => files),
        ]);
        setAttachments(key, []);
      }
      set({
        texts: others(texts),
        targets: others(targets),
        refused: others(refused),
        unsaved: unsaved.filter(isOther),
      });
    },
  };
});

function restore(place: Place, posts: readonly Unsent[]): void {
  const key = draftKey(place);
  const { texts, write, setTarget } = useDrafts.getState();
  write(place, rejoined(posts, texts[key]));
  setAttachments(key, [...posts.flatMap(({ files }) => files), ...attachmentsOf(key)]);
  const target = posts[0]?.target;
  if (target !== undefined) setTarget(place, target);
}

function ask(key: string, question: Question): void {
  useDrafts.setState(({ questions }) => ({ questions: { ...questions, [key]: question } }));
}

/** Makes the posts a draft again, and asks about the secret in the first. */
export function holdPosts(place: Place, posts: readonly Unsent[], secret: Secret): void {
  ask(draftKey(place), { secret, text: posts[0]?.text ?? "", heldAt: "send" });
  restore(place, posts);
}

export function refusePosts(place: Place, unsent: readonly Unsent[], error: AppError): void {
  const key = draftKey(place);
  const { refused } = useDrafts.getState();
  const posts = [...(refused[key]?.posts ?? []), ...unsent];
  useDrafts.setState({ refused: { ...refused, [key]: { posts, error } } });
}

let timer: ReturnType<typeof setTimeout> | undefined;
let saving = Promise.resolve();

const unsavedExcept = (key: string) => useDrafts.getState().unsaved.filter((one) => one !== key);

/** Has a draft saved after the next pause in typing. */
export function markUnsaved(key: string): void {
  useDrafts.setState({ unsaved: [...unsavedExcept(key), key].slice(-2 * DRAFTS_MAX) });
  clearTimeout(timer);
  timer = setTimeout(() => void saveDrafts(), SAVE_AFTER_MS);
}

/** Saves the changed drafts. One call follows the other, so that an older text never comes last. */
export const saveDrafts = (): Promise<void> => (saving = saving.then(save));

async function save(): Promise<void> {
  for (const key of useDrafts.getState().unsaved) {
    const { topic, root } = placeOf(key);
    const isJoined = useTopics.getState().topics.some(({ id }) => id === topic);
    const settled = () => {
      const { texts, unsent, refused } = useDrafts.getState();
      return key in unsent || key in refused ? null : (texts[key] ?? "");
    };
    const text = settled();
    if (!isJoined || text === null) continue;
    try {
      await ipc.setDraft(topic, root, text);
      if (settled() === text) useDrafts.setState({ unsaved: unsavedExcept(key) });
    } catch {
      // It stays in the window, and the next save tries again.
    }
  }
}

// After a restart, the posts that were refused or on their way are a draft again.
useDrafts.subscribe(({ texts, unsent, refused, unsaved }, before) => {
  if (unsaved !== before.unsaved) keep("unsaved-drafts", unsaved);
  if (texts === before.texts && unsent === before.unsent && refused === before.refused) return;
  const waiting = Object.keys({ ...refused, ...unsent }).map((key) => [
    key,
    rejoined([...(refused[key]?.posts ?? []), ...(unsent[key] ?? [])], texts[key]),
  ]);
  keep("drafts", { ...texts, ...Object.fromEntries(waiting) });
});

/** Shows the own post at once; its event, which comes too, is known then. */
export function showPosted(place: Place, post: PostView): void {
  markUnsaved(draftKey(place));
  const byTopic = new Map([[place.topic, { ...noNews(), posts: [post] }]]);
  useTimeline.getState().apply(byTopic);
  useThread.getState().apply(byTopic);
}
