// Drafts by topic and thread: their text, and what they answer. The node keeps the text, for all its screens. The
// page's storage has a copy, so that a draft outlasts a reload while the node is out of reach.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { DraftView, PostView, FoundSecret, TopicId } from "../../ipc/bindings";
import { isStrings, isTexts, keep, kept } from "../app/storage";
import { useTopics } from "../topics/topics";
import { standingQuery } from "../app/queries";

export type Destination = { topic: TopicId; root: string | null };

/** A text with a secret, held back until the user decides. */
export type Question = { secret: FoundSecret; text: string; heldAt: "paste" | "send" };

type ByDraft<T> = Readonly<Record<string, T>>;

const DRAFTS_MAX = 100;
/** The pause in typing after which a draft is saved. Each save makes the node erase the one before. */
const SAVE_AFTER_MS = 2000;
/** The least time between two looks at the drafts that other screens have saved. */
const LOOK_MS = 200;

type DraftStore = {
  texts: ByDraft<string>;
  /** The drafts that changed since the node saved them. They override the node's. */
  unsaved: readonly string[];
  /** The id of the post that a draft replies to, where the user chose one. */
  answers: ByDraft<string>;
  /** That post, once it is loaded. */
  targets: ByDraft<PostView>;
  questions: ByDraft<Question>;
  /** The secret that the user agreed to have in the next post. */
  allowed: ByDraft<string>;
  write: (destination: Destination, text: string) => void;
  /** Loads the node's draft, which another screen may have changed. */
  look: (key: string) => Promise<void>;
  /** Takes a pasted secret out of the draft again, and asks about it. */
  checkPasted: (destination: Destination, text: string) => Promise<void>;
  /** Ends the question. `allowed` may be posted without another one. */
  answer: (destination: Destination, allowed: string | null) => void;
  setTarget: (destination: Destination, post: PostView | null) => void;
  /** Like `setTarget`, by the post's id. */
  answerTo: (destination: Destination, id: string) => Promise<void>;
  /** Empties a draft that has become a message. */
  clear: (destination: Destination) => void;
  /** Drops the drafts of a topic that was erased. */
  forget: (topic: TopicId) => void;
};

export const draftKey = ({ topic, root }: Destination) =>
  root === null ? topic : `${topic}\n${root}`;

export function destinationOf(key: string): Destination {
  const [topic = "", root = null] = key.split("\n");
  return { topic, root };
}

/** Whether each topic had a timer when it was last in the list. A draft may outlast that. */
const timers = new Map<TopicId, boolean>();

function hasTimer(key: string): boolean {
  const { topic } = destinationOf(key);
  const listed = useTopics.getState().topics.find(({ id }) => id === topic);
  if (listed !== undefined) timers.set(topic, listed.timer !== undefined);
  return timers.get(topic) === true;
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

export const useDrafts = create<DraftStore>((set, get) => ({
  texts: kept("drafts", isTexts, {}),
  unsaved: kept("unsaved-drafts", isStrings, []),
  answers: kept("draft-answers", isTexts, {}),
  targets: {},
  questions: {},
  allowed: {},
  write: (destination, text) => {
    const key = draftKey(destination);
    set({ texts: withText(get().texts, key, text) });
    markUnsaved(key);
  },
  look: async (key) => {
    const { topic, root } = destinationOf(key);
    const answered = get().answers[key];
    if (answered !== undefined && !(key in get().targets))
      void get().answerTo({ topic, root }, answered);
    const before = get().texts[key] ?? "";
    const isChanged = () => get().unsaved.includes(key) || (get().texts[key] ?? "") !== before;
    if (isChanged()) return;
    // After a failure the text of this window stays.
    const text = await ipc.draft(topic, root).catch(() => before);
    if (isChanged() || (text ?? "") === before) return;
    if (text === null) markUnsaved(key);
    else set({ texts: withText(get().texts, key, text) });
  },
  checkPasted: async (destination, pasted) => {
    const key = draftKey(destination);
    // A text field turns every line end into "\n".
    const text = pasted.replace(/\r\n?/g, "\n");
    // After a failure here, sending still checks.
    const secret = await ipc.findSecret(text).catch(() => null);
    const draft = get().texts[key] ?? "";
    if (secret === null || !draft.includes(text)) return;
    get().write(destination, draft.replace(text, ""));
    ask(key, { secret, text, heldAt: "paste" });
  },
  answer: (destination, text) => {
    const key = draftKey(destination);
    const { questions, allowed } = get();
    set({
      questions: without(questions, key),
      allowed: text === null ? allowed : { ...allowed, [key]: text },
    });
  },
  setTarget: (destination, post) => {
    const key = draftKey(destination);
    const [answers, targets] = [without(get().answers, key), without(get().targets, key)];
    if (post === null) set({ answers, targets });
    else
      set({ answers: { ...answers, [key]: post.event.id }, targets: { ...targets, [key]: post } });
  },
  answerTo: async (destination, id) => {
    const key = draftKey(destination);
    set({ answers: { ...get().answers, [key]: id }, targets: without(get().targets, key) });
    // After a failure it is still a reply, without the quote.
    const [post] = await ipc.readSome(destination.topic, [id]).catch(() => []);
    if (post === undefined || get().answers[key] !== id) return;
    get().setTarget(destination, post.deleted_at === null ? post : null);
  },
  clear: (destination) => {
    const key = draftKey(destination);
    set({ questions: without(get().questions, key), allowed: without(get().allowed, key) });
    get().setTarget(destination, null);
    get().write(destination, "");
    void saveDrafts();
  },
  forget: (topic) => {
    const isOther = (key: string) => destinationOf(key).topic !== topic;
    const others = <T>(all: ByDraft<T>) =>
      Object.fromEntries(Object.entries(all).filter(([key]) => isOther(key)));
    const { texts, answers, targets, unsaved } = get();
    set({
      texts: others(texts),
      targets: others(targets),
      answers: others(answers),
      unsaved: unsaved.filter(isOther),
    });
  },
}));

/** Loads each draft that differs from the node's list. `look` knows whether the user has typed there meanwhile. */
function lookAtOthers(listed: readonly DraftView[]): void {
  const { texts, look } = useDrafts.getState();
  const ofNode = new Map(
    listed.map((one) => [draftKey({ topic: one.topic_id, root: one.thread }), one.text]),
  );
  for (const key of new Set([...ofNode.keys(), ...Object.keys(texts)])) {
    if (ofNode.get(key) !== texts[key]) void look(key);
  }
}

standingQuery(ipc.drafts, {
  start: "later",
  on: ["drafts"],
  paceMs: LOOK_MS,
  show: lookAtOthers,
  // A draft that was sent elsewhere must go even without the list.
  fail: () => lookAtOthers([]),
});

export function ask(key: string, question: Question): void {
  useDrafts.setState(({ questions }) => ({ questions: { ...questions, [key]: question } }));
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
    const { topic, root } = destinationOf(key);
    const isJoined = useTopics.getState().topics.some(({ id }) => id === topic);
    const current = () => useDrafts.getState().texts[key] ?? "";
    const text = current();
    if (!isJoined) continue;
    try {
      await ipc.setDraft(topic, root, text);
      if (current() === text) useDrafts.setState({ unsaved: unsavedExcept(key) });
    } catch {
      // It stays in the window, and the next save tries again.
    }
  }
}

/**
 * Copies the texts into the page's storage. A browser does not erase what it has once written to the disk. So in a topic
 * with a timer, a text is copied only if the page is hidden, and may be closed, before the node has it.
 */
function storeTexts(): void {
  const { texts, unsaved } = useDrafts.getState();
  const mayStore = (key: string) => !hasTimer(key) || (document.hidden && unsaved.includes(key));
  keep("drafts", Object.fromEntries(Object.entries(texts).filter(([key]) => mayStore(key))));
  // An unsaved key without its text would clear the node's draft after a crash.
  keep(
    "unsaved-drafts",
    unsaved.filter((key) => mayStore(key) || !(key in texts)),
  );
}

useDrafts.subscribe(({ texts, answers, unsaved }, before) => {
  if (texts !== before.texts || unsaved !== before.unsaved) storeTexts();
  if (answers !== before.answers) keep("draft-answers", answers);
});

document.addEventListener("visibilitychange", () => {
  // A tab in which nothing was typed must not overwrite what another tab has stored.
  if (useDrafts.getState().unsaved.length > 0) storeTexts();
});
