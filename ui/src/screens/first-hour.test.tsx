// What a new family meets first: the pencil, and the reminder of a backup.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it, vi } from "vitest";
import { FAMILY, familyOf, KEN_TALK } from "../ipc/mock/family";
import { topicId } from "../ipc/mock/ids";
import { useView } from "../stores/app/view";
import { useBackups } from "../stores/devices/backups";
import { usePresence } from "../stores/people/presence";
import { answerWith, argsOf, openFamily } from "../testing/app";

const dialog = () => within(screen.getByRole("dialog"));

describe("the pencil", () => {
  it("finds a topic, and makes none of a name that it does not find", async () => {
    const { user, mock } = await openFamily();
    await user.keyboard("{Control>}n{/Control}Nobody{Enter}");
    await dialog().findByText(/^No person or topic is called/);
    await user.clear(dialog().getByRole("searchbox"));
    await user.keyboard("book{Enter}");
    await waitFor(() => expect(useView.getState().topic).toBe(topicId("book circle")));
    expect(argsOf(mock, "topic.create")).toEqual([]);
  });

  it("sends a request only with the first message", async () => {
    const { user, mock } = await openFamily();
    const talk = vi.fn().mockReturnValue(mock.world.topics.get(KEN_TALK));
    answerWith(mock, { talk });
    await user.keyboard("{Control>}n{/Control}Grandpa{Enter}");
    await screen.findByText(/gets a message request with what you write/);
    await user.keyboard("{Enter}");
    expect(talk).not.toHaveBeenCalled();
    await user.keyboard("Are you well?{Enter}");
    await waitFor(() => expect(argsOf(mock, "post")).toMatchObject([{ text: "Are you well?" }]));
    expect(talk.mock.calls).toMatchObject([[{ person: familyOf(mock.world).grandpa.pubkey }]]);
  });
});

it("reminds of keys without a backup, and leads to its form", async () => {
  const { user, mock } = await openFamily();
  expect(screen.queryByText(/have no backup/)).toBeNull();
  answerWith(mock, { "backup.unsaved": () => [FAMILY] });
  await act(useBackups.getState().loadUnsaved);
  await user.click(await screen.findByRole("button", { name: "Set up backups" }));
  await screen.findByRole("textbox", { name: "Folder" });
});

it("keeps the backup reminder while the node is away, and puts it off for a week", async () => {
  const { user, mock } = await openFamily();
  answerWith(mock, { "backup.unsaved": () => [FAMILY] });
  const isShownAt = async (now: number) => {
    const clock = vi.spyOn(Date, "now").mockReturnValue(now);
    await act(useBackups.getState().loadUnsaved);
    clock.mockRestore();
    return screen.queryByText(/have no backup/) !== null;
  };
  await act(useBackups.getState().loadUnsaved);
  await screen.findByText(/have no backup/);
  answerWith(mock, {
    "backup.unsaved": () => {
      throw new Error("away");
    },
  });
  expect(await isShownAt(Date.now())).toBe(true);
  await user.click(screen.getByRole("button", { name: "Remind me in a week" }));
  expect(screen.queryByText(/have no backup/)).toBeNull();
  const inDays = (days: number) => Date.now() + days * 86_400_000;
  expect(await isShownAt(inDays(6.9))).toBe(false);
  expect(await isShownAt(inDays(7))).toBe(true);
  expect(await isShownAt(inDays(-365))).toBe(true);
});

it("calls somebody away whose kukuri only runs", async () => {
  const { mock } = await openFamily();
  const { grandpa } = familyOf(mock.world);
  const row = await within(screen.getByRole("complementary")).findByRole("button", {
    name: /Grandpa.*online/,
  });
  act(() => usePresence.setState({ online: new Set(), connected: new Set([grandpa.pubkey]) }));
  expect(row).toHaveTextContent(/away/);
});
