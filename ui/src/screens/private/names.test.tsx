// Topics that share a name, names that must not lead to a public topic, and leaving.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { isolated } from "../../domain/names";
import { topicId } from "../../ipc/mock";
import { MINATO } from "../../ipc/mock/people";
import { enterFirst } from "../../ipc/mock/private";
import { arrive } from "../../ipc/mock/world";
import { applyBatch } from "../../stores/app/start";
import { useView } from "../../stores/app/view";
import { byPencil, argsOf, composer, openApp } from "../../testing/app";

const NAME = "北村家";
const dialog = () => within(screen.getByRole("dialog"));
const shown = () => useView.getState().topic;

function show(key: string) {
  act(() => {
    useView.getState().openTopic(topicId(key));
  });
}

async function openPrivate() {
  const app = await openApp({ hasPrivate: true });
  show(NAME);
  const choose = async (item: string) => {
    await app.user.click(screen.getByRole("button", { name: "More" }));
    await app.user.click(screen.getByRole("menuitem", { name: item }));
  };
  return { ...app, choose };
}

async function joinPublic(user: Awaited<ReturnType<typeof openPrivate>>["user"], name: string) {
  await byPencil(user, "Public topic");
  await user.type(dialog().getByRole("textbox"), `${name}{Enter}`);
}

describe("two topics of one name", () => {
  it("keep their posts and drafts apart", async () => {
    const { user, mock } = await openPrivate();
    await user.keyboard("door code");
    await joinPublic(user, NAME);
    await user.click(await screen.findByRole("button", { name: "Join the public topic" }));
    await waitFor(() => {
      expect(shown()).toBe(topicId(`public ${NAME}`));
    });
    expect(composer()).toHaveValue("");
    act(() => {
      arrive(mock.world, NAME, MINATO, "for the family");
    });
    await user.keyboard("hello all{Enter}");
    await screen.findByText("hello all");
    expect(argsOf(mock, "post")).toMatchObject([{ topic: `public ${NAME}` }]);
    expect(screen.queryByText("for the family")).toBeNull();
    show(NAME);
    await screen.findByText("for the family");
    expect(screen.queryByText("hello all")).toBeNull();
    expect(composer()).toHaveValue("door code");
  });

  it("are told apart by a name that the window asks for", async () => {
    const { user } = await openPrivate();
    await byPencil(user, "New private topic");
    await user.type(dialog().getByRole("textbox"), `${NAME}{Enter}`);
    await screen.findByText(
      `You already have a topic called ${isolated(NAME)}. Give this one another name.`,
    );
    await user.keyboard("In-laws{Enter}");
    await screen.findByRole("heading", { level: 1, name: /In-laws/ });
    expect(shown()).toBe(topicId(`${NAME}-2`));
  });
});

it("renames the topic on screen, which keeps its draft and its posts", async () => {
  const { user, mock, choose } = await openPrivate();
  await user.keyboard("half a");
  await choose("Rename for me");
  await user.keyboard("home{Enter}");
  await screen.findByRole("heading", { level: 1, name: /home/ });
  expect(document.title).toMatch(/home – kukuri$/);
  await user.keyboard(" thought{Enter}");
  await screen.findByText("half a thought");
  expect(argsOf(mock, "post")).toMatchObject([{ topic: NAME }]);
});

describe.each([NAME, "@ken"])("the name %s", (name) => {
  it.each(["dialog", "palette", "second start"])(
    "joins no public topic unasked: %s",
    async (way) => {
      const { user, mock, choose } = await openPrivate();
      await choose("Leave this topic");
      await dialog().findByText(/The owner key stays/);
      await user.click(dialog().getByRole("button", { name: "Leave the topic" }));
      if (way === "dialog") await joinPublic(user, name);
      else if (way === "palette")
        await user.keyboard(`{Control>}k{/Control}${name}{ArrowUp}{Enter}`);
      else {
        act(() => {
          applyBatch({ events: [], named: name });
        });
        await user.type(await screen.findByDisplayValue(name), "{Enter}");
      }
      const isJoined = () => [...mock.world.topics.values()].some((one) => one.name === name);
      const anyway = await screen.findByRole("button", { name: "Join the public topic" });
      expect(isJoined()).toBe(false);
      await user.click(anyway);
      await waitFor(() => {
        expect(isJoined()).toBe(true);
      });
    },
  );
});

it("tells the owner what the others lose, and lists the key after leaving", async () => {
  const { user, mock, choose } = await openPrivate();
  act(() => {
    enterFirst(mock.world);
  });
  await choose("Leave this topic");
  await dialog().findByText(/The other member cannot appoint or remove an admin/);
  dialog().getByText(/You are the last admin/);
  expect(argsOf(mock, "topic.leave")).toEqual([]);
  await user.click(dialog().getByRole("button", { name: "Leave the topic" }));
  act(() => {
    useView.getState().openSettings("devices");
  });
  await screen.findByText("On this device. You have left the topic.");
  screen.getByRole("button", { name: "Move to a file" });
});
