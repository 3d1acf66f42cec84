// Quotes and reposts, in the window as a whole.
import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { LEA } from "../../ipc/mock/people";
import { made } from "../../ipc/mock/posts";
import { useView } from "../../stores/app/view";
import { chooseRare, openApp, openMeshLab, postWith } from "../../testing/app";
import { topicId } from "../../ipc/mock/ids";

type User = Awaited<ReturnType<typeof openMeshLab>>["user"];

async function quote(user: User, post: HTMLElement) {
  fireEvent.contextMenu(post);
  await chooseRare(user, "Quote or repost");
  return within(await screen.findByRole("dialog", { name: "Quote or repost" }));
}

/** The post that has these words beside what it quotes. */
const quoting = async (text: string) => {
  const found = (await screen.findByText(text)).closest("article");
  if (found === null) throw new Error("the text is in no post");
  return within(found);
};

describe("a quote", () => {
  it("shows the other post below words of one's own, and leads to its place", async () => {
    const { user, mock } = await openMeshLab();
    const dialog = await quote(user, postWith(/13:00 works/));
    expect(dialog.getByRole("textbox", { name: "Your comment" })).toHaveFocus();
    await user.keyboard("so do I{Control>}{Enter}{/Control}");
    const own = await quoting("so do I");
    await user.click(own.getByRole("button", { name: /^Léa Fournier.*13:00 works/ }));
    const call = mock.calls.find((one) => one.name === "quote");
    expect(call?.args).toMatchObject({ topic: "mesh-lab", text: "so do I", into: null });
    await waitFor(() => {
      expect(document.querySelector(".post-found")).toHaveTextContent(/Léa Fournier.*13:00 works/);
    });
  });

  it("goes into another topic, and says who reads it there", async () => {
    const { user, mock } = await openMeshLab();
    const dialog = await quote(user, postWith(/13:00 works/));
    await user.selectOptions(dialog.getByRole("combobox", { name: "Topic" }), "rust-jp");
    dialog.getByText(/anyone who knows the name can read/);
    await user.click(dialog.getByRole("button", { name: "Repost" }));
    await user.click(await screen.findByRole("button", { name: "Open" }));
    expect(useView.getState().topic).toBe(topicId("rust-jp"));
    const repost = await quoting("reposted");
    repost.getByRole("button", { name: /mesh-lab/ });
    expect(mock.world.posts.get("rust-jp")?.at(-1)?.quote?.from).toBe("mesh-lab");
  });

  it("never takes a post out of a private topic", async () => {
    const { user } = await openApp({ hasPrivate: true });
    await user.keyboard("{Control>}k{/Control}kobo{Enter}");
    const dialog = await quote(
      user,
      postWith(await screen.findByText(/spare key/).then(() => /spare key/)),
    );
    dialog.getByText("A message from a private topic can be quoted only there.");
    expect(dialog.getByRole("combobox", { name: "Topic" })).toBeDisabled();
  });

  it("says why the other post is not shown", async () => {
    const { mock } = await openMeshLab();
    const show = (words: string, is_muted: boolean) => {
      const post = made(LEA, Date.now(), words);
      post.quote = { id: "ab".repeat(32), words, from: null, post: null, is_muted };
      mock.world.posts.get("mesh-lab")?.push(post);
      act(() => {
        mock.tell({ topic: "mesh-lab", type: "post", arrival: "live", ...post });
      });
    };
    show("one that is lost", false);
    show("one of a muted person", true);
    const lost = await quoting("one that is lost");
    await lost.findByText("The quoted message is not available.");
    const muted = await quoting("one of a muted person");
    await muted.findByText("A message from somebody you have muted.");
  });
});
