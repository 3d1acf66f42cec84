// The order in which a start shows things.
import { expect, it, vi } from "vitest";
import { connect } from "./ipc";
import { mount } from "./mount";
import { useTimeline } from "./stores/posts/timeline";
import { freshMock } from "./testing/app";

/** Whether the first posts were there, each time that the app was drawn. */
const drawn: boolean[] = [];

vi.mock("./App", () => ({
  App: () => {
    const timelines = Object.values(useTimeline.getState().timelines);
    drawn.push(timelines.some(({ isLoaded }) => isLoaded));
    return null;
  },
}));

it("draws the window once its first posts are there", async () => {
  vi.useFakeTimers();
  const { transport } = freshMock();
  connect({
    ...transport,
    call: async (name, args) => {
      // Longer than the page needs for all that it does before it draws.
      if (name === "read") await new Promise((done) => setTimeout(done, 50));
      return transport.call(name, args);
    },
  });
  // jsdom knows no fonts.
  Object.defineProperty(document, "fonts", { value: [] });
  const root = document.createElement("div");
  root.id = "root";
  document.body.append(root);
  mount();
  while (drawn.length === 0) await vi.advanceTimersByTimeAsync(10);
  vi.useRealTimers();
  expect(drawn[0]).toBe(true);
});
