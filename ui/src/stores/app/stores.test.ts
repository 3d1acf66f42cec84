import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { connect } from "../../ipc";
import type { PostView } from "../../ipc/bindings";
import type { Mock } from "../../ipc/mock";
import { AYA, MINATO } from "../../ipc/mock/people";
import { generated, HUGE, made } from "../../ipc/mock/posts";
import type { WorldEvent } from "../../ipc/mock/world";
import type { CommandName } from "../../ipc/transport";
import { writtenAt } from "../../domain/post";
import { PAGE, WINDOW_MAX } from "../../domain/window";
import { applyEvents, freshMock, holdBack } from "../../testing/app";
import { useApp } from "./app";
import { deleteSoon, useDeletions } from "../writing/deletions";
import { useDrafts } from "../writing/drafts";
import { readOutbox } from "../writing/outbox";
import { sendAgain, sendDraft } from "../writing/sending";
import { useMembers } from "../people/members";
import { useMentions } from "../posts/mentions";
import { begin } from "./start";
import { useSearch } from "../posts/search";
import { rememberSeen } from "../posts/seen";
import { useThread } from "../posts/thread";
import { useTimeline } from "../posts/timeline";
import { useToasts } from "./toasts";
import { useTopics } from "../topics/topics";
import { useView } from "./view";
import { topicId } from "../../ipc/mock/ids";

let mock: Mock;

const live = (topic: string, post: PostView): WorldEvent => ({
  topic,
  type: "post",
  arrival: "live",
  ...post,
});
const timeline = (topic: string) => {
  const found = useTimeline.getState().timelines[topicId(topic)];
  if (found === undefined) throw new Error(`${topic} is not open`);
  return found;
};
const posts = (topic: string) => timeline(topic).window.posts;
const called = (name: CommandName) => mock.calls.filter((call) => call.name === name);

beforeEach(async () => {
  // First: what the start does later must not happen within a later test.
  vi.useFakeTimers();
  mock = freshMock();
  await useApp.getState().start();
  // The start has read the first topic; each test opens it anew.
  await vi.advanceTimersByTimeAsync(0);
  useTimeline.setState(useTimeline.getInitialState(), true);
});

afterEach(() => {
  vi.useRealTimers();
});

describe("a flood", () => {
  it("of 50,000 posts stays within the bound, in few updates", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    let updates = 0;
    const stop = useTimeline.subscribe(() => {
      updates += 1;
    });
    for (let at = 0; at < 50_000; at += 500) {
      const events = Array.from({ length: 500 }, (_, n) =>
        live("mesh-lab", {
          ...generated(at + n),
          event: { ...generated(at + n).event, created_at: 1_800_000_000 + at + n },
        }),
      );
      applyEvents(events);
      expect(posts("mesh-lab").length).toBeLessThanOrEqual(WINDOW_MAX);
    }
    stop();
    expect(updates).toBe(100);
    expect(posts("mesh-lab").at(-1)?.event.created_at).toBe(1_800_049_999);
    expect(called("topic.list").length).toBeLessThanOrEqual(1);
  });

  it("is not held for topics that are not open", () => {
    applyEvents([live("rust-jp", made(MINATO, Date.now(), "x"))]);
    expect(useTimeline.getState().timelines[topicId("rust-jp")]).toBeUndefined();
  });

  it("asks for the topics again at most once a second", async () => {
    for (let batch = 0; batch < 40; batch += 1) {
      applyEvents([live("global", made(MINATO, Date.now(), String(batch)))]);
      await vi.advanceTimersByTimeAsync(50);
    }
    expect(called("topic.list").length).toBeLessThanOrEqual(3);
    expect(called("topic.list").length).toBeGreaterThan(0);
  });
});

describe("the timeline", () => {
  it("shows posts and replies, each once", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const before = posts("mesh-lab").length;
    const post = made(MINATO, Date.now(), "once");
    const reply = made(MINATO, Date.now(), "reply", {
      reply: { root: post.event.id, parent: post.event.id },
    });
    applyEvents([live("mesh-lab", post), live("mesh-lab", reply), live("mesh-lab", post)]);
    expect(posts("mesh-lab").slice(before)).toEqual([post, reply]);
  });

  it("opens at the first unread post", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 2, AYA.pubkey);
    expect(timeline("mesh-lab").divider?.count).toBe(2);
    const first = posts("mesh-lab").find(
      (post) => post.event.id === timeline("mesh-lab").divider?.before,
    );
    expect(first?.author.name).toBe("みなと");
  });

  it.each([450, 1000, 5030])(
    "opens at the first of %i unread posts, and reads on",
    async (count) => {
      await useTimeline.getState().open(topicId("global"), count, AYA.pubkey);
      const before = generated(HUGE - count).event.id;
      expect(timeline("global")).toMatchObject({ isFollowing: false, divider: { before, count } });
      expect(posts("global").length).toBeLessThanOrEqual(WINDOW_MAX);
      const shown = new Set<string>();
      for (let pages = 0; pages < count / PAGE; pages += 1) {
        for (const { event } of posts("global")) if (event.id >= before) shown.add(event.id);
        await useTimeline.getState().newer(topicId("global"));
      }
      expect(shown.size).toBe(count);
    },
  );

  it("reads a huge topic back to what was seen, and not at all for a newcomer", async () => {
    const before = called("read").length;
    await useTimeline.getState().open(topicId("global"), HUGE, AYA.pubkey);
    expect(timeline("global")).toMatchObject({ isFollowing: true, divider: null });
    expect(called("read")).toHaveLength(before + 1);
    const seen = generated(HUGE - 2501);
    rememberSeen(topicId("global"), { writtenAt: writtenAt(seen), id: seen.event.id, at: 0 });
    await useTimeline.getState().open(topicId("global"), HUGE, AYA.pubkey);
    expect(timeline("global").divider?.count).toBe(2500);
    expect(called("read")).toHaveLength(before + 14);
  });

  it("shows what is told while it is read", async () => {
    const late = made(MINATO, Date.now(), "told while the page was on its way");
    const holds = () => posts("mesh-lab").filter((post) => post.event.id === late.event.id).length;
    const opening = useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    applyEvents([live("mesh-lab", late)]);
    await opening;
    expect(holds()).toBe(1);
    // Not of the mock's store, so a later look does not find it.
    await useTimeline.getState().reload(topicId("mesh-lab"));
    expect(holds()).toBe(0);
    const again = useTimeline.getState().reload(topicId("mesh-lab"));
    applyEvents([live("mesh-lab", late)]);
    await again;
    expect(holds()).toBe(1);
  });

  it("says that posts are left out only if some are", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const missed = async (posts: number) => {
      const begin = Date.now();
      for (let n = 0; n < posts; n += 1) {
        mock.world.posts.get("mesh-lab")?.push(made(MINATO, begin + n * 1000, `missed ${n}`));
      }
      applyEvents([{ topic: "mesh-lab", type: "resync" }]);
      await vi.advanceTimersByTimeAsync(posts * 1000);
      return useToasts.getState().toasts.some(({ key }) => key === "many");
    };
    expect(await missed(3)).toBe(false);
    expect(posts("mesh-lab").at(-1)?.event.content).toBe("missed 2");
    expect(await missed(PAGE + 1)).toBe(true);
  });

  it("opens at the end if the user posts while it is read", async () => {
    const opening = useTimeline.getState().open(topicId("mesh-lab"), 2, AYA.pubkey);
    await useTimeline.getState().toNewest(topicId("mesh-lab"));
    await opening;
    expect(timeline("mesh-lab")).toMatchObject({ isFollowing: true, divider: { count: 2 } });
    await useTimeline.getState().open(topicId("mesh-lab"), 2, AYA.pubkey);
    expect(timeline("mesh-lab").isFollowing).toBe(false);
  });

  it("reads older pages and comes back to the newest", async () => {
    const { open, older, newer } = useTimeline.getState();
    await open(topicId("global"), 0, AYA.pubkey);
    for (let n = 0; n < 15; n += 1) await older(topicId("global"));
    expect(posts("global").length).toBeLessThanOrEqual(WINDOW_MAX);
    expect(posts("global")[0]?.event.id).toBe(generated(HUGE - 3200).event.id);
    for (let n = 0; n < 15; n += 1) await newer(topicId("global"));
    expect(posts("global").at(-1)?.event.id).toBe(generated(HUGE - 1).event.id);
    const written = posts("global").map((post) => post.event.created_at);
    expect(written).toEqual([...written].sort((a, b) => a - b));
    expect(new Set(written.map((at, n) => at - (written[n - 1] ?? at - 113)))).toEqual(
      new Set([113]),
    );
  });

  it("counts what comes while the reader is further up", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    useTimeline.getState().follow(topicId("mesh-lab"), false);
    applyEvents([
      live("mesh-lab", made(MINATO, Date.now(), "a")),
      live("mesh-lab", made(MINATO, Date.now(), "b")),
    ]);
    expect(timeline("mesh-lab").unseen).toBe(2);
    await useTimeline.getState().toNewest(topicId("mesh-lab"));
    expect(timeline("mesh-lab").unseen).toBe(0);
  });

  it("keeps at most three topics", async () => {
    for (const topic of ["mesh-lab", "global", "rust-jp", "announcements"]) {
      await useTimeline.getState().open(topicId(topic), 0, AYA.pubkey);
    }
    expect(Object.keys(useTimeline.getState().timelines)).toEqual(
      ["global", "rust-jp", "announcements"].map(topicId),
    );
  });

  it("tells why it could not be read", async () => {
    mock.failNext("read", "corrupt");
    await useTimeline.getState().open(topicId("rust-jp"), 0, AYA.pubkey);
    expect(timeline("rust-jp").error?.code).toBe("corrupt");
  });
});

it("posts that were asked for early are shown at once, and then read again", async () => {
  const id = topicId("mesh-lab");
  const { askEarly, forget, openAhead, readAhead, fill } = useTimeline.getState();
  forget(id);
  askEarly(id);
  await vi.advanceTimersByTimeAsync(10);
  const missed = made(MINATO, Date.now(), "before the subscription");
  mock.world.posts.get("mesh-lab")?.push(missed);
  const has = () => posts("mesh-lab").some((post) => post.event.id === missed.event.id);
  expect(openAhead(id, 0, AYA.pubkey)).toBe(true);
  await readAhead();
  expect([timeline("mesh-lab").isLoaded, has()]).toEqual([true, false]);
  await fill(id);
  expect(has()).toBe(true);
});

describe("news", () => {
  it("of changed posts are read together, and only for what is held", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const [one, two] = posts("mesh-lab");
    if (one === undefined || two === undefined) throw new Error("posts are there");
    const changed = (id: string): WorldEvent => ({ topic: "mesh-lab", type: "post_changed", id });
    applyEvents([changed(one.event.id), changed("unknown")]);
    applyEvents([changed(two.event.id), changed(one.event.id)]);
    expect(called("posts")).toHaveLength(0);
    await vi.advanceTimersByTimeAsync(120);
    expect(called("posts").map((call) => call.args)).toEqual([
      { topic: "mesh-lab", ids: [one.event.id, two.event.id] },
    ]);
  });

  it("that overtake a read are applied to the posts that it brings", async () => {
    const post = mock.world.posts.get("mesh-lab")?.at(-1);
    if (post === undefined) throw new Error("posts are there");
    const opening = useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    applyEvents([{ topic: "mesh-lab", type: "post_changed", id: post.event.id }]);
    await opening;
    await vi.advanceTimersByTimeAsync(120);
    expect(called("posts").map((call) => call.args)).toEqual([
      { topic: "mesh-lab", ids: [post.event.id] },
    ]);
  });

  it("of a resync read again what is shown, once", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    // The search for mentions reads only the unread posts.
    const isPage = ({ args }: { args: object }) => JSON.stringify(args).includes('"limit":200');
    const pages = () => called("read").filter(isPage);
    const before = pages().length;
    applyEvents([
      { topic: null, type: "resync" },
      { topic: "mesh-lab", type: "resync" },
    ]);
    await vi.advanceTimersByTimeAsync(10);
    expect(pages()).toHaveLength(before + 1);
  });

  it("of a resync find the mentions among what was left out", async () => {
    const mention = made(MINATO, Date.now(), `@${AYA.name ?? ""} are you there?`);
    mock.world.posts.get("announcements")?.push(mention);
    const known = mock.world.topics.get("announcements");
    if (known === undefined) throw new Error("it is joined");
    mock.world.topics.set("announcements", { ...known, unread: 1 });
    applyEvents([{ topic: null, type: "resync" }]);
    await vi.advanceTimersByTimeAsync(10);
    expect(useMentions.getState().byTopic[topicId("announcements")]).toEqual([mention.event.id]);
  });

  it("of another device end the mentions that were read there, and no others", async () => {
    const texts = [`@${AYA.name ?? ""} one`, "two", `@${AYA.name ?? ""} three`, "four"];
    const posts = texts.map((text, index) => made(MINATO, Date.now() + index * 1000, text));
    mock.world.posts.get("announcements")?.push(...posts);
    const marksWith = async (unread: number, type: "resync" | "read") => {
      const known = mock.world.topics.get("announcements");
      if (known === undefined) throw new Error("it is joined");
      mock.world.topics.set("announcements", { ...known, unread });
      applyEvents([{ topic: "announcements", type }]);
      await vi.advanceTimersByTimeAsync(1100);
      return useMentions.getState().byTopic[topicId("announcements")];
    };
    expect(await marksWith(4, "resync")).toHaveLength(2);
    expect(await marksWith(3, "read")).toEqual([posts[2]?.event.id]);
    expect(await marksWith(1, "read")).toBeUndefined();
  });

  it("of a new name change what is shown", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    applyEvents([{ topic: "mesh-lab", type: "profile", author: { ...MINATO, name: "湊" } }]);
    const names = posts("mesh-lab").filter((post) => post.event.pubkey === MINATO.pubkey);
    expect(new Set(names.map((post) => post.author.name))).toEqual(new Set(["湊"]));
  });

  it("of one's own post's way change its strand", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const own = posts("mesh-lab").find((post) => post.event.pubkey === AYA.pubkey);
    const state = { stored: true as const, sent_to: 9, held_by: 8 };
    applyEvents([{ topic: "mesh-lab", type: "post_state", id: own?.event.id ?? "", state }]);
    expect(posts("mesh-lab").find((post) => post.event.id === own?.event.id)?.state.held_by).toBe(
      8,
    );
  });
});

describe("a draft", () => {
  const place = { topic: topicId("mesh-lab"), root: null };

  it("is kept until its post is stored", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    useDrafts.getState().write(place, "土曜の件");
    expect(localStorage.getItem("kukuri.drafts")).toContain("土曜の件");
    mock.failNext("post", "disk_full");
    sendDraft(place, null);
    await vi.advanceTimersByTimeAsync(2000);
    expect(readOutbox()).toMatchObject([{ text: "土曜の件", error: { code: "disk_full" } }]);
    expect(localStorage.getItem("kukuri.drafts")).toBe("{}");
    sendAgain(readOutbox());
    await vi.advanceTimersByTimeAsync(2000);
    expect(posts("mesh-lab").at(-1)?.event.content).toBe("土曜の件");
    expect(readOutbox()).toEqual([]);
  });

  it("follows from one screen of the node to another", async () => {
    useTopics.getState().set([...mock.world.topics.values()]);
    const { write, look } = useDrafts.getState();
    write(place, "from the laptop");
    await vi.advanceTimersByTimeAsync(2000);
    // The other screen has nothing yet.
    useDrafts.setState({ texts: {} });
    await look(topicId("mesh-lab"));
    expect(useDrafts.getState().texts[topicId("mesh-lab")]).toBe("from the laptop");
    // What is being typed here stays.
    write(place, "from the phone");
    await look(topicId("mesh-lab"));
    expect(useDrafts.getState().texts[topicId("mesh-lab")]).toBe("from the phone");
    // It was posted there.
    write(place, "");
    await vi.advanceTimersByTimeAsync(2000);
    useDrafts.setState({ texts: { [place.topic]: "from the phone" } });
    await look(topicId("mesh-lab"));
    expect(useDrafts.getState().texts[topicId("mesh-lab")]).toBeUndefined();
  });

  it("is not posted when it is empty", () => {
    useDrafts.getState().write(place, "  \n");
    expect(sendDraft(place, null)).toBe(false);
    expect(readOutbox()).toEqual([]);
  });
});

describe("a deletion", () => {
  const sent = () => called("delete").map((call) => call.args);
  const inStorage = () => JSON.parse(localStorage.getItem("kukuri.deletions") ?? "[]") as object[];
  const ownPost = async () => {
    useView.getState().openTopic(topicId("mesh-lab"));
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const own = posts("mesh-lab").find((post) => post.event.pubkey === AYA.pubkey);
    if (own === undefined) throw new Error("an own post is there");
    return own;
  };
  const shown = (id: string) => posts("mesh-lab").find((post) => post.event.id === id);
  /** The same storage, and a window and a node that know nothing. */
  const startAgain = async () => {
    vi.clearAllTimers();
    mock = freshMock();
    await useApp.getState().start();
    await vi.advanceTimersByTimeAsync(0);
  };

  it("waits five seconds and can be undone", async () => {
    const own = await ownPost();
    const { id } = own.event;
    deleteSoon(topicId("mesh-lab"), own);
    expect(useDeletions.getState().pending.has(id)).toBe(true);
    useToasts.getState().toasts[0]?.action?.run();
    expect(inStorage()).toEqual([]);
    await vi.advanceTimersByTimeAsync(6000);
    expect(sent()).toHaveLength(0);
    deleteSoon(topicId("mesh-lab"), own);
    await vi.advanceTimersByTimeAsync(4900);
    expect(sent()).toHaveLength(0);
    await vi.advanceTimersByTimeAsync(200);
    expect(sent()).toEqual([{ topic: "mesh-lab", id }]);
    expect(shown(id)?.deleted_at).not.toBeNull();
    expect(useDeletions.getState().pending.size).toBe(0);
    expect(inStorage()).toEqual([]);
  });

  it("that the window had no time for is carried out at the next start, once", async () => {
    const own = await ownPost();
    deleteSoon(topicId("mesh-lab"), own);
    await startAgain();
    expect(sent()).toEqual([{ topic: "mesh-lab", id: own.event.id }]);
    expect(inStorage()).toEqual([]);
    await startAgain();
    expect(sent()).toEqual([]);
  });

  it("of another profile waits for that one", async () => {
    const own = await ownPost();
    const other = { ...own, event: { ...own.event, pubkey: MINATO.pubkey } };
    deleteSoon(topicId("mesh-lab"), other);
    await startAgain();
    expect(sent()).toEqual([]);
    expect(inStorage()).toHaveLength(1);
  });

  it("that came through although the window closed is not sent again", async () => {
    const own = await ownPost();
    deleteSoon(topicId("mesh-lab"), own);
    vi.clearAllTimers();
    mock = freshMock();
    mock.world.posts.set("mesh-lab", [{ ...own, deleted_at: "2026-05-14T00:00:00Z" }]);
    await useApp.getState().start();
    await vi.advanceTimersByTimeAsync(0);
    expect(sent()).toEqual([]);
    expect(inStorage()).toEqual([]);
  });

  it("is sent at once when another topic is opened", async () => {
    const own = await ownPost();
    deleteSoon(topicId("mesh-lab"), own);
    expect(useToasts.getState().toasts).toHaveLength(1);
    useView.getState().openTopic(topicId("global"));
    expect(sent()).toHaveLength(1);
    expect(useToasts.getState().toasts).toHaveLength(0);
    await vi.advanceTimersByTimeAsync(6000);
    expect(sent()).toHaveLength(1);
  });

  it("is left with Rust, for the case that the program ends, until it is undone", async () => {
    const own = await ownPost();
    const left = () => called("delete_at_close").map((call) => call.args);
    const post = { topic: "mesh-lab", id: own.event.id };
    deleteSoon(topicId("mesh-lab"), own);
    expect(left()).toEqual([{ ...post, is_pending: true }]);
    useToasts.getState().toasts[0]?.action?.run();
    expect(left().at(-1)).toEqual({ ...post, is_pending: false });
  });

  it("that fails is told, and the post is there again", async () => {
    const own = await ownPost();
    deleteSoon(topicId("mesh-lab"), own);
    mock.failNext("delete", "busy");
    await vi.advanceTimersByTimeAsync(5100);
    expect(useToasts.getState().toasts.map((toast) => toast.error?.code)).toEqual(["busy"]);
    expect(useDeletions.getState().pending.size).toBe(0);
    expect(inStorage()).toEqual([]);
  });

  it("survives damaged storage", async () => {
    localStorage.setItem("kukuri.deletions", '[{"topic":1}]');
    await startAgain();
    expect(sent()).toEqual([]);
  });
});

describe("topics", () => {
  it("are joined and left, and errors come back", async () => {
    const joined = await useTopics.getState().join("写真", false);
    expect("name" in joined && joined.name).toBe("写真");
    expect(await useTopics.getState().leave(topicId("写真"))).toBeNull();
    expect(useTopics.getState().topics.some((topic) => topic.name === "写真")).toBe(false);
    expect(await useTopics.getState().join("x".repeat(65), false)).toMatchObject({ code: "usage" });
  });
});

describe("the people of a topic", () => {
  it("are asked for as soon as it is on screen, and those of the last one are not shown in it", async () => {
    useMembers.getState().enter(topicId("mesh-lab"));
    useView.getState().openTopic(topicId("mesh-lab"));
    useMembers.getState().refresh();
    await vi.advanceTimersByTimeAsync(0);
    expect(useMembers.getState().here).toHaveLength(5);
    useView.getState().openTopic(topicId("写真フィルム"));
    useMembers.getState().enter(topicId("写真フィルム"));
    expect(useMembers.getState().here).toEqual([]);
    useView.getState().openTopic(topicId("global"));
    useMembers.getState().enter(topicId("global"));
    await vi.advanceTimersByTimeAsync(0);
    expect(useMembers.getState().here).toHaveLength(5);
  });
});

describe("the network", () => {
  const since = () => useMembers.getState().offlineSince;
  const ask = async () => {
    const before = called("peers").length;
    useMembers.getState().refresh();
    await vi.advanceTimersByTimeAsync(2100);
    expect(called("peers").length).toBeGreaterThan(before);
  };
  beforeEach(() => {
    // What the start asked for waits on the real clock.
  });

  it("is there as long as the node says so, whatever the browser believes", async () => {
    vi.spyOn(navigator, "onLine", "get").mockReturnValue(false);
    await ask();
    window.dispatchEvent(new Event("offline"));
    await ask();
    expect(since()).toBeNull();
    vi.restoreAllMocks();
  });

  it("is gone when the node has said so twice, since it said so first", async () => {
    await ask();
    const begun = Date.now();
    mock.world.isOffline = true;
    for (const [name, topic] of mock.world.topics) {
      mock.world.topics.set(name, { ...topic, neighbours: 0 });
    }
    useMembers.getState().refresh();
    await vi.advanceTimersByTimeAsync(0);
    expect(since(), "after one answer").toBeNull();
    await vi.advanceTimersByTimeAsync(1100);
    expect(since()).toBe(begun);
    await ask();
    expect(since()).toBe(begun);
    mock.world.isOffline = false;
    await ask();
    expect(since()).toBeNull();
  });

  it("is there while the node only has nobody", async () => {
    mock = freshMock();
    await useApp.getState().start();
    for (const [name, topic] of mock.world.topics) {
      mock.world.topics.set(name, { ...topic, neighbours: 0 });
    }
    const transport = mock.transport;
    connect({
      ...transport,
      call: (name, args) =>
        name === "peers" ? (Promise.resolve([]) as never) : transport.call(name, args),
    });
    useMembers.getState().refresh();
    await vi.advanceTimersByTimeAsync(3000);
    expect(called("status").length).toBeGreaterThan(0);
    expect(useMembers.getState().everywhere).toEqual([]);
    expect(since()).toBeNull();
  });
});

describe("a search", () => {
  it("shows more on demand, and leaves out no post of the last one's moment", async () => {
    const at = Date.parse("2026-04-01T00:00:00Z");
    // The first page ends between two posts of one moment, numbers 20 and 19.
    const writtenAt = (n: number) => at + (n === 19 ? 20 : n) * 250;
    for (let n = 69; n >= 0; n -= 1) {
      mock.world.posts.get("mesh-lab")?.push(made(MINATO, writtenAt(n), `needle ${String(n)}`));
    }
    useSearch.getState().setText("needle");
    await vi.advanceTimersByTimeAsync(200);
    expect(useSearch.getState().found).toHaveLength(50);
    await useSearch.getState().more();
    const found = useSearch.getState().found.map((one) => one.event.content);
    expect(found).toEqual(Array.from({ length: 70 }, (_, n) => `needle ${String(69 - n)}`));
    expect(useSearch.getState().hasMore).toBe(false);
  });
});

describe("a thread", () => {
  it("takes new answers in order", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const root = posts("mesh-lab").find((post) => post.replies.count > 0)?.event.id ?? "";
    await useThread.getState().open(topicId("mesh-lab"), root);
    expect(useThread.getState().posts).toHaveLength(7);
    const answer = made(MINATO, Date.now(), "new", { reply: { root, parent: root } });
    applyEvents([live("mesh-lab", answer), live("mesh-lab", answer)]);
    expect(useThread.getState().posts).toHaveLength(8);
  });

  it("shows what is told while it is read", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const root = posts("mesh-lab").find((post) => post.replies.count > 0)?.event.id ?? "";
    const opening = useThread.getState().open(topicId("mesh-lab"), root);
    const late = made(MINATO, Date.now(), "told meanwhile", { reply: { root, parent: root } });
    applyEvents([live("mesh-lab", late)]);
    await opening;
    expect(useThread.getState().posts.map((post) => post.event.id)).toContain(late.event.id);
    expect(useThread.getState().posts).toHaveLength(8);
  });

  it("keeps the posts of which nothing was told, so that they are not drawn anew", async () => {
    await useTimeline.getState().open(topicId("mesh-lab"), 0, AYA.pubkey);
    const root = posts("mesh-lab").find((post) => post.replies.count > 0)?.event.id ?? "";
    await useThread.getState().open(topicId("mesh-lab"), root);
    const before = useThread.getState().posts;
    const id = before[1]?.event.id ?? "";
    const state = { stored: true as const, sent_to: 9, held_by: 8 };
    applyEvents([{ topic: "mesh-lab", type: "post_state", id, state }]);
    const changed = useThread.getState().posts.filter((post, at) => post !== before[at]);
    expect(changed.map((post) => [post.event.id, post.state])).toEqual([[id, state]]);
  });
});

describe("the start", () => {
  it("opens a topic with something unread", () => {
    expect(useView.getState().topic).not.toBeNull();
  });

  it("is told when it is blocked, and goes on with a passphrase file", async () => {
    mock = freshMock({ stage: "blocked" });
    await useApp.getState().start();
    expect(useApp.getState().state).toMatchObject({
      stage: "blocked",
      error: { code: "vault_locked" },
    });
    await useApp.getState().keepInFile(null);
    expect(useApp.getState().state.stage).toBe("ready");
  });
});

describe("the first timeline", () => {
  /** Starts anew with one topic, after `prepare` has done what an address does. */
  async function startAfter(prepare: () => void): Promise<void> {
    vi.clearAllTimers();
    const topics = useTopics
      .getState()
      .topics.filter(({ name }) => name === "global")
      .map((topic) => ({ ...topic, unread: 0 }));
    mock = freshMock();
    prepare();
    await begin(
      topics,
      AYA.pubkey,
      () => false,
      () => undefined,
    );
  }
  const openGlobal = () => useView.getState().openTopic(topicId("global"));

  it.each([
    ["no topic", () => undefined],
    ["its topic", openGlobal],
  ])("begins with a short page and grows later, if the address names %s", async (_, prepare) => {
    await startAfter(prepare);
    await vi.advanceTimersByTimeAsync(100);
    expect(posts("global")).toHaveLength(60);
    await vi.advanceTimersByTimeAsync(1000);
    expect(posts("global")).toHaveLength(260);
  });

  it("is still awaited after a screen has taken it", async () => {
    let release = (): void => undefined;
    await startAfter(() => {
      release = holdBack(mock, "read");
    });
    expect(useTimeline.getState().takeAhead(topicId("global"))).toBe(true);
    const onRead = vi.fn();
    void useTimeline.getState().readAhead().then(onRead);
    await vi.advanceTimersByTimeAsync(100);
    expect(onRead).not.toHaveBeenCalled();
    release();
    await vi.advanceTimersByTimeAsync(100);
    expect(onRead).toHaveBeenCalled();
  });

  it("is not read ahead if the address names a post", async () => {
    await startAfter(() => {
      openGlobal();
      useTimeline.getState().showPost(topicId("global"), "ab".repeat(32));
    });
    await vi.advanceTimersByTimeAsync(1000);
    expect(useTimeline.getState().timelines).toEqual({});
  });
});
