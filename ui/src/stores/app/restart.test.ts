// What the next start of the window finds.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { newMock, type Mock } from "../../ipc/mock";
import { topicOf } from "../../ipc/mock/world";
import { topicId } from "../../ipc/mock/ids";

let mock: Mock;

/** A new window on the same node: only the storage is left of the last one. */
async function start(transport = mock.transport) {
  (await import("./start")).listenAnew();
  vi.clearAllTimers();
  vi.resetModules();
  (await import("../../ipc")).connect(transport);
  await (await import("./app")).useApp.getState().start();
  return {
    ...(await import("../writing/drafts")),
    ...(await import("../topics/preferences")),
    ...(await import("../posts/seen")),
    ...(await import("../writing/sending")),
    ...(await import("../topics/arrangement")),
    ...(await import("./view")),
  };
}

beforeEach(() => {
  vi.useFakeTimers();
  mock = newMock();
});
afterEach(() => {
  vi.useRealTimers();
});

it("opens the topic that was chosen last", async () => {
  (await start()).useView.getState().openTopic(topicId("rust-jp"));
  expect((await start()).useView.getState().topic).toBe(topicId("rust-jp"));
});

it.each(["older, and newer", ""])("keeps the draft “%s” of the last moment", async (text) => {
  const place = { topic: topicId("mesh-lab"), root: null };
  const { write } = (await start()).useDrafts.getState();
  write(place, "older");
  await vi.advanceTimersByTimeAsync(2000);
  write(place, text);

  const { useDrafts } = await start();
  expect(mock.world.drafts.get("mesh-lab ")).toBe("older");
  await useDrafts.getState().look(topicId("mesh-lab"));
  expect(useDrafts.getState().texts[topicId("mesh-lab")] ?? "").toBe(text);
  await vi.advanceTimersByTimeAsync(2000);
  expect(mock.world.drafts.get("mesh-lab ")).toBe(text);
});

it("loads what is muted from the node, and follows its changes", async () => {
  const topic = topicId("rust-jp");
  await (await start()).muteTopic(topic, true);
  localStorage.clear();
  const { useArrangement, muteTopic } = await start();
  await vi.advanceTimersByTimeAsync(2000);
  expect(useArrangement.getState().muted).toEqual([topic]);
  mock.failNext("topic.set_preferences", "disk_full");
  await muteTopic(topic, false);
  expect(useArrangement.getState().muted).toEqual([topic]);
  mock.world.preferences.clear();
  mock.tell({ topic: null, type: "read", changed: "preferences" });
  await vi.advanceTimersByTimeAsync(0);
  expect(useArrangement.getState().muted).toEqual([]);
});

it("hands the storage of an earlier release to the node, once", async () => {
  const [rust, mesh, root] = [topicId("rust-jp"), topicId("mesh-lab"), "ab".repeat(32)];
  const stored = {
    drafts: { [rust]: "never shared", [mesh]: "not shared yet", [`${mesh}\n${root}`]: "outdated" },
    untold: { [`topic-draft/${mesh}`]: "not shared yet" },
    shelf: { pinned: [], muted: [rust, mesh], order: [], notices: { [rust]: "all" } },
    inbox: { until: 1, read: [`rust-jp ${root}`, `${rust} ${root} 1970-01-01T00:00:00.036Z`] },
  };
  for (const [key, value] of Object.entries(stored)) {
    localStorage.setItem(`kukuri.${key}`, JSON.stringify(value));
  }
  const { world } = mock;
  world.drafts.set("mesh-lab ", "older").set(`mesh-lab ${root}`, "from the phone");
  world.preferences.set("mesh-lab", { topic_id: mesh, is_muted: false, notify: "mine" });

  // The first handover fails.
  mock.failNext("inbox.mark_read", "request");
  const { useArrangement } = await start();
  await vi.advanceTimersByTimeAsync(1000);
  expect(useArrangement.getState().muted).toEqual([rust, mesh]);
  for (let starts = 0; starts < 2; starts += 1) {
    await start();
    await vi.advanceTimersByTimeAsync(3000);
  }
  expect(Object.fromEntries(world.drafts)).toEqual({
    "rust-jp ": "never shared",
    "mesh-lab ": "not shared yet",
    [`mesh-lab ${root}`]: "from the phone",
  });
  expect([...world.preferences.values()]).toEqual([
    { topic_id: mesh, is_muted: false, notify: "mine" },
    { topic_id: rust, is_muted: true, notify: "all" },
  ]);
  expect(world.inboxMarks).toEqual({ until: 1, ids: [root.slice(48), `${root.slice(48)}+10`] });
});

it("keeps what an earlier release stored under the names of topics", async () => {
  const [id, root] = [topicId("rust-jp"), "ab".repeat(32)];
  const seen = { writtenAt: 1, id: root, at: 2 };
  const stored = {
    topic: "rust-jp",
    drafts: { "rust-jp": "a post", [`rust-jp\n${root}`]: "an answer" },
    shelf: {
      pinned: ["rust-jp"],
      muted: ["rust-jp"],
      order: ["rust-jp"],
      notices: { "rust-jp": "all" },
    },
    seen: { "rust-jp": seen },
  };
  for (const [key, value] of Object.entries(stored)) {
    localStorage.setItem(`kukuri.${key}`, JSON.stringify(value));
  }
  await start();
  // By the next start the name is another one.
  mock.world.topics.set("rust-jp", topicOf("rust-jp", { name: "renamed" }));
  const { useView, useDrafts, useArrangement, seenOf } = await start();
  expect(useView.getState().topic).toBe(id);
  expect(useDrafts.getState().texts).toEqual({ [id]: "a post", [`${id}\n${root}`]: "an answer" });
  expect(useArrangement.getState()).toMatchObject({
    pinned: [id],
    muted: [id],
    order: [id],
    notices: { [id]: "all" },
  });
  expect(seenOf(id)).toEqual(seen);
});

it("gives an old draft to the private one of two topics with its name", async () => {
  mock.world.topics.set("twin", topicOf("twin", { name: "rust-jp", visibility: "private" }));
  localStorage.setItem("kukuri.drafts", JSON.stringify({ "rust-jp": "door code" }));
  expect((await start()).useDrafts.getState().texts).toEqual({ [topicId("twin")]: "door code" });
});

it.each([true, false])(
  "posts once what waited when the window ended; stored: %s",
  async (isStored) => {
    const place = { topic: topicId("mesh-lab"), root: null };
    let posts = 0;
    const { useDrafts, sendDraft } = await start({
      ...mock.transport,
      call: async (name, args) => {
        if (name !== "post" || ++posts === 1) return mock.transport.call(name, args);
        if (isStored) await mock.transport.call(name, args);
        return new Promise<never>(() => undefined);
      },
    });
    for (const text of ["yes", "yes", "at six"]) {
      useDrafts.getState().write(place, text);
      sendDraft(place, null);
    }
    await vi.advanceTimersByTimeAsync(2000);
    await start();
    await vi.advanceTimersByTimeAsync(2000);
    const sent = mock.calls.filter((call) => call.name === "post").map((call) => call.args);
    expect(sent).toMatchObject([{ text: "yes" }, { text: "yes" }, { text: "at six" }]);
  },
);

it("sends the message of an earlier release with its files", async () => {
  const [key, topic] = ["outbox.000000000000001.a", topicId("mesh-lab")];
  const files = [{ n: 7, name: "a.png", alt: "", original: false, with_location: false }];
  const message = { key, id: "a", at: 1, topic, root: null, replyTo: null, text: "", allowed: "" };
  localStorage.setItem(`kukuri.${key}`, JSON.stringify({ ...message, files }));
  await start();
  await vi.advanceTimersByTimeAsync(2000);
  const sent = mock.calls.filter((call) => call.name === "post_files");
  expect(sent).toMatchObject([{ args: { files: [{ n: 7 }] } }]);
});

it("sends a choice once, and after what an earlier release stored", async () => {
  const topic = topicId("rust-jp");
  const shelf = { pinned: [], muted: [], order: [], notices: { [topic]: "all" } };
  localStorage.setItem("kukuri.shelf", JSON.stringify(shelf));
  await (await start()).setNotifyLevel(topic, "none");
  await vi.advanceTimersByTimeAsync(3000);
  const sent = mock.calls.filter((call) => call.name === "topic.set_preferences");
  expect(sent.map((call) => call.args)).toMatchObject([{ notify: "all" }, { notify: "none" }]);
});

it("knows the end of a timed mute before the node answers", async () => {
  const topic = topicId("rust-jp");
  const mutedUntil = { [topic]: Date.now() + 3_600_000 };
  (await start()).useArrangement.setState({ muted: [topic], mutedUntil });
  vi.resetModules();
  const { useArrangement } = await import("../topics/arrangement");
  expect(useArrangement.getState().mutedUntil).toEqual(mutedUntil);
});
