// Posts that the user keeps, in the window as a whole.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { LEA } from "../../ipc/mock/people";
import { made } from "../../ipc/mock/posts";
import { arrive } from "../../ipc/mock/world";
import { useView } from "../../stores/app/view";
import { chooseRare, composer, openMeshLab, postWith, topics } from "../../testing/app";
import { topicId } from "../../ipc/mock/ids";

type User = Awaited<ReturnType<typeof openMeshLab>>["user"];

const sign = (post: HTMLElement) => within(post).queryByRole("img", { name: "bookmarked" });

async function choose(user: User, post: HTMLElement, item: string): Promise<void> {
  await user.hover(post);
  await user.click(within(post).getByRole("button", { name: "More" }));
  await chooseRare(user, item);
}

async function openBookmarks(user: User) {
  await user.click(topics().getByRole("button", { name: "Bookmarks" }));
  return within(await screen.findByRole("region", { name: "Bookmarks" }));
}

describe("bookmarks", () => {
  it("are made in the menu of a post, marked there, and found again with their place", async () => {
    const { user } = await openMeshLab();
    const post = postWith(/13:00 works/);
    expect(sign(post)).toBeNull();
    await choose(user, post, "Bookmark");
    await waitFor(() => {
      expect(sign(postWith(/13:00 works/))).not.toBeNull();
    });
    const view = await openBookmarks(user);
    const kept = await view.findByRole("article", { name: /Léa Fournier/ });
    expect(kept).toHaveTextContent(/13:00 works/);
    await user.click(within(kept).getByRole("button", { name: "mesh-lab" }));
    await waitFor(() => {
      expect(postWith(/13:00 works/)).toHaveClass("post-found");
    });
    expect(useView.getState().screen).toBe("topic");
    await choose(user, postWith(/13:00 works/), "Remove bookmark");
    await waitFor(() => {
      expect(sign(postWith(/13:00 works/))).toBeNull();
    });
  });

  it("can be made and gone through by keys, the newest first", async () => {
    const { user } = await openMeshLab();
    expect(composer()).toHaveFocus();
    await user.keyboard("{Escape}jb{ArrowUp}b");
    await waitFor(() => {
      expect(screen.getAllByRole("img", { name: "bookmarked" })).toHaveLength(2);
    });
    await user.keyboard("{Control>}b{/Control}");
    const view = within(await screen.findByRole("region", { name: "Bookmarks" }));
    await waitFor(() => {
      expect(view.getAllByRole("article")).toHaveLength(2);
    });
    const [newest, older] = view.getAllByRole("article");
    expect(older).toHaveTextContent(/13:00 works/);
    act(() => {
      newest?.focus();
    });
    await user.keyboard("{Delete}");
    await waitFor(() => {
      expect(view.getAllByRole("article")).toHaveLength(1);
    });
    expect(view.getByRole("article")).toHaveFocus();
    expect(view.getByRole("article")).toHaveTextContent(/13:00 works/);
  });

  it("say that a post was deleted or is not here, and can be removed then", async () => {
    const { user, mock } = await openMeshLab();
    const gone = made(LEA, Date.now(), "to be deleted");
    gone.bookmarked_at = new Date().toISOString();
    mock.world.posts.get("mesh-lab")?.push(gone);
    const at = "2026-05-01T00:00:00.000Z";
    mock.world.lackingBookmarks.push({
      topic: "left",
      topic_id: topicId("left"),
      id: "ab".repeat(32),
      at,
      post: null,
    });
    const view = await openBookmarks(user);
    await view.findByText("to be deleted");
    gone.deleted_at = new Date().toISOString();
    act(() => {
      mock.tell({ topic: "mesh-lab", type: "post_changed", id: gone.event.id });
    });
    await view.findByText("This message was deleted");
    view.getByText("This message is not available.");
    await user.click(view.getByRole("button", { name: /bookmark of the message by/ }));
    await user.click(view.getByRole("button", { name: "Remove bookmark" }));
    await view.findByText("No bookmarks yet");
    expect(mock.calls.filter((call) => call.name === "bookmark.remove")).toHaveLength(2);
  });

  it("tell why a post could not be kept", async () => {
    const { user, mock } = await openMeshLab();
    const lost = arrive(mock.world, "mesh-lab", LEA, "here for a moment");
    await screen.findByText("here for a moment");
    const posts = mock.world.posts.get("mesh-lab");
    posts?.splice(posts.indexOf(lost), 1);
    await choose(user, postWith("here for a moment"), "Bookmark");
    await screen.findByText(/Could not add the bookmark/);
  });
});
