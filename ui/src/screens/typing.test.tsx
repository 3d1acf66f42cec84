// Typing on while a post is on its way, and keys that must not act on posts.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { topicId, type Mock } from "../ipc/mock";
import { useView } from "../stores/app/view";
import { argsOf, composer, holdBack, openApp, openMeshLab, postWith } from "../testing/app";

const posted = (mock: Mock) => argsOf(mock, "post").map((args) => (args as { text: string }).text);

describe.each([
  ["the topic", "", /Write to/],
  ["a thread", "{Escape}{ArrowUp}t", /Reply to/],
  ["Home", "", /Reply to/],
])("the composer of %s", (where, keys, name) => {
  async function open() {
    const app = await openMeshLab();
    if (keys !== "") await app.user.keyboard(keys);
    if (where === "Home") {
      await app.user.keyboard("{Alt>}{Home}{/Alt}");
      await screen.findByRole("region", { name: "Home" });
      await screen.findByText(/13:00 works/);
      act(() => {
        postWith(/13:00 works/).focus();
      });
      await app.user.keyboard("{ArrowDown}r");
    }
    const field = await screen.findByRole("textbox", { name });
    await waitFor(() => {
      expect(field).toHaveFocus();
    });
    return { ...app, field, release: holdBack(app.mock, "post") };
  }

  it("is empty at Enter, and posts in order", async () => {
    const { user, mock, field, release } = await open();
    await user.keyboard("ok{Enter}");
    expect(field).toHaveValue("");
    await user.keyboard("yes{Enter}yes{Enter}see you");
    release();
    await waitFor(() => {
      expect(posted(mock)).toEqual(["ok", "yes", "yes"]);
    });
    await user.keyboard(" at six");
    expect(field).toHaveValue("see you at six");
  });

  it("keeps a refused post and those behind it, and sends them again in order", async () => {
    const { user, mock, field, release } = await open();
    mock.failNext("post", "disk_full");
    await user.keyboard("ok{Enter}yes{Enter}see you");
    release();
    await screen.findByText("Not sent: the disk is full");
    expect(field).toHaveValue("see you");
    expect(posted(mock)).toEqual(["ok"]);
    await user.click(screen.getByRole("button", { name: "Try again" }));
    await waitFor(() => {
      expect(posted(mock)).toEqual(["ok", "ok", "yes"]);
    });
  });

  it("takes refused posts back, before what was typed since", async () => {
    const { user, mock, field, release } = await open();
    mock.failNext("post", "disk_full");
    await user.keyboard("ok{Enter}yes{Enter}see you");
    release();
    await user.click(await screen.findByRole("button", { name: "Edit" }));
    expect(field).toHaveValue("ok\nyes\nsee you");
    expect(screen.queryByRole("alert")).toBeNull();
  });
});

it("closes a quote at once, and brings its words back if it fails", async () => {
  const { user, mock } = await openMeshLab();
  const post = mock.world.posts.get("mesh-lab")?.at(-1);
  if (post === undefined) throw new Error("the topic has posts");
  const release = holdBack(mock, "quote");
  mock.failNext("quote", "busy");
  act(() => {
    useView.getState().setOverlay({ kind: "quote", topic: topicId("mesh-lab"), post });
  });
  await user.keyboard("so do I{Control>}{Enter}{/Control}and more");
  expect(composer()).toHaveValue("and more");
  release();
  const dialog = within(await screen.findByRole("dialog"));
  expect(dialog.getByRole("textbox")).toHaveValue("so do I");
  expect(dialog.getByRole("alert")).toBeVisible();
});

it("ends an edit at Enter, so that the next words go to the composer", async () => {
  const { user, mock } = await openMeshLab();
  const release = holdBack(mock, "edit");
  await user.keyboard("{ArrowUp} Sorry.{Enter}and more");
  release();
  await screen.findByText(/Sorry\./);
  expect(composer()).toHaveValue("and more");
});

describe("letters", () => {
  it.each(["ever", "bye", "right", "thanks", "?"])(
    "go to the composer after Esc: %s",
    async (word) => {
      const { user, mock } = await openMeshLab();
      // An earlier selection has ended, too.
      await user.keyboard(`{Escape}k{Escape}{Escape}${word}`);
      expect(composer()).toHaveValue(word);
      expect(screen.queryByRole("dialog")).toBeNull();
      expect(argsOf(mock, "bookmark.add")).toEqual([]);
    },
  );

  it.each(["j", "k", "{ArrowUp}"])("act after %s", async (key) => {
    const { user, mock } = await openMeshLab();
    await user.keyboard(`{Escape}${key}b`);
    expect(argsOf(mock, "bookmark.add")).toHaveLength(1);
    expect(composer()).toHaveValue("");
  });
});

it("keeps the focus in a dialog that opens while a post is on its way", async () => {
  const { user, mock } = await openApp({ hasPrivate: true });
  act(() => {
    useView.getState().openTopic(topicId("kobo homelab"));
  });
  await screen.findByText(/for the 4.members/);
  const field = composer();
  const release = holdBack(mock, "post");
  await user.keyboard("hello{Enter}{Control>}i{/Control}");
  const dialog = await screen.findByRole("dialog");
  release();
  await screen.findByText("hello");
  expect(dialog).toContainElement(document.activeElement as HTMLElement);
  act(() => {
    field.focus();
  });
  await user.keyboard("x");
  expect(dialog).toContainElement(document.activeElement as HTMLElement);
  expect(field).toHaveValue("");
});
