import { act, renderHook } from "@testing-library/react";
import { StrictMode } from "react";
import { expect, test } from "vitest";
import { useRead } from "./useRead";

type Props = { key: string | null; trigger?: number };
type Call = { key: string; resolve: (value: string) => void; reject: (error: Error) => void };

/** Mounts the hook with reads that the test ends, in any order. A null key reads nothing. */
function mount(initialProps: Props, wrapper?: typeof StrictMode) {
  const calls: Call[] = [];
  const hook = renderHook(
    ({ key, trigger }: Props) => {
      const read = (key: string) =>
        new Promise<string>((resolve, reject) => calls.push({ key, resolve, reject }));
      return useRead(key === null ? null : read, [key ?? ""], [trigger]);
    },
    { initialProps, wrapper },
  );
  return {
    ...hook,
    keys: () => calls.map(({ key }) => key),
    shown: () => [hook.result.current.value, hook.result.current.error?.message ?? null],
    reload: () => void hook.result.current.reload(),
    answer: (call: number, value: string) => act(async () => calls[call]?.resolve(value)),
    fail: (call: number, why: string) => act(async () => calls[call]?.reject(new Error(why))),
  };
}

test("reads once, and again only when an argument or a trigger changes", async () => {
  const hook = mount({ key: "a" });
  expect(hook.shown()).toEqual([null, null]);
  await hook.answer(0, "first");
  hook.rerender({ key: "a" });
  expect(hook.keys()).toEqual(["a"]);
  hook.rerender({ key: "b" });
  hook.rerender({ key: "b", trigger: 1 });
  expect(hook.keys()).toEqual(["a", "b", "b"]);
  expect(hook.shown()).toEqual(["first", null]);
  await hook.answer(2, "third");
  expect(hook.shown()).toEqual(["third", null]);
});

test("drops answers and errors for earlier arguments", async () => {
  const hook = mount({ key: "a" });
  hook.rerender({ key: "b" });
  hook.rerender({ key: "c" });
  await hook.answer(0, "of a");
  await hook.fail(1, "of b");
  expect(hook.shown()).toEqual([null, null]);
  await hook.answer(2, "of c");
  expect(hook.shown()).toEqual(["of c", null]);
});

test("shows a slow answer unless a later one has overtaken it", async () => {
  const hook = mount({ key: "a" });
  hook.reload();
  hook.reload();
  await hook.answer(0, "first");
  expect(hook.shown()).toEqual(["first", null]);
  await hook.answer(2, "third");
  await hook.answer(1, "second");
  expect(hook.shown()).toEqual(["third", null]);
});

test("keeps the value beside an error, until a read succeeds", async () => {
  const hook = mount({ key: "a" });
  await hook.answer(0, "first");
  const reloaded = hook.result.current.reload();
  await hook.fail(1, "gone");
  await expect(reloaded).resolves.toBeUndefined();
  hook.reload();
  expect(hook.shown()).toEqual(["first", "gone"]);
  await hook.answer(2, "back");
  expect(hook.shown()).toEqual(["back", null]);
});

test("reload keeps its identity, takes the latest arguments, and waits for the answer", async () => {
  const hook = mount({ key: "a" });
  const { reload } = hook.result.current;
  hook.rerender({ key: "b" });
  expect(hook.result.current.reload).toBe(reload);
  let isDone = false;
  void reload().then(() => (isDone = true));
  expect(hook.keys()).toEqual(["a", "b", "b"]);
  await hook.answer(1, "earlier");
  expect(isDone).toBe(false);
  await hook.answer(2, "again");
  expect(isDone).toBe(true);
});

test("reads nothing without a function, or after unmounting", async () => {
  const hook = mount({ key: null });
  hook.reload();
  expect(hook.keys()).toEqual([]);
  hook.rerender({ key: "" });
  hook.unmount();
  hook.reload();
  await hook.fail(0, "late");
  expect(hook.keys()).toEqual([""]);
});

test("takes only the second mount's answer in strict mode", async () => {
  const hook = mount({ key: "a" }, StrictMode);
  await hook.answer(0, "unmounted");
  expect(hook.shown()).toEqual([null, null]);
  await hook.answer(1, "mounted");
  expect(hook.shown()).toEqual(["mounted", null]);
});
