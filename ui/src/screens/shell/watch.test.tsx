import { fireEvent, renderHook } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { useMembers } from "../../stores/people/members";
import { useView } from "../../stores/app/view";
import { freshMock } from "../../testing/app";
import { useNetworkWatch } from "./useNetworkWatch";
import { topicId } from "../../ipc/mock/ids";

afterEach(() => {
  vi.useRealTimers();
});

it("leaves lonely topics alone until somebody sits at the window", async () => {
  vi.useFakeTimers();
  const { calls } = freshMock({ isOffline: true });
  const asked = () => calls.filter(({ name }) => name === "topic.list").length;
  renderHook(() => {
    useNetworkWatch(null);
  });
  await vi.advanceTimersByTimeAsync(130_000);
  expect(useMembers.getState().offlineSince).not.toBeNull();
  expect(asked()).toBe(0);
  fireEvent.keyDown(window);
  await vi.advanceTimersByTimeAsync(2000);
  expect(asked()).toBe(1);
});

it("lets the search for members slow down while nobody sits at the window", async () => {
  vi.useFakeTimers();
  const { calls } = freshMock({ isOffline: true });
  useView.getState().openTopic(topicId("mesh-lab"));
  renderHook(() => {
    useNetworkWatch(topicId("mesh-lab"));
  });
  await vi.advanceTimersByTimeAsync(10_000);
  calls.length = 0;
  await vi.advanceTimersByTimeAsync(180_000);
  expect(new Set(calls.map(({ name }) => name))).toEqual(new Set(["status"]));
});
