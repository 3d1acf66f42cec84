// The pace of work that takes longer than its interval.
import { afterEach, expect, it, vi } from "vitest";
import { paced } from "./pace";

afterEach(() => vi.useRealTimers());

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
