// The list and the latest posts, kept for the node's absence. The page shows them only while the node gives no
// answer, and says how old they are. They go with the session, and a switch keeps none.
import { create } from "zustand";
import { groupOf } from "../../domain/groups";
import { paced } from "../../domain/pace";
import { reachesNewest, withNewest, type Window } from "../../domain/window";
import * as ipc from "../../ipc";
import { INTERFACE } from "../../ipc/bindings";
import type { AppState, ContactView, PostView, TopicView } from "../../ipc/bindings";
import { isLost, lastHeardAt } from "../../ipc/browser/reach";
import { isSignedIn } from "../../ipc/browser/token";
import { useApp } from "../app/app";
import { useContacts } from "../people/contacts";
import { dropHeld, held, hold } from "../files/held";
import { useLink } from "../app/link";
import { showTopics } from "../app/news";
import { partsOf } from "../app/news-parts";
import { keep, kept } from "../app/storage";
import { useTimeline } from "../posts/timeline";
import { useTopics } from "../topics/topics";

const KEY = "posts";
const SWITCH = "keeps-posts";
/** Posts are kept of so many topics, the latest first, and so many of each. */
const TOPICS_MAX = 20;
const POSTS_MAX = 30;
const SAVE_MS = 1000;
/** How often the topics that are not open are read again. */
const READ_MS = 5000;

type Copy = {
  /** The types below are those of this interface. */
  interface: number;
  /** When the node last answered. */
  at: number;
  state: Extract<AppState, { stage: "ready" }>;
  topics: readonly TopicView[];
  contacts: ContactView[];
  posts: Record<string, readonly PostView[]>;
};

let copy: Copy | null = null;
/** The posts that this page has read for the copy. Events take a topic out of `current`. */
const latest = new Map<string, readonly PostView[]>();
const current = new Set<string>();

// From the storage, since another tab may have changed it.
const isOn = () => kept(SWITCH, (value) => typeof value === "boolean", true);

export const useKeepsPosts = create<boolean>(isOn);

export function setKeepsPosts(wanted: boolean): void {
  keep(SWITCH, wanted);
  useKeepsPosts.setState(wanted, true);
  if (wanted) return void readLatest();
  copy = null;
  dropHeld(KEY);
}

/** When the node last answered an earlier page. */
export const keptAt = (): number | null => copy?.at ?? null;

export async function loadKept(): Promise<void> {
  const stored = JSON.parse((await held<string>(KEY)) ?? "null") as Copy | null;
  if (stored?.interface === INTERFACE && isOn()) copy ??= stored;
  useLink.setState({ keptWindow });
}

/** Shows the copy in a page that could not start. */
export function showKept(): void {
  if (copy === null || !isSignedIn() || useApp.getState().state.stage === "ready") return;
  const { state, topics, contacts, at } = copy;
  useContacts.setState({ contacts: new Map(contacts.map((one) => [one.author.pubkey, one])) });
  showTopics(topics, state.status.author.pubkey);
  useApp.setState({ state, isKept: true });
  useLink.setState({ awayAsOf: at });
}

function keptWindow(id: string): Window | null {
  const topic = copy?.topics.find((one) => one.id === id);
  if (topic === undefined || !(isLost() || useApp.getState().isKept)) return null;
  const posts = copy?.posts[id] ?? (topic.last_post === undefined ? null : [topic.last_post]);
  return posts === null ? null : { ...withNewest(posts, POSTS_MAX), hasOlder: posts.length > 0 };
}

/** Keeps the copy up to date. Call it once, while signed in. */
export function keepPosts(): void {
  const saveSoon = paced(SAVE_MS, save);
  for (const store of [useTopics, useTimeline, useContacts]) store.subscribe(() => saveSoon());
  useApp.subscribe(() => readSoon());
  useTopics.subscribe(() => readSoon());
  useLink.subscribe(() => readSoon());
  // A hidden page may be closed without another event.
  document.addEventListener("visibilitychange", save);
  void ipc.subscribe((batch) => {
    const { byTopic, resync, communities } = partsOf(batch);
    if (resync.size > 0 || [...communities.values()].includes(true)) current.clear();
    for (const [id, { posts, changed }] of byTopic) {
      if (posts.length + changed.size > 0) current.delete(id);
    }
    readSoon();
  });
  readSoon();
}

function mayKeep(): boolean {
  const { state, isKept } = useApp.getState();
  return state.stage === "ready" && !isKept && isSignedIn() && isOn();
}

const keptTopics = (): string[] =>
  useTopics
    .getState()
    .topics.filter((topic) => groupOf(topic) !== "invites")
    .sort((a, b) => (b.last_post_at ?? "").localeCompare(a.last_post_at ?? ""))
    .slice(0, TOPICS_MAX)
    .map(({ id }) => id);

/** The latest posts of a topic, if its timeline has them. */
function shownPosts(id: string): readonly PostView[] | undefined {
  const timeline = useTimeline.getState().timelines[id];
  const hasThem = timeline?.isLoaded === true && reachesNewest(timeline.window);
  return hasThem ? timeline.window.posts.slice(-POSTS_MAX) : undefined;
}

/** Reads the topics that are not open, so that the copy has no post that was deleted since. */
const readSoon = paced(READ_MS, () => void readLatest());

async function readLatest(): Promise<void> {
  for (const topic of keptTopics()) {
    if (!mayKeep() || isLost()) return;
    if (current.has(topic) || shownPosts(topic) !== undefined) continue;
    current.add(topic);
    try {
      const query = { topic, limit: POSTS_MAX, before: null, author: null, roots: false };
      latest.set(topic, (await ipc.readPosts(query)).posts);
    } catch {
      // The next turn tries again.
      current.delete(topic);
    }
  }
  save();
}

function save(): void {
  const { state } = useApp.getState();
  if (state.stage !== "ready" || !mayKeep()) return;
  const posts: Copy["posts"] = {};
  for (const id of keptTopics()) {
    const known = shownPosts(id) ?? latest.get(id) ?? copy?.posts[id];
    if (known !== undefined) latest.set(id, (posts[id] = known));
  }
  copy = {
    interface: INTERFACE,
    at: lastHeardAt() ?? Date.now(),
    // Its topics are those of the start, and one of them may have been erased since.
    state: { ...state, status: { ...state.status, topics: [] } },
    topics: useTopics.getState().topics,
    contacts: [...(useContacts.getState().contacts?.values() ?? [])],
    posts,
  };
  hold(KEY, JSON.stringify(copy));
}
