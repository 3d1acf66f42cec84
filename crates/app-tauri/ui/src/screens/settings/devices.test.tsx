// Devices, backups and notifications, in the settings and at the first start.
import { act, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { OTHER_DEVICE, PAIRING_TEXT } from "../../ipc/mock/devices";
import type { CommandName } from "../../ipc/transport";
import { useSettings } from "../../stores/settings";
import { useView, type SettingsGroup } from "../../stores/view";
import { openApp } from "../../testing/app";
import { mockError } from "../../ipc/mock/errors";

// 40 days after the invented backup.
beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2026-05-14T20:42:00+09:00") });
});
afterEach(() => {
  vi.useRealTimers();
});

async function openGroup(group: SettingsGroup) {
  const app = await openApp({ hasPrivate: true });
  act(() => {
    useView.getState().openSettings(group);
  });
  return { ...app, page: within(screen.getByRole("region", { name: "Settings" })) };
}
type Mock = Awaited<ReturnType<typeof openApp>>["mock"];
const called = (mock: Mock, name: CommandName) =>
  mock.calls.filter((call) => call.name === name).map((call) => call.args);

describe("one's own devices", () => {
  it("are removed only after what it does was read, with the focus on what changes nothing", async () => {
    const { user, mock, page } = await openGroup("devices");
    await page.findByText("this device");
    expect(page.getAllByRole("button", { name: /^Remove/ })).toHaveLength(1);
    await user.click(page.getByRole("button", { name: "Remove Device bbbbbbbb" }));
    page.getByText(/keeps what it has read/);
    expect(page.getByRole("button", { name: "Keep it" })).toHaveFocus();
    await user.keyboard("{Enter}");
    expect(called(mock, "device.remove")).toEqual([]);
    await user.click(page.getByRole("button", { name: "Remove Device bbbbbbbb" }));
    await user.click(page.getByRole("button", { name: "Remove Device bbbbbbbb" }));
    await waitFor(() => {
      expect(page.queryByText("Device bbbbbbbb")).toBeNull();
    });
    expect(called(mock, "device.remove")).toEqual([{ peer_id: "b".repeat(64) }]);
    await screen.findByText("It is out of 2 private topics.");
  });
});

describe("another device", () => {
  const PEER = "c".repeat(64);
  const add = async () => {
    const opened = await openGroup("devices");
    await opened.user.click(await opened.page.findByRole("button", { name: "Add a device" }));
    const text = await opened.page.findByRole("textbox", { name: "Text for your other device" });
    return { ...opened, text };
  };

  it("is waited for with a text and a code, and then the same person", async () => {
    const { mock, page, text } = await add();
    expect(text).toHaveValue(PAIRING_TEXT);
    page.getByRole("img", { name: "The text as a QR code" });
    page.getByText(/The first device that uses it becomes you/);
    page.getByText("Waits for the other device, 10 more minutes");
    expect(page.getByRole("button", { name: "Copy" })).toHaveFocus();
    mock.world.devices.push({ ...OTHER_DEVICE, peer_id: PEER, topics: [], lacks: 2 });
    act(() => mock.world.pairing?.comes(PEER));
    await screen.findByText("Your other device is you now, too.");
    await page.findByText(/Its topics arrive/);
    expect(page.queryByDisplayValue(PAIRING_TEXT)).toBeNull();
    mock.world.devices.splice(-1, 1, { ...OTHER_DEVICE, peer_id: PEER, lacks: 0 });
    await waitFor(() => {
      expect(page.queryByText(/Its topics arrive/)).toBeNull();
    });
  });

  it("cannot come any more once the text was taken back or the page left", async () => {
    const { user, mock, page } = await add();
    await user.keyboard("{Escape}");
    const again = await page.findByRole("button", { name: "Add a device" });
    expect(page.queryByRole("alert")).toBeNull();
    expect(mock.world.pairing).toBeNull();
    await waitFor(() => {
      expect(again).toHaveFocus();
    });
    await user.click(again);
    await page.findByDisplayValue(PAIRING_TEXT);
    act(() => {
      useView.getState().openSettings("about");
    });
    await waitFor(() => {
      expect(mock.world.pairing).toBeNull();
    });
  });

  it("that did not come is told, with a way to try again", async () => {
    const { mock, page } = await add();
    act(() => {
      mock.world.pairing?.fails(mockError("network", "no device came"));
    });
    expect(await page.findByRole("alert")).toHaveTextContent("No device was added");
    page.getByRole("button", { name: "Add a device" });
  });

  it("makes this one the same person at the first start", async () => {
    const { user, mock } = await openApp({ stage: "first_start" });
    await user.click(screen.getByRole("radio", { name: /on another device/ }));
    expect(screen.queryByRole("button", { name: "Open kukuri" })).toBeNull();
    const field = screen.getByLabelText("Text from your other device");
    await waitFor(() => {
      expect(field).toHaveFocus();
    });
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("This is no ticket");
    await user.type(field, "kukuridevice1used{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent(/does not answer/);
    expect(field).toHaveFocus();
    mock.failNext("accept_pairing", "ticket");
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("It failed: ticket");
    await user.clear(field);
    await user.type(field, `${PAIRING_TEXT}{Enter}`);
    await screen.findByRole("navigation", { name: "Topics" });
    expect(called(mock, "accept_pairing").at(-1)).toEqual({ ticket: PAIRING_TEXT });
  });
});

describe("a backup", () => {
  it("shows its age, and a new one asks for a passphrase twice", async () => {
    const { user, mock, page } = await openGroup("devices");
    await page.findByText("40 days old");
    page.getByText(/Made on 4 Apr.*kukuri\.backup/);
    await user.click(page.getByRole("button", { name: "Make a backup" }));
    const file = page.getByRole("textbox", { name: "New file" });
    expect(file).toHaveValue("~/Documents/kukuri.backup");
    await user.type(page.getByLabelText("Passphrase"), "correct horse battery");
    await user.type(page.getByLabelText("The same again"), "correct horse{Enter}");
    await page.findByText("The two are not the same.");
    expect(called(mock, "backup.start")).toEqual([]);
    await user.type(page.getByLabelText("The same again"), " battery{Enter}");
    await page.findByText("made today");
    expect(called(mock, "backup.start")).toEqual([
      { file: "~/Documents/kukuri.backup", passphrase: "correct horse battery" },
    ]);
  });

  it("goes into a file that was chosen in the dialog, and the passphrase is typed next", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: "Make a backup" }));
    const file = page.getByRole("textbox", { name: "New file" });
    await user.click(page.getByRole("button", { name: "Choose a file" }));
    expect(called(mock, "choose_file")).toEqual([
      { title: "New file", purpose: "make", suggested: "~/Documents/kukuri.backup" },
    ]);
    expect(file).toHaveValue("~/Documents/kukuri.backup");
    mock.world.chosenFile = "/media/usb/mine.backup";
    await user.click(page.getByRole("button", { name: "Choose a file" }));
    expect(file).toHaveValue("/media/usb/mine.backup");
    expect(page.getByLabelText("Passphrase")).toHaveFocus();
    mock.failNext("choose_file", "unexpected");
    await user.click(page.getByRole("button", { name: "Choose a file" }));
    await screen.findByText("No file could be chosen");
    expect(file).toHaveValue("/media/usb/mine.backup");
  });

  it("says why none was made, and keeps what was typed", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: "Make a backup" }));
    await user.type(page.getByLabelText("Passphrase"), "correct horse battery");
    await user.type(page.getByLabelText("The same again"), "correct horse battery");
    mock.failNext("backup.start", "disk_full");
    await user.keyboard("{Enter}");
    expect(await page.findByRole("alert")).toHaveTextContent("No backup was made");
    expect(page.getByLabelText("Passphrase")).toHaveValue("correct horse battery");
  });

  it("brings a profile back at the first start, without the lost devices", async () => {
    const { user, mock } = await openApp({ stage: "first_start", hasPrivate: true });
    await user.click(screen.getByRole("radio", { name: /Restore a backup/ }));
    expect(screen.queryByRole("button", { name: "Open kukuri" })).toBeNull();
    const file = screen.getByRole("textbox", { name: "Backup file" });
    await waitFor(() => {
      expect(file).toHaveFocus();
    });
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("There is no such file");
    mock.failNext("open_backup", "corrupt");
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("This is no backup of kukuri");
    expect(file).toHaveFocus();
    await user.type(file, "/media/usb/kukuri.backup");
    const passphrase = screen.getByLabelText("Its passphrase");
    await user.type(passphrase, "wrong{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("The passphrase is wrong");
    await user.clear(passphrase);
    await user.type(passphrase, "correct horse{Enter}");
    await screen.findByText("7 topics, 2 of them private, 18,204 posts. Made 40 days ago.");
    await user.click(screen.getByRole("button", { name: "Choose another" }));
    await waitFor(() => {
      expect(screen.getByRole("textbox", { name: "Backup file" })).toHaveFocus();
    });
    await user.type(screen.getByLabelText("Its passphrase"), "correct horse{Enter}");
    await screen.findByText(/Nothing was changed on this device yet/);
    expect(screen.getByText(/Stolen, not lost\?/)).toBeVisible();
    expect(called(mock, "restore_backup")).toEqual([]);
    await user.click(screen.getByRole("checkbox", { name: /Device bbbbbbbb/ }));
    await user.click(screen.getByRole("button", { name: /Restore .Aya Kitamura/ }));
    await screen.findByRole("navigation", { name: "Topics" });
    expect(called(mock, "restore_backup")).toEqual([{ lost: ["b".repeat(64)] }]);
  });
});

describe("notifications", () => {
  it("are chosen for each topic: all posts, those for me, or none", async () => {
    const { user, mock, page } = await openGroup("notifications");
    const choose = async (topic: string, kind: string) => {
      const field = page.getByRole("combobox", { name: new RegExp(topic) });
      await user.selectOptions(field, kind);
    };
    await choose("announcements", "All posts");
    await choose("rust-jp", "Nothing");
    await waitFor(() => {
      expect(called(mock, "topic.set_preferences")).toEqual([
        { topic: "announcements", is_muted: null, notify: "all" },
        { topic: "rust-jp", is_muted: null, notify: "none" },
      ]);
    });
    expect(page.getByRole("combobox", { name: /rust-jp/ })).toHaveValue("none");
  });
});

describe("without the window", () => {
  it("kukuri runs on and starts by itself, if the user wants that", async () => {
    const { user, mock, page } = await openGroup("notifications");
    await user.click(page.getByRole("switch", { name: /Keep running/ }));
    await user.click(page.getByRole("switch", { name: /Start when you log in/ }));
    expect(called(mock, "change_settings")).toEqual([
      { change: { keep_running: true } },
      { change: { start_at_login: true } },
    ]);
    await page.findByText(/begins in the tray/);
    mock.world.settings = { ...mock.world.settings, has_tray: false };
    await act(() => useSettings.getState().load());
    page.getByText(/This desktop has no tray/);
  });
});
