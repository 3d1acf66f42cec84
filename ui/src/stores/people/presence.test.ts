// The store of who is online and typing, and the reports of the user's keys.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as ipc from "../../ipc";
import { topicId } from "../../ipc/mock";
import { KEN, MIKA, MINATO } from "../../ipc/mock/people";
import { setAway, setTyping } from "../../ipc/mock/presence";
import { argsOf, freshMock } from "../../testing/app";
import { reportTyping, usePresence } from "./presence";
import { useTopics } from "../topics/topics";

const PRIVATE = "kobo homelab";

async function refresh() {
  usePresence.getState().refresh();
  await vi.advanceTimersByTimeAsync(200);
  return usePresence.getState();
}

async function start() {
  const mock = freshMock({ hasPrivate: true });
  useTopics.getState().set(await ipc.topics());
  await refresh();
  return mock;
}

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

it("keeps what has not changed, so that it is not drawn again", async () => {
  const { world } = await start();
  setTyping(world, PRIVATE, [MIKA]);
  const before = await refresh();
  expect(before.typing[topicId(PRIVATE)]).toEqual([MIKA]);
  expect([MINATO, KEN].map(({ pubkey }) => before.online.has(pubkey))).toEqual([true, false]);
  expect((await refresh()).online).toBe(before.online);

  setAway(world, MINATO, "2026-05-14T05:10:00.000Z");
  const after = await refresh();
  expect(after.online.has(MINATO.pubkey)).toBe(false);
  expect(after.typing[topicId(PRIVATE)]).toBe(before.typing[topicId(PRIVATE)]);
});

it("reports a key at most twice a second, and an emptied field once", async () => {
  const mock = await start();
  for (const text of ["", "h", "he", "hel", "hell", "hello", "", " "]) {
    reportTyping(topicId(PRIVATE), text);
    await vi.advanceTimersByTimeAsync(150);
  }
  expect(argsOf(mock, "typing")).toEqual(
    [true, true, false].map((is_typing) => ({ topic: PRIVATE, is_typing })),
  );
});

it("reports nothing in a public topic, or with the setting off", async () => {
  const mock = await start();
  reportTyping(topicId("mesh-lab"), "h");
  await usePresence.getState().setSharesTyping(false);
  reportTyping(topicId(PRIVATE), "h");
  expect(argsOf(mock, "typing")).toEqual([]);
});

it("knows of nobody while the request fails", async () => {
  const mock = await start();
  mock.failNext("presence", "request");
  const { online, sharesTyping } = await refresh();
  expect([online.size, sharesTyping]).toEqual([0, null]);
});
