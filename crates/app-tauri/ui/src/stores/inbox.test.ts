import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Mock } from "../ipc/mock";
import { LEA } from "../ipc/mock/people";
import { arrive } from "../ipc/mock/world";
import { joined, isIn, listIn, listOf, textOf, type ReadList } from "../domain/read";
import { freshMock } from "../testing/app";
import { useApp } from "./app";
import { countNew, useInbox } from "./inbox";
import { applyBatch } from "./news";

let mock: Mock;

beforeEach(async () => {
  vi.useFakeTimers();
  mock = freshMock();
  await useApp.getState().start();
  await vi.advanceTimersByTimeAsync(1000);
});

afterEach(() => {
  vi.useRealTimers();
});

const writes = () => mock.calls.filter((call) => call.name === "kv.write").length;
/** The window of another device, which has the same posts, and marks of its own. */
const beElsewhere = async () => {
  useInbox.setState({ marks: { until: 0, read: [] } });
  applyBatch({ events: [{ topic: null, topic_id: null, type: "read" }] });
  await vi.advanceTimersByTimeAsync(2000);
};

it("is read on all devices of a person", async () => {
  const shared = [...mock.world.topics.values()][0];
  if (shared === undefined) throw new Error("the mock has no topic");
  mock.world.topics.set("kukuri/devices", { ...shared, name: "kukuri/devices" });
  arrive(mock.world, "announcements", LEA, "@Aya Kitamura the new version is out");
  await vi.advanceTimersByTimeAsync(2000);
  expect(countNew(useInbox.getState())).toBe(1);

  await beElsewhere();
  expect(countNew(useInbox.getState())).toBe(1);
  useInbox.getState().read(useInbox.getState().items);
  await vi.advanceTimersByTimeAsync(1000);
  const told = writes();
  await beElsewhere();
  expect(countNew(useInbox.getState())).toBe(0);
  // Who says the same says nothing.
  expect(writes()).toBe(told);
});

it("needs no other device", async () => {
  arrive(mock.world, "announcements", LEA, "@Aya Kitamura the new version is out");
  await vi.advanceTimersByTimeAsync(2000);
  useInbox.getState().readAll();
  await vi.advanceTimersByTimeAsync(1000);
  expect(countNew(useInbox.getState())).toBe(0);
});

it("is one list on all devices, and no longer than its bound", () => {
  const of = (from: number, to: number): ReadList =>
    new Map(Array.from({ length: to - from }, (_, n) => [`id ${String(from + n)}`, from + n]));
  const [one, other] = [of(0, 80), of(60, 150)];
  const both = joined(one, other);
  expect(textOf(both)).toBe(textOf(joined(other, one)));
  expect([...both.values()]).toEqual([...of(50, 150).values()].reverse());
  expect(listIn(textOf(both))).toEqual(both);
  expect(textOf(joined(both, one))).toBe(textOf(both));

  const [item] = useInbox.getState().items;
  if (item === undefined) throw new Error("the inbox is empty");
  const at = (ms: number) => ({ ...item, at: new Date(ms).toISOString() });
  expect(isIn(both, at(49))).toBe(true);
  expect(isIn(both, at(51))).toBe(false);
  expect(isIn(one, at(-1))).toBe(false);
  expect(isIn(listOf([at(51)]), at(51))).toBe(true);
});

it.each(["", "no json", "[1]", "null", '{"a":"b"}'])("reads nothing in %j", (text) => {
  expect([...listIn(text)].filter(([key]) => key !== "0")).toEqual([]);
});
