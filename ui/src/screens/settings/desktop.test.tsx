// What concerns the desktop around the page: closing the window, and the settings of a conversation.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { usePresence } from "../../stores/people/presence";
import { useView, type SettingsGroup } from "../../stores/app/view";
import { argsOf, openApp, openFamily } from "../../testing/app";

async function close(hasTray: boolean) {
  const app = await openApp();
  app.mock.world.settings = { ...app.mock.world.settings, has_tray: hasTray };
  act(() => {
    app.mock.close();
  });
  const dialog = within(await screen.findByRole("dialog", { name: "Keep kukuri running?" }));
  const answers = async () => {
    await waitFor(() => {
      expect(screen.queryByRole("dialog")).toBeNull();
    });
    return argsOf(app.mock, "close_window");
  };
  return { ...app, dialog, answers };
}

async function openGroup(group: SettingsGroup) {
  const app = await openFamily();
  act(() => {
    useView.getState().openSettings(group);
  });
  return { ...app, page: within(await screen.findByRole("region", { name: "Settings" })) };
}

describe("the question before closing", () => {
  it("keeps kukuri running by Enter", async () => {
    const { user, dialog, answers } = await close(true);
    await dialog.findByRole("button", { name: "Keep running" });
    await user.keyboard("{Enter}");
    expect(await answers()).toEqual([{ choice: "keep_running" }]);
  });

  it("offers to minimise where there is no tray", async () => {
    const { user, dialog, answers } = await close(false);
    await user.click(await dialog.findByRole("button", { name: "Minimise" }));
    expect(await answers()).toEqual([{ choice: "minimize" }]);
  });

  it("quits", async () => {
    const { user, dialog, answers } = await close(true);
    await user.click(dialog.getByRole("button", { name: "Quit kukuri" }));
    expect(await answers()).toEqual([{ choice: "quit" }]);
  });

  it("takes Escape for no answer", async () => {
    const { user, answers } = await close(true);
    await user.keyboard("{Escape}");
    expect(await answers()).toEqual([{ choice: null }]);
  });
});

describe("settings", () => {
  it("hide the text of notifications until the user wants it", async () => {
    const { user, mock, page } = await openGroup("notifications");
    const text = page.getByRole("switch", { name: "Show the text in notifications" });
    expect(text).not.toBeChecked();
    await user.click(text);
    expect(argsOf(mock, "change_settings")).toEqual([{ change: { notification_text: true } }]);
  });

  it("show that a private topic notifies of all posts, under its spelling", async () => {
    const { page } = await openGroup("notifications");
    expect(page.getByRole("combobox", { name: /Kitamura Family/ })).toHaveValue("all");
  });

  it("always show Entries", async () => {
    const { user, mock, page } = await openGroup("appearance");
    await user.click(page.getByRole("switch", { name: "Always show the key-value store" }));
    expect(argsOf(mock, "change_settings")).toEqual([{ change: { show_entries: true } }]);
  });

  it("end typing at the node", async () => {
    const { user, mock, page } = await openGroup("privacy");
    act(() => {
      usePresence.getState().refresh();
    });
    const typing = await page.findByRole("switch", { name: "Typing indicators" });
    await user.click(typing);
    await waitFor(() => {
      expect(typing).not.toBeChecked();
    });
    expect(argsOf(mock, "typing.share")).toEqual([{ is_on: false }]);
  });
});
