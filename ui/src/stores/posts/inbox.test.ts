import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Mock } from "../../ipc/mock";
import { LEA } from "../../ipc/mock/people";
import { arrive } from "../../ipc/mock/world";
import { freshMock } from "../../testing/app";
import { useApp } from "../app/app";
import { countNew, useInbox } from "./inbox";

let mock: Mock;

beforeEach(async () => {
  vi.useFakeTimers();
  mock = freshMock();
  await useApp.getState().start();
  await vi.advanceTimersByTimeAsync(1000);
  arrive(mock.world, "announcements", LEA, "@Aya Kitamura the new version is out");
  await vi.advanceTimersByTimeAsync(2000);
  expect(countNew(useInbox.getState())).toBe(1);
});

afterEach(() => {
  vi.useRealTimers();
});

it("follows what another device has read", async () => {
  mock.world.inboxMarks.until = Date.now();
  mock.tell({ topic: null, type: "read", changed: "inbox" });
  await vi.advanceTimersByTimeAsync(2000);
  expect(countNew(useInbox.getState())).toBe(0);
});

it.each(["read", "readAll"] as const)("shows %s at once, and the node keeps it", async (act) => {
  useInbox.getState()[act](useInbox.getState().items);
  expect(countNew(useInbox.getState())).toBe(0);
  useInbox.getState().refresh();
  await vi.advanceTimersByTimeAsync(2000);
  expect(countNew(useInbox.getState())).toBe(0);
});

it("calls nothing new that is older than the first window, however early it is opened", async () => {
  localStorage.clear();
  freshMock();
  await useApp.getState().start();
  useInbox.getState().refresh();
  await vi.advanceTimersByTimeAsync(0);
  expect(useInbox.getState().items).not.toEqual([]);
  expect(countNew(useInbox.getState())).toBe(0);
});
