// Invites and other secrets, wherever they are pasted, typed or dropped.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { Mock } from "../../ipc/mock";
import { PAIRING_TEXT } from "../../ipc/mock/devices";
import { TICKET } from "../../ipc/mock/private";
import { DROPPED } from "../../stores/private/secrets";
import { byPencil, argsOf, composer, openApp, openMeshLab } from "../../testing/app";

const MAIL = `Mika wrote:\n> ${TICKET}.\nSee you`;
const OWNER_KEY = `kukuriowner1${"a2".repeat(40)}`;

const invite = async () => within(await screen.findByRole("dialog", { name: /invite/i }));

function drop(mock: Mock, text: string) {
  mock.world.dropped = text;
  act(() => {
    window.dispatchEvent(new Event(DROPPED));
  });
}

describe("an invite within a text", () => {
  it.each(["Public topic", "New private topic"])("is no name under “%s”", async (kind) => {
    const { user, mock } = await openMeshLab();
    await byPencil(user, kind);
    await user.click(within(screen.getByRole("dialog")).getByRole("textbox"));
    await user.paste(MAIL);
    await user.click(await screen.findByRole("button", { name: "Check the invite" }));
    (await invite()).getByText("boat-share");
    expect(argsOf(mock, "ticket.preview")).toEqual([{ ticket: MAIL }]);
    expect([...argsOf(mock, "topic.join"), ...argsOf(mock, "topic.create")]).toEqual([]);
  });

  it.each(["k", "n"])("opens from the field of Ctrl %s", async (key) => {
    const { user } = await openMeshLab();
    await user.keyboard(`{Control>}${key}{/Control}`);
    await user.paste(MAIL);
    (await invite()).getByText("boat-share");
  });

  it("opens from a dropped file", async () => {
    const { mock } = await openMeshLab();
    drop(mock, MAIL);
    (await invite()).getByText("boat-share");
  });

  it.each(["topics", "name", "drop"])(
    "waits at the first start, and opens then: %s",
    async (way) => {
      const { user, mock } = await openApp({ stage: "first_start" });
      await user.keyboard("Aya");
      if (way === "topics") {
        await user.click(screen.getByRole("radio", { name: /Look around/ }));
        await user.click(screen.getByRole("textbox", { name: "Add a topic" }));
      }
      if (way === "drop") drop(mock, MAIL);
      else await user.paste(MAIL);
      await screen.findByText(/This is an invite to a private topic/);
      await user.click(screen.getByRole("button", { name: "Open kukuri" }));
      (await invite()).getByText("boat-share");
      expect(argsOf(mock, "finish_first_start")).toEqual([
        { name: "Aya", topics: way === "topics" ? ["global", "announcements"] : [] },
      ]);
    },
  );

  it("is posted only after a question, however it came into the composer", async () => {
    const { user, mock } = await openMeshLab();
    const text = `use ${TICKET.slice(0, 40)}`;
    await user.keyboard(`${text}{Enter}`);
    const anyway = await screen.findByRole("button", { name: "Send anyway" });
    expect(argsOf(mock, "post")).toEqual([]);
    expect(composer()).toHaveValue(text);
    await user.click(anyway);
    await waitFor(() => {
      expect(argsOf(mock, "post")).toMatchObject([{ text }]);
    });
  });

  it("is held back in an edit", async () => {
    const { user, mock } = await openMeshLab();
    await user.keyboard("{ArrowUp}");
    await user.paste(MAIL);
    await user.keyboard("{Enter}");
    await screen.findByRole("button", { name: "Send anyway" });
    expect(argsOf(mock, "edit")).toEqual([]);
  });
});

describe.each([
  [PAIRING_TEXT, /first start of the new device/],
  [OWNER_KEY, /“Use the file”/],
])("another kind of secret, %#,", (secret, place) => {
  it.each(["composer", "n", "k", "drop"])("is named with its place: %s", async (way) => {
    const { user, mock } = await openMeshLab();
    if (way.length === 1) await user.keyboard(`{Control>}${way}{/Control}`);
    if (way === "drop") drop(mock, secret);
    else await user.paste(`here: ${secret}`);
    await screen.findByText(place);
    expect(screen.queryByDisplayValue(/kukuri/)).toBeNull();
    expect(localStorage.getItem("kukuri.drafts") ?? "").not.toContain(secret);
  });
});

it("says in the join dialog that a dropped file holds no invite", async () => {
  const { mock, user } = await openMeshLab();
  await user.keyboard("{Control>}n{/Control}");
  drop(mock, "a shopping list");
  await screen.findByText("This file is not an invite.");
});
