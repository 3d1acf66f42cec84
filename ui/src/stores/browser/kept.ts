// The list, the latest posts and the pins, kept for the node's absence. The page shows them only while the node
// gives no answer, and says how old they are. They go with the session, and a switch keeps none.
// Must never keep a post that has an end, nor its line in a reply.
import { create } from "zustand";
import { filesOf, isPicture, phaseOf } from "../../domain/files";
import { isNotLetIn } from "../../domain/groups";
import { paced } from "../../domain/pace";
import { hasEnd, remainingPosts, remainingTopic } from "../../domain/timer";
import { reachesNewest, withNewest, type Window } from "../../domain/window";
import * as ipc from "../../ipc";
import { INTERFACE } from "../../ipc/bindings";
import type { AppState, ContactView, PostView, TopicView } from "../../ipc/bindings";
import { isLost, lastHeardAt } from "../../ipc/browser/reach";
import { isSignedIn } from "../../ipc/browser/token";
import { useApp } from "../app/app";
import { useContacts } from "../people/contacts";
import { availabilityOf, useFiles } from "../files/files";
import { dropHeld, held, hold } from "../files/held";
import { keepSeen } from "../files/seen";
import { useLink } from "../app/link";
import { showTopics } from "../app/start";
import { onGap, onNews } from "../app/news";
import { keep, kept } from "../app/storage";
import { usePins } from "../posts/pins";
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
  /** Absent in the copy of an earlier release. */
  pins?: Record<string, readonly PostView[]>;
};

let copy: Copy | null = null;
/** The posts that this page has read for the copy. Events take a topic out of `current`. */
const latest = new Map<string, readonly PostView[]>();
const current = new Set<string>();
/** The pins that this page has read. */
const pins = new Map<string, readonly PostView[]>();

const pinsOf = (topic: string) => pins.get(topic) ?? copy?.pins?.[topic] ?? [];
const isAway = () => isLost() || useApp.getState().isKept;

// From the storage, since another tab may have changed it.
const isOn = () => kept(SWITCH, (value) => typeof value === "boolean", true);

export const useKeepsPosts = create<boolean>(isOn);

export function setKeepsPosts(wanted: boolean): void {
  keep(SWITCH, wanted);
  useKeepsPosts.setState(wanted, true);
  if (wanted) return void readLatest();
  copy = null;
  dropHeld(KEY);
  keepSeen(new Set());
}

/** When the node last answered an earlier page. */
export const keptAt = (): number | null => copy?.at ?? null;

export async function loadKept(): Promise<void> {
  const stored = JSON.parse((await held<string>(KEY)) ?? "null") as Copy | null;
  if (stored?.interface === INTERFACE && isOn()) copy ??= stored;
  useLink.setState({ keptWindow, keptPins: (topic) => (isAway() ? pinsOf(topic) : []) });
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
  if (topic === undefined || !isAway()) return null;
  const posts = copy?.posts[id] ?? (topic.last_post === undefined ? null : [topic.last_post]);
  return posts === null ? null : { ...withNewest(posts, POSTS_MAX), hasOlder: posts.length > 0 };
}

/** Calls back whenever a picture has come from the node. */
export function onPictureLoad(act: () => void): void {
  const isOfNode = (target: unknown) =>
    target instanceof HTMLImageElement && target.getAttribute("src")?.startsWith("/picture/");
  document.addEventListener("load", ({ target }) => isOfNode(target) && act(), true);
}

/** Keeps the copy up to date. Call it once, while signed in. */
export function keepPosts(): void {
  const saveSoon = paced(SAVE_MS, save);
  for (const store of [useTopics, useTimeline, useContacts, useFiles])
    store.subscribe(() => saveSoon());
  onPictureLoad(saveSoon);
  usePins.subscribe(({ topic, posts }, before) => {
    if (topic === null || topic !== before.topic || isAway()) return;
    pins.set(topic, posts);
    saveSoon();
  });
  useApp.subscribe(() => readSoon());
  useTopics.subscribe(() => readSoon());
  useLink.subscribe(() => readSoon());
  // A hidden page may be closed without another event.
  document.addEventListener("visibilitychange", save);
  onGap(() => {
    current.clear();
    readSoon();
  });
  onNews((news) => {
    for (const [id, { posts, changed }] of news) {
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
    .topics.filter((topic) => !isNotLetIn(topic))
    .sort((a, b) => (b.last_post_at ?? "").localeCompare(a.last_post_at ?? ""))
    .slice(0, TOPICS_MAX)
    .map(({ id }) => id);

/** The latest posts of a topic, if its timeline has them. */
function shownPosts(id: string): readonly PostView[] | undefined {
  const timeline = useTimeline.getState().timelines[id];
  const hasThem = timeline?.isLoaded === true && reachesNewest(timeline.window);
  return hasThem ? timeline.window.posts.slice(-POSTS_MAX) : undefined;
}

/** Whether other stores keep the posts and the pins of a topic up to date. */
const isFollowed = (id: string) => shownPosts(id) !== undefined && usePins.getState().topic === id;

/** Reads the topics that are not open, so that the copy has no post that was deleted since. */
const readSoon = paced(READ_MS, readLatest);

async function readLatest(): Promise<void> {
  for (const topic of keptTopics()) {
    if (!mayKeep() || isLost()) return;
    if (current.has(topic) || isFollowed(topic)) continue;
    current.add(topic);
    try {
      const query = { topic, limit: POSTS_MAX, before: null, author: null, roots: false };
      latest.set(topic, shownPosts(topic) ?? (await ipc.readPosts(query)).posts);
      if (pinsOf(topic).length > 0) pins.set(topic, await ipc.pins(topic));
    } catch {
      // The next turn tries again.
      current.delete(topic);
    }
  }
  save();
}

/** A post with the present state of its files. */
function withFileStates(topic: string, post: PostView): PostView {
  const files = post.files?.map((file) => ({ ...file, ...availabilityOf(topic, file) }));
  return files === undefined ? post : { ...post, files };
}

/** The addresses of the previews that these posts show. */
const previewsOf = (posts: Copy["posts"]): string[] =>
  Object.entries(posts).flatMap(([topic, ofTopic]) =>
    ofTopic
      .flatMap(filesOf)
      .filter((file) => isPicture(file) && phaseOf(file, file) === "here")
      .map(({ id }) => ipc.pictureUrl(topic, id, 640)),
  );

function save(): void {
  const { state } = useApp.getState();
  if (state.stage !== "ready" || !mayKeep()) return;
  const posts: Copy["posts"] = {};
  const pinned: Copy["posts"] = {};
  for (const id of keptTopics()) {
    const known = shownPosts(id) ?? latest.get(id) ?? copy?.posts[id];
    const now = known && remainingPosts(known, hasEnd).map((post) => withFileStates(id, post));
    if (now !== undefined) latest.set(id, (posts[id] = now));
    pinned[id] = remainingPosts(pinsOf(id), hasEnd);
  }
  copy = {
    interface: INTERFACE,
    at: lastHeardAt() ?? Date.now(),
    // Its topics are those of the start, and one of them may have been erased since.
    state: { ...state, status: { ...state.status, topics: [] } },
    topics: useTopics.getState().topics.map((topic) => remainingTopic(topic, hasEnd)),
    contacts: [...(useContacts.getState().contacts?.values() ?? [])],
    posts,
    pins: pinned,
  };
  hold(KEY, JSON.stringify(copy));
  keepSeen(new Set([...previewsOf(posts), ...previewsOf(pinned)]));
}
