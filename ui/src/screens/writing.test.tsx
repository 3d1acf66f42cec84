// What the keyboard does while the user writes: the focus, single letters, dialogs and mentions.
import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { useSettings } from "../stores/app/settings";
import { useView } from "../stores/app/view";
import { byPencil, composer, openMeshLab, postWith, topics } from "../testing/app";
import { topicId } from "../ipc/mock/ids";

type User = Awaited<ReturnType<typeof openMeshLab>>["user"];

describe("the composer has the focus", () => {
  it("after a topic was joined, and what is typed then joins no other", async () => {
    const { user, mock } = await openMeshLab();
    await user.click(topics().getByRole("button", { name: "New message or topic" }));
    await user.click(screen.getByRole("button", { name: "Public topic" }));
    await user.type(screen.getByLabelText("Name of the topic"), "tea-club{Enter}");
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("tea-club"));
    });
    await waitFor(() => {
      expect(composer()).toHaveFocus();
    });
    await user.keyboard("who has time on Sunday?");
    expect(composer()).toHaveValue("who has time on Sunday?");
    expect(mock.calls.filter((call) => call.name === "topic.join")).toHaveLength(1);
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  const ways: Record<string, (user: User) => Promise<void>> = {
    "a topic was chosen by a click": async (user) => {
      await user.click(topics().getByRole("button", { name: /rust-jp/ }));
    },
    "the topic on screen was chosen again": async (user) => {
      postWith(/13:00 works/).focus();
      await user.click(topics().getByRole("button", { name: /mesh-lab/ }));
    },
    "a topic was chosen with Ctrl K": async (user) => {
      await user.keyboard("{Control>}k{/Control}rust{Enter}");
    },
    "a topic was chosen with Alt and an arrow": async (user) => {
      await user.keyboard("{Alt>}{ArrowDown}{/Alt}");
    },
    "the join dialog was closed": async (user) => {
      await user.click(topics().getByRole("button", { name: "New message or topic" }));
      await user.keyboard("{Escape}");
    },
    "the settings were closed": async (user) => {
      await user.click(screen.getByRole("button", { name: "Settings" }));
      await user.click(screen.getByRole("button", { name: "Close" }));
    },
    "the search was closed": async (user) => {
      await user.keyboard("{Control>}f{/Control}words{Escape}");
    },
    "the panel was closed": async (user) => {
      postWith(/13:00 works/).focus();
      await user.click(screen.getByRole("button", { name: "Details" }));
    },
    "a reaction was given": async (user) => {
      await user.hover(postWith(/13:00 works/));
      const post = within(postWith(/13:00 works/));
      await user.click(post.getByRole("button", { name: "React" }));
      await user.click(await screen.findByRole("option", { name: "red heart" }));
    },
    "the menu of a post was closed": async (user) => {
      await user.hover(postWith(/13:00 works/));
      await user.click(within(postWith(/13:00 works/)).getByRole("button", { name: "More" }));
      await user.keyboard("{Escape}");
    },
    "a post was clicked": async (user) => {
      await user.click(postWith(/13:00 works/));
    },
    "a thread was closed": async (user) => {
      await user.click(await screen.findByRole("button", { name: /6 replies/ }));
      await screen.findByRole("textbox", { name: /Reply to/ });
      await user.click(screen.getByRole("button", { name: "Close" }));
    },
  };
  it.each(Object.entries(ways))("after %s", async (_, act) => {
    const { user } = await openMeshLab();
    await act(user);
    await waitFor(() => {
      expect(composer()).toHaveFocus();
    });
    await user.keyboard("t e");
    expect(composer()).toHaveValue("t e");
    expect(useView.getState().isThreadOpen).toBe(false);
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  it("after Reply was pressed", async () => {
    const { user } = await openMeshLab();
    await user.hover(postWith(/13:00 works/));
    await user.click(within(postWith(/13:00 works/)).getByRole("button", { name: "Reply" }));
    await waitFor(() => {
      expect(screen.getByRole("textbox", { name: /Reply to/ })).toHaveFocus();
    });
  });
});

describe("a letter", () => {
  it("is written where nothing was chosen by the keyboard", async () => {
    const { user, mock } = await openMeshLab();
    const before = mock.calls.length;
    await user.pointer({ keys: "[MouseLeft>]", target: postWith(/13:00 works/) });
    expect(postWith(/13:00 works/)).toHaveFocus();
    await user.keyboard("e t");
    expect(composer()).toHaveValue("e t");
    expect(mock.calls.slice(before).map((call) => call.name)).not.toContain("react.toggle");
    expect(useView.getState().isThreadOpen).toBe(false);
  });

  it("acts on a post that was chosen by the keyboard", async () => {
    const { user } = await openMeshLab();
    composer().focus();
    await user.keyboard("{Escape}");
    await waitFor(() => {
      expect(document.activeElement?.tagName).toBe("ARTICLE");
    });
    await user.keyboard("ke");
    expect(screen.getByRole("dialog", { name: "React" })).toBeVisible();
  });
});

describe("a dialog with something typed", () => {
  it("asks each time before it drops it", async () => {
    const { user, view } = await openMeshLab();
    await byPencil(user, "New private topic");
    await user.keyboard("tea");
    const field = screen.getByRole("textbox", { name: "Name of the topic" });
    const beside = view.container.querySelector(".scrim") as HTMLElement;
    for (let times = 0; times < 3; times += 1) {
      await user.click(beside);
      expect(screen.getByRole("alert")).toHaveTextContent("not saved yet");
    }
    await user.keyboard("{Escape}");
    expect(field).toHaveValue("tea");
    await user.click(screen.getByRole("button", { name: "Keep writing" }));
    expect(field).toHaveFocus();
    await user.click(beside);
    await user.click(screen.getByRole("button", { name: "Discard" }));
    expect(screen.queryByRole("dialog")).toBeNull();
  });
});

describe("naming somebody", () => {
  it("goes on behind the name", async () => {
    const { user } = await openMeshLab();
    await user.type(composer(), "@P");
    await user.click(await screen.findByRole("option", { name: /Priya Raman/ }));
    await user.keyboard("could you?");
    expect(composer()).toHaveValue("@Priya Raman could you?");
  });

  it("offers who is meant by the letters, and Enter takes the name instead of posting", async () => {
    const { user, mock } = await openMeshLab();
    act(() => void useSettings.getState().change({ enter_posts: true }));
    await user.type(composer(), "hello @Jo");
    expect(screen.getAllByRole("option")).toHaveLength(1);
    await user.keyboard("{Enter}and thanks");
    expect(composer()).toHaveValue("hello @Jonas Weber and thanks");
    expect(mock.calls.some((call) => call.name === "post")).toBe(false);
    await user.keyboard("{Enter}");
    await waitFor(() => {
      expect(mock.calls.some((call) => call.name === "post")).toBe(true);
    });
  });

  it("works while Japanese is composed, whose keys stay with the input method", async () => {
    const { user } = await openMeshLab();
    await user.click(composer());
    fireEvent.compositionStart(composer());
    fireEvent.change(composer(), { target: { value: "＠みな", selectionStart: 3 } });
    expect(await screen.findByRole("option", { name: /みなと/ })).toBeVisible();
    fireEvent.keyDown(composer(), { key: "Enter", isComposing: true });
    expect(composer()).toHaveValue("＠みな");
    fireEvent.compositionEnd(composer());
    await user.keyboard("{Enter}");
    expect(composer()).toHaveValue("@みなと ");
  });
});
