// What the next start of the window finds, and what the other devices of the person hear.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { newMock, type Mock } from "../ipc/mock";
import { arriveWrite, written } from "../ipc/mock/entries";
import { AYA } from "../ipc/mock/people";
import { topicOf } from "../ipc/mock/world";
import { topicId } from "../ipc/mock/ids";

let mock: Mock;

const pair = () => mock.world.topics.set("kukuri/devices", topicOf("kukuri/devices"));

/** A new window on the same node: only the storage is left of the last one. */
async function start() {
  vi.clearAllTimers();
  vi.resetModules();
  (await import("../ipc")).connect(mock.transport);
  await (await import("./app")).useApp.getState().start();
  return {
    ...(await import("./drafts")),
    ...(await import("./elsewhere")),
    ...(await import("./mutes-elsewhere")),
    ...(await import("./seen")),
    ...(await import("./inbox")),
    ...(await import("./topics")),
    ...(await import("./shelf")),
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
  pair();
  const place = { topic: topicId("mesh-lab"), root: null };
  const { write } = (await start()).useDrafts.getState();
  write(place, "older");
  await vi.advanceTimersByTimeAsync(2000);
  write(place, text);

  const { useDrafts, toldElsewhere } = await start();
  expect(await toldElsewhere("draft/mesh-lab")).toBe("older");
  await useDrafts.getState().look(topicId("mesh-lab"));
  expect(useDrafts.getState().texts[topicId("mesh-lab")] ?? "").toBe(text);
  await vi.advanceTimersByTimeAsync(2000);
  expect(await toldElsewhere("draft/mesh-lab")).toBe(text);
});

it("tells a later device what is muted, and follows it", async () => {
  const topic = topicOf("rust-jp");
  (await start()).muteTopic(topic, true);
  await vi.advanceTimersByTimeAsync(2000);
  pair();
  await start();
  await vi.advanceTimersByTimeAsync(2000);

  localStorage.clear();
  const { useShelf, tellElsewhere } = await start();
  await vi.advanceTimersByTimeAsync(2000);
  expect(useShelf.getState().muted).toEqual([topic.id]);
  await tellElsewhere([[`muted-topic/${topic.id}`, "false"]]);
  mock.tell({ topic: null, type: "read" });
  await vi.advanceTimersByTimeAsync(0);
  expect(useShelf.getState().muted).toEqual([]);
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
    inbox: { until: 1, read: [`rust-jp ${root}`, `rust-jp ${root} 2026-05-14T00:00:00Z`] },
  };
  for (const [key, value] of Object.entries(stored)) {
    localStorage.setItem(`kukuri.${key}`, JSON.stringify(value));
  }
  await start();
  // By the next start the name is another one.
  mock.world.topics.set("rust-jp", topicOf("rust-jp", { name: "renamed" }));
  const { useView, useDrafts, useShelf, useInbox, seenOf } = await start();
  expect(useView.getState().topic).toBe(id);
  expect(useDrafts.getState().texts).toEqual({ [id]: "a post", [`${id}\n${root}`]: "an answer" });
  expect(useShelf.getState()).toMatchObject({
    pinned: [id],
    muted: [id],
    order: [id],
    notices: { [id]: "all" },
  });
  expect(seenOf(id)).toEqual(seen);
  expect(useInbox.getState().marks?.read).toEqual([
    `${id} ${root}`,
    `${id} ${root} 2026-05-14T00:00:00Z`,
  ]);
});

it("gives an old draft to the private one of two topics with its name", async () => {
  mock.world.topics.set("twin", topicOf("twin", { name: "rust-jp", visibility: "private" }));
  localStorage.setItem("kukuri.drafts", JSON.stringify({ "rust-jp": "door code" }));
  expect((await start()).useDrafts.getState().texts).toEqual({ [topicId("twin")]: "door code" });
});

it("takes over the draft of a device that shares it by name", async () => {
  pair();
  const id = topicId("mesh-lab");
  const { useDrafts } = await start();
  useDrafts.getState().write({ topic: id, root: null }, "begun here");
  await vi.advanceTimersByTimeAsync(3000);
  arriveWrite(
    mock.world,
    "kukuri/devices",
    written("draft/mesh-lab", AYA, Date.now(), "went on there"),
  );
  await useDrafts.getState().look(id);
  expect(useDrafts.getState().texts[id]).toBe("went on there");
});

it("does not hand a shared draft to the next topic of the same name", async () => {
  pair();
  mock.world.topics.set("family", topicOf("family", { visibility: "private" }));
  const { useDrafts, useTopics } = await start();
  useDrafts.getState().write({ topic: topicId("family"), root: null }, "door code");
  await vi.advanceTimersByTimeAsync(3000);
  await useTopics.getState().rename(topicId("family"), "home");
  await useTopics.getState().join("family", true);
  await useDrafts.getState().look(topicId("public family"));
  expect(useDrafts.getState().texts).toEqual({ [topicId("family")]: "door code" });
});

it("keeps a post that was not stored when the window ended", async () => {
  const place = { topic: topicId("mesh-lab"), root: null };
  const { write, post } = (await start()).useDrafts.getState();
  write(place, "ok");
  void post(place, null);
  write(place, "yes");
  expect(localStorage.getItem("kukuri.drafts")).toBe(JSON.stringify({ [place.topic]: "ok\nyes" }));
});
