import { act, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { attempt } from "../stores/files/files";
import { useToasts, whileIn } from "../stores/app/toasts";
import { useView } from "../stores/app/view";
import { Toasts } from "./Toasts";

const failure = () => "It failed";
const fail = () => act(() => attempt(failure, () => Promise.reject(new Error("no"))));
const open = (topic: string) => {
  act(() => {
    useView.getState().openTopic(topic);
  });
};

beforeEach(() => {
  vi.useFakeTimers();
  useToasts.setState({ toasts: [] });
  open("a");
  render(<Toasts />);
});

afterEach(() => {
  vi.useRealTimers();
});

it("an error is shown once, and goes when its act works", async () => {
  await fail();
  await fail();
  expect(screen.getAllByRole("alert")).toHaveLength(1);
  await act(() => attempt(failure, () => Promise.resolve()));
  expect(screen.queryByRole("alert")).toBeNull();
});

it("an error goes with its page, but not before it can be read", async () => {
  await fail();
  open("b");
  vi.advanceTimersByTime(60_000);
  open("b");
  screen.getByRole("alert");
  open("c");
  expect(screen.queryByRole("alert")).toBeNull();
});

it("a toast about a topic goes when another opens", () => {
  act(() => {
    useToasts.getState().show({ kind: "done", text: () => "Ken is here", lasts: whileIn("a") });
  });
  screen.getByRole("status");
  open("b");
  expect(screen.queryByRole("status")).toBeNull();
});
