// What the node adds to posts, topics and people: parents, delivery, titles and nicknames.
import { textOf, writtenAt } from "../../domain/post";
import type {
  AuthorView,
  ContactView,
  ParentView,
  PostView,
  ReceiptsView,
  TopicView,
} from "../bindings";
import type { Calls } from "../transport";
import { currentFiles } from "./files";
import { OTHERS } from "./people";
import { fail, type World } from "./world";

type Commands =
  | "receipts"
  | "contact.list"
  | "contact.marks"
  | "contact.set_nickname"
  | "topic.set_nickname"
  | "topic.invite_person";

type Answers = { [K in Commands]: (args: Calls[K]["args"]) => Calls[K]["result"] };

const postsIn = (world: World, key: string) => world.posts.get(key) ?? [];

/** The other people of a private topic or talk; null for a public topic. */
function othersIn(world: World, key: string): AuthorView[] | null {
  const topic = world.topics.get(key) ?? world.left.get(key);
  if (topic?.visibility !== "private") return null;
  if (topic.talk !== undefined) return [topic.talk.with];
  const members = world.rosters.get(key)?.members ?? [];
  return members.map(({ author }) => author).filter((one) => one.pubkey !== world.own.pubkey);
}

/** The devices that have a post. One with files counts only where all of those are. */
function holdersOf(world: World, post: PostView): number {
  // A device learns who has a file only while it has it too.
  const here = (currentFiles(world, post).files ?? []).filter(({ state }) => state === "here");
  return here.length === 0 ? post.state.held_by : Math.min(...here.map((file) => file.held_by));
}

/** Each invented person has one device, so the first `holdersOf` of the others have an own post. */
function receiptsOf(world: World, key: string, post: PostView): ReceiptsView {
  if (post.event.pubkey !== world.own.pubkey) return { delivery: null, recipients: [] };
  const others = othersIn(world, key);
  const times = (currentFiles(world, post).files ?? []).map((file) => file.unconfirmed_since);
  const files_unconfirmed_since = times.find((since) => since != null) ?? null;
  if (others === null) {
    const reach = holdersOf(world, post) > 0 ? "somebody" : "waiting";
    return {
      delivery: { reach, confirmed: null, people: null, files_unconfirmed_since },
      recipients: [],
    };
  }
  const confirmed = Math.min(holdersOf(world, post), others.length);
  const reach = confirmed === 0 ? "waiting" : confirmed < others.length ? "somebody" : "everybody";
  return {
    delivery: { reach, confirmed, people: others.length, files_unconfirmed_since },
    recipients: others.map((author, at) => ({
      author,
      has_it: at < confirmed,
      at: at < confirmed ? post.received_at : null,
    })),
  };
}

function parentOf(world: World, key: string, id: string): ParentView {
  const parent = postsIn(world, key).find((one) => one.event.id === id);
  if (parent === undefined) return { state: "missing", author: null, line: "" };
  const { author } = parent;
  if (world.muted.has(author.pubkey)) return { state: "muted", author: null, line: "" };
  if (parent.deleted_at !== null) return { state: "deleted", author, line: "" };
  return { state: "here", author, line: textOf(parent).replace(/\s+/g, " ").slice(0, 200) };
}

/** A post with its parent and its delivery. */
export function completed(world: World, key: string, post: PostView): PostView {
  const { delivery } = receiptsOf(world, key, post);
  return {
    ...post,
    ...currentFiles(world, post),
    ...(post.reply === null ? {} : { parent: parentOf(world, key, post.reply.parent) }),
    ...(delivery === null ? {} : { delivery }),
  };
}

/** Somebody more confirms an own post. */
export function confirm(world: World, key: string, id: string, held_by: number): void {
  const post = postsIn(world, key).find((one) => one.event.id === id);
  if (post === undefined) return;
  const state = { ...post.state, held_by };
  postsIn(world, key).splice(postsIn(world, key).indexOf(post), 1, { ...post, state });
  world.emit({ topic: key, type: "post_state", id, state });
}

/** A topic with its title and its notification level. */
export function titled(world: World, key: string, topic: TopicView): TopicView {
  const other = topic.talk?.with;
  const original = other?.name ?? topic.title ?? topic.name;
  const nickname = world.nicknames.get(other?.pubkey ?? topic.id);
  return {
    ...topic,
    title: nickname ?? original,
    ...(nickname === undefined ? {} : { original_title: original }),
    notify: world.preferences.get(key)?.notify ?? (topic.visibility === "private" ? "all" : "mine"),
  };
}

/** The answer to `topic.list`. */
export function listed(world: World): TopicView[] {
  return [...world.topics].map(([key, topic]) => {
    const last = (topic.visibility === "private" ? postsIn(world, key) : [])
      .filter((post) => post.deleted_at === null && !world.muted.has(post.event.pubkey))
      .sort((a, b) => writtenAt(a) - writtenAt(b))
      .at(-1);
    const row = titled(world, key, topic);
    return last === undefined ? row : { ...row, last_post: completed(world, key, last) };
  });
}

function contactsOf(world: World): ContactView[] {
  const known = [...world.topics.keys()].flatMap((key) => othersIn(world, key) ?? []);
  const named = OTHERS.filter((one) => world.nicknames.has(one.pubkey));
  const people = [...new Map([...known, ...named].map((one) => [one.pubkey, one])).values()];
  const shownAs = (one: AuthorView) => (world.nicknames.get(one.pubkey) ?? one.name)?.toLowerCase();
  return people.map((author) => ({
    author,
    nickname: world.nicknames.get(author.pubkey) ?? null,
    is_known: known.some((one) => one.pubkey === author.pubkey),
    has_namesake: [world.own, ...people].some(
      (one) => one.pubkey !== author.pubkey && shownAs(one) === (shownAs(author) ?? null),
    ),
  }));
}

export function conversationAnswers(world: World): Answers {
  const setNickname = (of: string, nickname: string | null) => {
    const text = nickname?.trim() ?? "";
    if ([...text].length > 64) fail("usage", "a nickname has at most 64 characters");
    if (text === "") world.nicknames.delete(of);
    else world.nicknames.set(of, text);
    world.emit({ topic: null, type: "read", changed: "names" });
  };
  return {
    receipts: ({ topic, id }) => {
      const post = postsIn(world, topic).find((one) => one.event.id === id);
      return receiptsOf(world, topic, post ?? fail("no_event", "no such post"));
    },
    "contact.list": () => contactsOf(world),
    "contact.marks": ({ authors }) => {
      const plain = (name: string | null) => name?.normalize("NFKC").toLowerCase();
      const known = contactsOf(world).filter((one) => one.is_known);
      const names = [world.own, ...known.map((one) => one.author)].map((one) => plain(one.name));
      return authors.map(({ name }) => (names.includes(plain(name)) ? "lookalike" : "stranger"));
    },
    "contact.set_nickname": ({ author, nickname }) => {
      setNickname(author, nickname);
      return null;
    },
    "topic.set_nickname": ({ topic: key, nickname }) => {
      const topic = world.topics.get(key) ?? fail("not_joined", `not in the topic ${key}`);
      const isOriginal = nickname === (topic.title ?? topic.name);
      setNickname(topic.talk?.with.pubkey ?? topic.id, isOriginal ? null : nickname);
      return titled(world, key, topic);
    },
    "topic.invite_person": ({ topic, person }) => {
      if (othersIn(world, topic)?.some((one) => one.pubkey === person) === true) {
        fail("refused", "this person is a member already");
      }
      const known = contactsOf(world).find((one) => one.author.pubkey === person)?.author;
      const author = known ?? OTHERS.find((one) => one.pubkey === person);
      if (author === undefined) return fail("not_found", "you share no topic with this person");
      world.rosters.get(topic)?.invites.push({
        id: author.pubkey,
        by: world.own,
        to: author,
        at: new Date().toISOString(),
        once: true,
        expires_at: null,
        used_by: [],
        label: null,
        is_closed: false,
      });
      return { author, is_here: !world.isOffline };
    },
  };
}
