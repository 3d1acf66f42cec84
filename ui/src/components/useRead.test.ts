import { act, renderHook } from "@testing-library/react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { NodeEvent } from "../ipc/bindings";
import { dropLiveAnswers, invalidate, invalidateAll, resetQueries } from "../stores/app/queries";
import { useRead } from "./useRead";

type Props = { key: string | null } & NonNullable<Parameters<typeof useRead>[2]>;
type Call = { key: string; resolve: (value: string) => void; reject: (error: Error) => void };

/** Runs something, and lets the time pass. */
const after = (step: () => unknown, ms = 1) =>
  act(async () => {
    step();
    await vi.advanceTimersByTimeAsync(ms);
  });

/** Mounts the hook with reads that the test ends, in any order. A null key reads nothing. */
function mount(initialProps: Props) {
  const calls: Call[] = [];
  const read = (key: string) =>
    new Promise<string>((resolve, reject) => calls.push({ key, resolve, reject }));
  const hook = renderHook(
    ({ key, ...options }: Props) => useRead(key === null ? null : read, [key ?? ""], options),
    { initialProps },
  );
  return {
    ...hook,
    keys: () => calls.map(({ key }) => key),
    shown: () => [hook.result.current.value, hook.result.current.error?.message ?? null],
    reload: () => after(hook.result.current.reload),
    answer: (call: number, value: string) => after(() => calls[call]?.resolve(value)),
    fail: (call: number, why: string) => after(() => calls[call]?.reject(new Error(why))),
  };
}

const event = (type: "read" | "community" | "resync", topic_id: string | null): NodeEvent => ({
  type,
  topic: null,
  topic_id,
});

beforeEach(() => void vi.useFakeTimers());

afterEach(() => {
  resetQueries();
  vi.useRealTimers();
});

test("reads again when an argument or a trigger changes, and keeps the value meanwhile", async () => {
  const hook = mount({ key: "a" });
  expect(hook.shown()).toEqual([null, null]);
  await hook.answer(0, "first");
  hook.rerender({ key: "a" });
  hook.rerender({ key: "b" });
  hook.rerender({ key: "b", after: [1] });
  expect(hook.keys()).toEqual(["a", "b", "b"]);
  await hook.answer(1, "for the earlier trigger");
  expect(hook.shown()).toEqual(["first", null]);
  await hook.answer(2, "third");
  expect(hook.shown()).toEqual(["third", null]);
});

test("a reload outdates the read that is under way", async () => {
  const hook = mount({ key: "a" });
  await hook.reload();
  await hook.answer(1, "later");
  await hook.answer(0, "earlier");
  expect(hook.shown()).toEqual(["later", null]);
});

test("keeps the value beside an error, until a read after a new connection succeeds", async () => {
  const hook = mount({ key: "a" });
  await hook.answer(0, "first");
  await hook.reload();
  await hook.fail(1, "gone");
  await after(invalidateAll);
  expect(hook.shown()).toEqual(["first", "gone"]);
  await hook.answer(2, "back");
  expect(hook.shown()).toEqual(["back", null]);
});

test("drops a live value when a read fails, and when the node is away", async () => {
  const hook = mount({ key: "a", isLive: true });
  await hook.answer(0, "connected");
  await after(dropLiveAnswers);
  expect(hook.shown()).toEqual([null, null]);
  await hook.reload();
  await hook.answer(1, "connected");
  await hook.reload();
  await hook.fail(2, "gone");
  expect(hook.shown()).toEqual([null, "gone"]);
});

test("only the events that concern it make it read again", async () => {
  const hook = mount({ key: "a", on: ["community"], topic: "birds" });
  await hook.answer(0, "first");
  const others = [event("read", "birds"), event("community", "tea"), event("resync", "tea")];
  await after(() => invalidate(others), 5000);
  expect(hook.keys()).toHaveLength(1);
  for (const [at, one] of [event("community", "birds"), event("resync", null)].entries()) {
    await after(() => invalidate([one]), 5000);
    await hook.answer(at + 1, one.type);
    expect(hook.shown()).toEqual([one.type, null]);
  }
});

test("in a flood of events it shows a slow answer, and then reads once more", async () => {
  const hook = mount({ key: "a", on: ["read"] });
  for (let n = 0; n < 50; n += 1) await after(() => invalidate([event("read", "tea")]), 100);
  expect(hook.keys()).toHaveLength(1);
  await hook.answer(0, "slow");
  expect([hook.shown(), hook.keys()]).toEqual([
    ["slow", null],
    ["a", "a"],
  ]);
});

test("reads nothing without a function, or after unmounting", async () => {
  const hook = mount({ key: null });
  await hook.reload();
  await after(invalidateAll);
  expect(hook.keys()).toEqual([]);
  hook.rerender({ key: "" });
  await hook.answer(0, "first");
  await after(hook.unmount);
  await after(invalidateAll);
  expect(hook.keys()).toEqual([""]);
});
