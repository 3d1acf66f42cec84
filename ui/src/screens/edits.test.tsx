// Own posts get another text in their place, and nothing typed is lost.
import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { composer, openMeshLab } from "../testing/app";

const field = () => screen.getByRole<HTMLTextAreaElement>("textbox", { name: "Edit" });

async function withOwnPost() {
  const app = await openMeshLab();
  await app.user.type(composer(), "we meet on Saterday");
  await app.user.keyboard("{Control>}{Enter}{/Control}");
  await screen.findByText("we meet on Saterday");
  await waitFor(() => {
    expect(composer()).toHaveValue("");
  });
  return app;
}

describe("an own post", () => {
  it("is edited by ↑ in the empty composer, and both texts can be seen", async () => {
    const { user } = await withOwnPost();
    await user.keyboard("{ArrowUp}");
    expect(field()).toHaveFocus();
    expect(field()).toHaveValue("we meet on Saterday");
    await user.clear(field());
    await user.type(field(), "we meet on Saturday");
    await user.keyboard("{Control>}{Enter}{/Control}");
    await screen.findByText("we meet on Saturday");
    expect(screen.queryByText("we meet on Saterday")).toBeNull();
    expect(composer()).toHaveFocus();
    await user.click(screen.getByRole("button", { name: "edited" }));
    expect(screen.getByText("we meet on Saterday")).toBeVisible();
  });

  it("keeps its text after Escape", async () => {
    const { user, mock } = await withOwnPost();
    await user.keyboard("{ArrowUp}");
    await user.type(field(), " or not{Escape}");
    expect(screen.getByText("we meet on Saterday")).toBeVisible();
    expect(composer()).toHaveFocus();
    expect(mock.calls.some((call) => call.name === "edit")).toBe(false);
  });

  it("keeps its unsaved text while another post is edited", async () => {
    const { user } = await withOwnPost();
    await user.type(composer(), "at tne{Enter}");
    await screen.findByText("at tne", { selector: ".post-text" });
    await user.keyboard("{ArrowUp} or so");
    await user.pointer({ keys: "[MouseRight]", target: screen.getByText(/Saterday/) });
    await user.click(await screen.findByRole("menuitem", { name: "Edit" }));
    await waitFor(() => {
      expect(document.activeElement).toHaveValue("we meet on Saterday");
    });
    await user.keyboard("!{Enter}");
    await screen.findByText("we meet on Saterday!");
    expect(field()).toHaveValue("at tne or so");
  });

  it("leaves a right click in its field to the system, whose menu pastes", async () => {
    const { user } = await withOwnPost();
    await user.keyboard("{ArrowUp}");
    const isLeft = fireEvent.contextMenu(field());
    expect(isLeft).toBe(true);
    expect(screen.queryByRole("menu")).toBeNull();
  });

  it("keeps what was typed when it cannot be stored, and says why", async () => {
    const { user, mock } = await withOwnPost();
    mock.failNext("edit", "disk_full");
    await user.keyboard("{ArrowUp}");
    await user.type(field(), "!");
    await user.click(screen.getByRole("button", { name: "Save" }));
    await screen.findByText(/disk is full/i);
    expect(field()).toHaveValue("we meet on Saterday!");
    await user.click(screen.getByRole("button", { name: "Save" }));
    await screen.findByText("we meet on Saterday!");
  });

  it("has Edit in its menu, and the posts of others have not", async () => {
    const { user } = await withOwnPost();
    const menuOf = async (text: RegExp) => {
      await user.pointer({ keys: "[MouseRight]", target: screen.getByText(text) });
      return within(await screen.findByRole("menu"));
    };
    expect((await menuOf(/13:00 works/)).queryByRole("menuitem", { name: "Edit" })).toBeNull();
    await user.keyboard("{Escape}");
    await user.click((await menuOf(/Saterday/)).getByRole("menuitem", { name: "Edit" }));
    await waitFor(() => {
      expect(field()).toHaveFocus();
    });
  });
});
