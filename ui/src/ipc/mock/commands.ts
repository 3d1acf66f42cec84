// What each command does to the invented world. Behaves as Rust does: what changes is also told.
import { textOf, writtenAt } from "../../domain/post";
import { isMentioned } from "../../domain/segments";
import type {
  AppState,
  AuthorView,
  FileChoice,
  FindQuery,
  FoundView,
  InboxItemView,
  InboxQuery,
  PostView,
  ReactionView,
} from "../bindings";
import type { Calls } from "../transport";
import { browserAnswers } from "./browsers";
import { completed, confirm, conversationAnswers, listed, titled } from "./conversation";
import { deviceAnswers } from "./devices";
import { page as pageOfEntries, write, writesTo } from "./entries";
import { aloneAttempts, CHECKS, connectedAttempts, SOURCES } from "./explain";
import { fileAnswers, takeDrafted, withFiles } from "./files";
import { leavingAnswers } from "./leaving";
import { LEA, MINATO, OTHERS, PEERS } from "./people";
import { generated, generatedIndex, HUGE, made, nextId } from "./posts";
import { NO_MAILBOX, SUGGESTED } from "./mailbox";
import { presenceAnswers } from "./presence";
import { peersIn, privateAnswers } from "./private";
import { talkAnswers } from "./talks";
import { fail, MockFailure, statusOf, topicOf, type World } from "./world";
import { topicId } from "./ids";
import { DISK_FULL, mockError } from "./errors";

type Answers = {
  [K in keyof Calls]: (args: Calls[K]["args"]) => Calls[K]["result"] | Promise<Calls[K]["result"]>;
};

/** What some say about themselves. */
const ABOUTS: Readonly<Record<string, string>> = {
  [LEA.pubkey]: "Antennas, bread, and long walks.\nKyoto since 2019 · 日本語も少し話せます。",
};

const BLOCKED = {
  ...mockError("vault_locked", "the keyring is locked", {
    en: "log in to the desktop, or unlock the keyring in your password manager, and try again",
    ja: "デスクトップにログインするか、パスワード管理アプリでキーリングのロックを解除して、もう一度試してください",
  }),
  details: ["Secret Service gave no answer in 5 s: org.freedesktop.Secret.Error.IsLocked"],
};

const noFounders = () => fail("refused", "the mock has no founders");
const noTimers = () => fail("refused", "the mock has no timers");
const noTitles = () => fail("refused", "the mock has no shared titles");
const noServers = () => fail("refused", "the mock has no servers");

export function answersOf(world: World): Answers {
  const topic = (name: string) =>
    world.topics.get(name) ?? fail("not_joined", `not in the topic ${name}`);
  const joined = (name: string) => {
    topic(name);
    return name;
  };
  const readable = (name: string) => (world.left.has(name) ? name : joined(name));
  const own = (name: string) => world.posts.get(name) ?? [];
  const store = (name: string, post: PostView) => {
    const posts = own(name);
    posts.push(post);
    world.posts.set(name, posts);
  };
  const find = (name: string, id: string): PostView => {
    const index = name === "global" ? generatedIndex(id) : null;
    const post = own(name).find((one) => one.event.id === id);
    return post ?? (index === null ? fail("no_event", "no such post") : generated(index));
  };
  const shown = (name: string, post: PostView): PostView => ({
    ...completed(world, name, post),
    author: post.event.pubkey === world.own.pubkey ? world.own : post.author,
    replies: repliesOf(name, post),
  });
  const repliesOf = (name: string, post: PostView) => {
    const replies = own(name).filter((one) => one.reply?.root === post.event.id);
    const last = replies.at(-1);
    return {
      count: replies.length,
      last_at: last === undefined ? null : last.received_at,
      last_by: last?.author ?? null,
    };
  };
  const isMuted = (post: PostView) => world.muted.has(post.event.pubkey);
  const state = (): AppState => {
    switch (world.stage) {
      case "blocked":
        return {
          stage: "blocked",
          error:
            world.scene.keys?.kind === "type_passphrase" &&
            world.scene.keys.passphrase_file === null
              ? mockError("missing_passphrase", "a passphrase is needed to open your keys")
              : BLOCKED,
          keys: world.scene.keys,
        };
      case "first_start":
        return {
          stage: "first_start",
          author: world.own,
          key_store: "os",
          suggested: ["global", "announcements"],
        };
      case "ready":
        return {
          stage: "ready",
          status: statusOf(world),
          attached_to: world.scene.attachedTo,
          topic: null,
        };
    }
  };
  const page = (name: string, before: string | null, limit: number, isRootsOnly: boolean) => {
    const roots = own(name)
      .filter((post) => (post.reply === null || !isRootsOnly) && !isMuted(post))
      .sort((a, b) => a.event.created_at - b.event.created_at);
    const index = before === null ? null : generatedIndex(before);
    const end = roots.findIndex((post) => post.event.id === before);
    const newest = index === null ? roots.slice(0, end === -1 ? undefined : end).slice(-limit) : [];
    const posts = newest.reverse();
    if (name !== "global") return posts;
    for (let at = (index ?? HUGE) - 1; at >= 0 && posts.length < limit; at -= 1) {
      posts.push(generated(at));
    }
    return posts;
  };
  const changed = (name: string, id: string) => {
    world.emit({ topic: name, type: "post_changed", id });
  };
  const replace = (name: string, post: PostView) => {
    const posts = own(name);
    const at = posts.findIndex((one) => one.event.id === post.event.id);
    if (at >= 0) posts[at] = post;
  };
  const publish = (name: string, text: string, reply_to: string | null, files: FileChoice[]) => {
    if (world.scene.isDiskFull) throw new MockFailure(DISK_FULL);
    if (text.trim() === "" && files.length === 0) fail("empty", "a post without text");
    const parent = reply_to === null ? null : find(name, reply_to);
    const reply =
      parent === null
        ? {}
        : { reply: { root: parent.reply?.root ?? parent.event.id, parent: parent.event.id } };
    const sent = topic(name).neighbours;
    const bare = made(world.own, Date.now(), text, { ...reply, sent, held: 0 });
    const post = withFiles(bare, takeDrafted(world, files));
    store(name, post);
    world.emit({ topic: name, type: "post", arrival: "local", ...post });
    if (post.reply !== null) changed(name, post.reply.root);
    confirm(world, name, post.event.id, sent);
    return completed(world, name, post);
  };

  return {
    ...privateAnswers(world),
    ...leavingAnswers(world),
    ...talkAnswers(world),
    ...presenceAnswers(world),
    ...deviceAnswers(world),
    ...browserAnswers(),
    ...conversationAnswers(world),
    ...fileAnswers(world),
    init_p2p: () => state(),
    keep_keys_in_file: () => {
      world.stage = "ready";
      return state();
    },
    unlock: () => {
      world.stage = "ready";
      return state();
    },
    import_key: ({ key, passphrase }) => {
      if (key.startsWith("npub")) fail("public_key", "this is a public key");
      if (!/^n(sec|cryptsec)1/.test(key)) fail("no_key", "this is not a secret key");
      if (key.startsWith("ncryptsec") && passphrase !== "correct horse") {
        fail("wrong_passphrase", "the passphrase is wrong");
      }
      world.own = { ...MINATO, name: null };
      return state();
    },
    export_key: ({ passphrase }) => {
      if ([...passphrase].length < 12) fail("weak_passphrase", "the passphrase is too short");
      return "ncryptsec1qgg9947rlpvqu76pj5ecreduf9jxhselq2nae2kghhvd5g7dgjtcx";
    },
    init_dht_discovery: () => statusOf(world).discovery,
    get_peer_count: ({ topic: name }) => (name === null || name === "mesh-lab" ? PEERS.length : 0),
    finish_first_start: ({ name, topics }) => {
      world.own = { ...world.own, name };
      world.stage = "ready";
      world.topics = new Map(topics.map((one) => [one, topicOf(one, { state: "discovering" })]));
      world.posts = new Map(topics.map((one) => [one, []]));
      return state();
    },
    status: () => statusOf(world),
    "topic.list": () => listed(world),
    "topic.join": ({ topic: name, public: isPublic }) => {
      if ([...name].length > 64) fail("usage", "a topic name has at most 64 letters");
      const named = [...world.topics.values()].filter((one) => one.name === name);
      const known = named.find((one) => !isPublic || one.visibility === "public");
      if (known !== undefined) return known;
      if (
        !isPublic &&
        (name.includes("@") || [...world.left.values()].some((one) => one.name === name))
      ) {
        fail("refused", `#${name} may be meant to be private`);
      }
      const free = world.topics.has(name) || world.left.has(name) ? `public ${name}` : name;
      const added = topicOf(free, { name, state: "discovering" });
      world.topics.set(free, added);
      if (!world.posts.has(free)) world.posts.set(free, []);
      world.emit({ topic: free, type: "topic_joined" });
      return added;
    },
    read: ({ topic: name, before, limit, roots }) => ({
      topic: titled(world, name, world.left.get(name) ?? topic(name)),
      posts: page(
        name,
        before !== null && "event" in before ? before.event : null,
        limit,
        roots,
      ).map((post) => shown(name, post)),
    }),
    "read.from": ({ topic: name, id, limit }) => {
      const index = generatedIndex(id);
      const end = index !== null && index + limit < HUGE ? generated(index + limit).event.id : null;
      const most = end === null ? limit + own(name).length : limit;
      const posts = page(name, end, most, false).reverse();
      const at = posts.findIndex((post) => post.event.id === id);
      return posts.slice(at, at + limit).map((post) => shown(name, post));
    },
    thread: ({ topic: name, id: root }) => [
      shown(name, find(name, root)),
      ...own(name)
        .filter((post) => post.reply?.root === root && !isMuted(post))
        .map((post) => shown(name, post)),
    ],
    posts: ({ topic: name, ids }) => ids.map((id) => shown(name, find(name, id))),
    post: ({ topic: name, text, reply_to }) => publish(name, text, reply_to, []),
    post_files: ({ topic: name, text, reply_to, files }) => publish(name, text, reply_to, files),
    quote: ({ topic: name, id, text, into }) => {
      const target = into ?? name;
      if (target !== name && topic(name).visibility === "private") {
        fail("refused", `#${name} is private: its posts stay there`);
      }
      const quoted = find(name, id);
      const from = target === name ? null : name;
      const post = made(world.own, Date.now(), text, { sent: topic(target).neighbours, held: 0 });
      post.quote = {
        id,
        words: text,
        from,
        post: shown(name, quoted),
        is_muted: false,
      };
      store(target, post);
      world.emit({ topic: target, type: "post", arrival: "local", ...post });
      return post;
    },
    edit: ({ topic: name, id, text }) => {
      const post = find(name, id);
      if (post.event.pubkey !== world.own.pubkey) fail("refused", "only its author may edit it");
      const edited = { id: nextId(), text, at: new Date().toISOString() };
      const next = { ...post, edited };
      replace(name, next);
      changed(name, id);
      return { id: edited.id, state: post.state };
    },
    "react.toggle": ({ topic: name, id, content }) => {
      const post = find(name, id);
      const next = { ...post, reactions: toggled(post.reactions, content, world.own) };
      replace(name, next);
      changed(name, id);
      return shown(name, next);
    },
    delete: ({ topic: name, id }) => {
      const post = find(name, id);
      if (post.event.pubkey !== world.own.pubkey) fail("refused", "only its author may delete it");
      replace(name, { ...post, deleted_at: new Date().toISOString() });
      changed(name, id);
      return { id, state: post.state };
    },
    delete_at_close: () => null,
    search: (query) => found(world, query),
    inbox: (query) => inboxOf(world, query),
    "inbox.mark_read": ({ ids, until }) => {
      const marks = world.inboxMarks;
      world.inboxMarks = { until: Math.max(marks.until, until ?? 0), ids: [...marks.ids, ...ids] };
      world.emit({ topic: null, type: "read", changed: "inbox" });
      return null;
    },
    "draft.get": ({ topic: name, thread }) =>
      world.drafts.get(`${joined(name)} ${thread ?? ""}`) ?? null,
    "draft.list": () =>
      [...world.drafts].flatMap(([key, text]) => {
        const at = key.lastIndexOf(" ");
        const known = world.topics.get(key.slice(0, at));
        const thread = key.slice(at + 1) || null;
        return known === undefined || text === "" ? [] : [{ topic_id: known.id, thread, text }];
      }),
    "draft.set": ({ topic: name, thread, text }) => {
      world.drafts.set(`${joined(name)} ${thread ?? ""}`, text);
      return null;
    },
    "topic.preferences": () => [...world.preferences.values()],
    "topic.set_preferences": ({ topic: name, is_muted, notify }) => {
      const before = world.preferences.get(name);
      world.preferences.set(name, {
        topic_id: topic(name).id,
        is_muted: is_muted ?? before?.is_muted ?? false,
        notify: notify ?? titled(world, name, topic(name)).notify ?? "mine",
      });
      world.emit({ topic: null, type: "read", changed: "preferences" });
      return null;
    },
    "kv.list": (query) => {
      readable(query.topic);
      return pageOfEntries(world, query);
    },
    "kv.get": ({ topic: name, key }) => writesTo(world, readable(name), key)[0] ?? null,
    "kv.history": ({ topic: name, key, limit }) =>
      writesTo(world, readable(name), key).slice(0, limit),
    "kv.write": ({ topic: name, writes }) => writes.map((one) => write(world, joined(name), one)),
    "topic.is_new": () => false,
    "posts.late": () => [],
    resend: () => 0,
    mark_read: ({ topic: name, up_to }) => {
      const posts = world.posts.get(name) ?? [];
      const unread = posts.length - 1 - posts.findLastIndex((post) => post.event.id === up_to);
      if (!world.left.has(name)) world.topics.set(name, { ...topic(name), unread });
      return null;
    },
    forward: () => fail("refused", "the mock forwards nothing"),
    "link.preview": () => fail("usage", "the mock reads no link"),
    "link.join": () => fail("usage", "the mock reads no link"),
    "topic.writers": ({ topic: name }) =>
      new Set(world.posts.get(name)?.map((post) => post.event.pubkey)).size,
    community: () => null,
    "community.news": () => [],
    "community.candidates": noFounders,
    "community.dismiss": noFounders,
    "community.dismissal": noFounders,
    "community.found": noFounders,
    "community.founders": () => [],
    "community.hidden": noFounders,
    "community.hide_post": noFounders,
    "community.label": noFounders,
    "community.members": noFounders,
    "community.newcomers": noFounders,
    "community.set_about": noFounders,
    "community.set_founder": noFounders,
    "community.welcome_first": noFounders,
    "read.all": noFounders,
    "mailbox.show": ({ topic: name }) => topic(name).mailbox ?? NO_MAILBOX,
    "mailbox.suggested": () => SUGGESTED,
    "mailbox.file_servers": () => [],
    "mailbox.answer_files": noServers,
    "mailbox.add": noServers,
    "mailbox.answer": noServers,
    "mailbox.drop": noServers,
    "mailbox.replace": noServers,
    "mailbox.dismiss": noServers,
    "topic.set_title": noTitles,
    "topic.set_description": noTitles,
    "topic.set_timer": noTimers,
    "topic.dismiss_timer_notices": noTimers,
    "topic.trust_clock": noTimers,
    "topic.mute_for": noTimers,
    "topic.mark_unread": () => fail("refused", "the mock has no unread marks"),
    "mailbox.revert": noServers,
    "topic.unconfirmed": () => [],
    "pin.list": () => [],
    "pin.set": () => null,
    "bookmark.add": ({ topic: name, id }) => {
      const post = find(name, id);
      if (post.bookmarked_at !== null) return false;
      replace(name, { ...post, bookmarked_at: new Date().toISOString() });
      changed(name, id);
      return true;
    },
    "bookmark.remove": ({ id }) => {
      world.lackingBookmarks = world.lackingBookmarks.filter((one) => one.id !== id);
      for (const [name, posts] of world.posts) {
        const post = posts.find((one) => one.event.id === id);
        if (post === undefined) continue;
        replace(name, { ...post, bookmarked_at: null });
        changed(name, id);
      }
      return id;
    },
    "bookmark.list": ({ limit, before }) =>
      [...world.posts]
        .flatMap(([name, posts]) =>
          posts.flatMap((post) =>
            post.bookmarked_at === null || isMuted(post)
              ? []
              : [
                  {
                    topic: name,
                    topic_id: topicId(name),
                    id: post.event.id,
                    at: post.bookmarked_at,
                    post: shown(name, post),
                  },
                ],
          ),
        )
        .concat(world.lackingBookmarks as never[])
        .filter((one) => Date.parse(one.at) < (before ?? Infinity))
        .sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
        .slice(0, limit),
    person: ({ author }) => {
      const posts = [...world.posts].flatMap(([name, all]) =>
        all.filter((post) => post.event.pubkey === author).map((post) => ({ name, post })),
      );
      const known = OTHERS.find((one) => one.pubkey === author) ?? posts[0]?.post.author;
      const topics = [...new Set(posts.map(({ name }) => name))].sort();
      return {
        author: known ?? fail("no_event", "nobody has this key"),
        about: ABOUTS[author] ?? null,
        topics,
        topic_ids: topics.map(topicId),
        is_muted: world.muted.has(author),
      };
    },
    mute: ({ author }) => {
      const known = OTHERS.find((one) => one.pubkey === author);
      if (known !== undefined) world.muted.set(author, known);
      return true;
    },
    unmute: ({ author }) => world.muted.delete(author),
    muted: () => [...world.muted.values()],
    peers: ({ topic: name }) => {
      const isAlone = world.topics.size === 0 || (name !== null && topic(name).neighbours === 0);
      if (world.isOffline || isAlone) return [];
      const roster = name === null ? undefined : world.rosters.get(name);
      if (roster === undefined) return [...PEERS];
      return world.topics.get(name ?? "")?.standing === "out" ? [] : peersIn(roster);
    },
    explain: ({ topic: name }) => {
      const isAlone = topic(name).neighbours === 0;
      const roster = world.rosters.get(name);
      return {
        topic: topic(name),
        state: topic(name).state,
        sources: [...SOURCES],
        attempts: isAlone ? aloneAttempts(Date.now()) : connectedAttempts(Date.now()),
        peers: isAlone ? [] : roster === undefined ? [...PEERS] : peersIn(roster),
        cause: null,
        remedy: null,
      };
    },
    look_again: () => null,
    check_cause: () => ({ cause: null, remedy: null }),
    check_device: () => CHECKS,
    profile: ({ author }) => ({
      author: OTHERS.find((one) => one.pubkey === author) ?? world.own,
      about: author === world.own.pubkey ? world.about : null,
    }),
    set_profile: ({ name, about }) => {
      world.own = { ...world.own, name };
      world.about = about;
      world.emit({ topic: "mesh-lab", type: "profile", author: world.own });
      return { author: world.own, about };
    },
    settings: () => world.settings,
    change_settings: ({ change }) => {
      const restarts = ["network_mode", "dht", "mdns", "known_peers", "bootstrap", "peers"];
      const needs_restart =
        world.settings.needs_restart ||
        Object.keys(change).some((key) => restarts.includes(key) || key.startsWith("files_"));
      world.settings = { ...world.settings, ...change, needs_restart };
      return world.settings;
    },
    close_window: () => null,
    start_over: () => null,
    open_link: () => null,
    open_log_folder: () => null,
    open_data_folder: () => null,
  };
}

/** Reactions that differ only in these ways are the same. */
const plain = (content: string) => (content === "+" ? "👍" : content.replaceAll("\uFE0F", ""));

function toggled(
  reactions: readonly ReactionView[],
  content: string,
  me: AuthorView,
): ReactionView[] {
  const old =
    reactions.find((one) => one.own !== null && plain(one.content) === plain(content)) ??
    reactions.find((one) => one.content === content);
  if (old === undefined) return [...reactions, { content, count: 1, own: nextId(), by: [me] }];
  const others = (old.by ?? []).filter((one) => one.pubkey !== me.pubkey);
  const next =
    old.own === null
      ? { ...old, count: old.count + 1, own: nextId(), by: [...others, me] }
      : { ...old, count: old.count - 1, own: null, by: others };
  return reactions.map((one) => (one === old ? next : one)).filter((one) => one.count > 0);
}

/** Mentions and answers by their authors, and the reactions to own posts, as one for each post. */
function inboxOf(world: World, { before, limit }: InboxQuery): InboxItemView[] {
  const all: Omit<InboxItemView, "id" | "is_new">[] = [];
  for (const [topic, posts] of world.posts) {
    const isOwn = (id: string | undefined) =>
      posts.some((post) => post.event.id === id && post.event.pubkey === world.own.pubkey);
    for (const post of posts) {
      const at = new Date(writtenAt(post)).toISOString();
      if (isOwn(post.event.id)) {
        const count = post.reactions.reduce(
          (sum, reaction) => sum + reaction.count - (reaction.own === null ? 0 : 1),
          0,
        );
        // Who reacted is not known here.
        const by = OTHERS[2];
        if (count > 0 && !world.muted.has(by.pubkey)) {
          all.push({
            topic,
            topic_id: topicId(topic),
            reason: "reaction",
            at,
            by,
            others: count - 1,
            reaction: post.reactions.at(-1)?.content ?? "+",
            post,
          });
        }
      } else if (!world.muted.has(post.event.pubkey) && post.deleted_at === null) {
        const reason = isOwn(post.quote?.id)
          ? "quote"
          : isOwn(post.reply?.parent)
            ? "answer"
            : isOwn(post.reply?.root)
              ? "thread"
              : isMentioned(textOf(post), world.own.name)
                ? "mention"
                : null;
        if (reason !== null)
          all.push({
            topic,
            topic_id: topicId(topic),
            reason,
            at,
            by: post.author,
            others: 0,
            post,
          });
      }
    }
  }
  return all
    .filter((item) => Date.parse(item.at) < (before ?? Infinity))
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
    .slice(0, limit)
    .map((item) => {
      const isReaction = item.reason === "reaction";
      const id =
        item.post.event.id.slice(-16) + (isReaction ? `+${Date.parse(item.at).toString(36)}` : "");
      const arrivedAt = Date.parse(isReaction ? item.at : item.post.received_at);
      const { until, ids } = world.inboxMarks;
      return { ...item, id, is_new: arrivedAt > until && !ids.includes(id) };
    });
}

function found(world: World, { text, topic, before, limit }: FindQuery): FoundView[] {
  const words = text.toLowerCase().trim();
  const all: FoundView[] = [];
  for (const [name, posts] of world.posts) {
    if (topic !== null && name !== topic) continue;
    for (const post of posts) {
      const at = textOf(post).toLowerCase().indexOf(words);
      if (at < 0 || writtenAt(post) >= (before ?? Infinity)) continue;
      const begin = [...textOf(post).slice(0, at)].length;
      all.push({
        topic: name,
        topic_id: topicId(name),
        matches: [[begin, begin + [...words].length]],
        ...post,
      });
    }
  }
  return all.sort((a, b) => writtenAt(b) - writtenAt(a)).slice(0, limit);
}
