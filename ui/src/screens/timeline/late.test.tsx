import { render, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { afterEach, expect, it, vi } from "vitest";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { generated } from "../../ipc/mock/posts";
import { watchAttention } from "../../stores/app/attention";
import { freshMock } from "../../testing/app";
import { LateLine } from "./LateLine";

const posts = [generated(1), generated(2)];
const ids = posts.map((post) => post.event.id);

afterEach(() => {
  vi.restoreAllMocks();
});

function showLine() {
  freshMock();
  vi.spyOn(document, "hasFocus").mockReturnValue(true);
  vi.spyOn(ipc, "latePosts").mockResolvedValue(posts);
  const shown = new Set<string>();
  const onJump = vi.fn();
  const topic = { id: "t", unread: 2, late: 2, posts: 9 } as TopicView;
  render(<LateLine topic={topic} onScreen={() => shown} onJump={onJump} onDismiss={vi.fn()} />);
  return { shown, onJump, user: userEvent.setup() };
}

it("leads to each late post in turn, and dismisses up to the newest", async () => {
  const markAllRead = vi.spyOn(ipc, "markAllRead").mockResolvedValue(null);
  const { onJump, user } = showLine();
  const line = await screen.findByRole("button", { name: "2 earlier messages arrived" });
  await user.click(line);
  await user.click(line);
  expect(onJump.mock.calls.flat()).toEqual(ids);
  await user.click(screen.getByRole("button", { name: "Dismiss and mark as read" }));
  expect(markAllRead).toHaveBeenCalledWith("t", ids[1]);
});

it("clears only the late posts on screen, and only while somebody is there", async () => {
  const markRead = vi.spyOn(ipc, "markRead").mockResolvedValue(null);
  const { shown } = showLine();
  const line = await screen.findByRole("button", { name: /earlier messages/ });
  for (const id of ids) shown.add(id);
  await waitFor(() => {
    expect(line).not.toBeInTheDocument();
  });
  shown.delete(ids[0] ?? "");
  await screen.findByRole("button", { name: /earlier messages/ });
  expect(markRead).not.toHaveBeenCalled();

  const stop = watchAttention();
  await waitFor(() => {
    expect(markRead).toHaveBeenCalledWith("t", ids[1], [ids[1]]);
  });
  stop();
});
