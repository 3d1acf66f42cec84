// The pace of work that takes longer than its interval.
import { afterEach, expect, it, vi } from "vitest";
import { paced } from "./pace";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it("runs slow work once at a time, and once more for all calls meanwhile", async () => {
  vi.useFakeTimers();
  const work = vi.fn(() => new Promise((done) => setTimeout(done, 5000)));
  const call = paced(1000, work);
  for (let seconds = 0; seconds < 4; seconds += 1) {
    call();
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(work).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(work).toHaveBeenCalledTimes(2);
});

it("keeps its pace in a hidden tab, where a chain of five timers waits for a minute", () => {
  vi.useFakeTimers();
  const setPlainTimeout = setTimeout;
  let chain = 0;
  vi.stubGlobal("setTimeout", (act: () => void, ms: number) => {
    const length = chain + 1;
    const fire = () => {
      chain = length;
      act();
      chain = 0;
    };
    return setPlainTimeout(fire, length >= 5 ? 60_000 : ms);
  });
  const work = vi.fn();
  const call = paced(1000, work);
  call();
  for (let seconds = 0; seconds < 10; seconds += 1) {
    vi.advanceTimersByTime(500);
    call();
    vi.advanceTimersByTime(500);
  }
  expect(work).toHaveBeenCalledTimes(11);
});
