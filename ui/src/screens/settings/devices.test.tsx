// Devices, backups and notifications, in the settings and at the first start.
import { act, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { isolated, titleOf } from "../../domain/names";
import * as ipc from "../../ipc";
import { losePhone, OTHER_DEVICE, PAIRING_TEXT } from "../../ipc/mock/devices";
import { HENRIK, LEA } from "../../ipc/mock/people";
import type { CommandName } from "../../ipc/transport";
import { useDevices } from "../../stores/devices/devices";
import { useSettings } from "../../stores/app/settings";
import { useView, type SettingsGroup } from "../../stores/app/view";
import { holdBack, openApp, topics } from "../../testing/app";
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

const dialog = () => within(screen.getByRole("dialog"));
const PHONE = isolated("phone");

describe("one's own devices", () => {
  it("are removed only after what it does was read, with the focus on what changes nothing", async () => {
    const { user, mock, page } = await openGroup("devices");
    await page.findByText("this device");
    expect(page.getAllByRole("button", { name: /^Remove/ })).toHaveLength(1);
    await user.click(page.getByRole("button", { name: `Remove ${PHONE}` }));
    dialog().getByText(/keeps what it has read/);
    dialog().getByText(/until you pair them again/);
    expect(dialog().getByRole("button", { name: "Keep it" })).toHaveFocus();
    await user.keyboard("{Enter}");
    expect(called(mock, "device.remove")).toEqual([]);
    await user.click(page.getByRole("button", { name: `Remove ${PHONE}` }));
    await user.click(dialog().getByRole("button", { name: `Remove ${PHONE}` }));
    await waitFor(() => {
      expect(page.getByRole("heading", { name: /^Checklist/ })).toHaveFocus();
    });
    expect(page.queryByText(PHONE)).toBeNull();
    expect(called(mock, "device.remove")).toEqual([
      { peer_id: OTHER_DEVICE.peer_id, loss: { is_wiped: false, had_owner_keys: true } },
    ]);
    page.getByText(/pair each of them again/);
    page.getByText(/had the owner key, which cannot be revoked/);
  });

  it("name the owner keys that would be lost with them", async () => {
    const { user, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: `Remove ${PHONE}` }));
    expect(dialog().queryByText(/^The owner keys of/)).toBeNull();
    act(() => {
      useDevices.setState(({ view }) => ({
        view: view && {
          ...view,
          devices: view.devices.map((one) => ({ ...one, only_owner_keys: ["北村家"] })),
        },
      }));
    });
    dialog().getByText(/^The owner keys of .北村家. may exist only on that device.*Move to a file/);
  });

  it("that were wiped leave nothing to do, and are not asked about owner keys", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: `Remove ${PHONE}` }));
    dialog().getByRole("group", { name: /Were owner keys/ });
    await user.click(dialog().getByRole("radio", { name: /erased or destroyed/ }));
    expect(dialog().queryByRole("group", { name: /Were owner keys/ })).toBeNull();
    await user.click(dialog().getByRole("button", { name: `Remove ${PHONE}` }));
    await page.findByRole("heading", { name: "Checklist done" });
    expect(called(mock, "device.remove")).toMatchObject([{ loss: { is_wiped: true } }]);
    expect(topics().queryByText(/checklist/)).toBeNull();
    expect(page.queryByText(/write as you/)).toBeNull();
  });

  it("get another name, which stays text, or are told why not", async () => {
    const { user, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: `Rename ${PHONE}` }));
    await user.keyboard("{Backspace}{Enter}");
    expect(await dialog().findByRole("alert")).toHaveTextContent("The name is empty");
    await user.paste("<b>old</b>\u202e phone");
    await user.keyboard("{Enter}");
    await page.findByText(isolated("<b>old</b> phone"));
  });

  it("say that this one is limited, until it is paired again as a full one", async () => {
    const { user, mock, page } = await openGroup("devices");
    mock.world.devices = mock.world.devices.map((one) => ({ ...one, kind: "limited" }));
    await act(useDevices.getState().load);
    page.getByText(/^This device is limited/);
    expect(page.queryByRole("button", { name: "Add a device" })).toBeNull();
    await user.click(page.getByRole("button", { name: "Pair this device again" }));
    await user.keyboard("kukuridevice1used{Enter}");
    expect(await dialog().findByRole("alert")).toHaveTextContent(/does not answer/);
    await user.clear(dialog().getByLabelText("Pairing code from your other device"));
    await user.paste(PAIRING_TEXT);
    await user.keyboard("{Enter}");
    await screen.findByText("This device is paired again.");
    page.getByRole("button", { name: "Add a device" });
    // The window listens to the new node.
    act(() => {
      mock.world.topics.delete("rust-jp");
      mock.tell({ topic: "rust-jp", type: "topic_left" });
    });
    await waitFor(() => {
      expect(topics().queryByText("rust-jp")).toBeNull();
    });
  });

  it("say that this one was removed, and offer only to erase it", async () => {
    const { mock, page } = await openGroup("devices");
    mock.world.isRemoved = true;
    await act(useDevices.getState().load);
    topics().getByRole("button", { name: "This device was removed" });
    page.getByText(/^This device was removed\. New messages/);
    expect(page.queryByRole("button", { name: /^(Add a device|Remove|Pair)/ })).toBeNull();
    page.getByRole("button", { name: "Erase this profile" });
  });
});

describe("the checklist", () => {
  const NOBODY = { heard: [], unheard: [], is_quiet: false };

  async function afterLoss() {
    const app = await openApp({ hasPrivate: true });
    losePhone(app.mock.world);
    await act(useDevices.getState().load);
    await app.user.click(topics().getByRole("button", { name: /3 steps left on the checklist/ }));
    const list = () => within(screen.getByRole("region", { name: /^Checklist/ }));
    const line = (name: string) =>
      within(list().getByText(isolated(name)).closest("li") as HTMLElement);
    return { ...app, list, line };
  }

  it("has a line for each unpaired device and each topic, and leads to each step", async () => {
    const { user, mock, list, line } = await afterLoss();
    expect(list().getAllByRole("listitem")[0]).toHaveTextContent(/shelf.*is not paired/);
    line("kobo homelab").getByText(/Ask the owner to remove you/);
    line("編集部").getByText("The removed device is shut out.");
    list().getByText(/only the removed device knew/);
    await user.click(line("shelf").getByRole("button", { name: "Pair it again" }));
    expect(screen.getByRole("radio", { name: /^Full/ })).toHaveFocus();
    await user.click(line("北村家").getByRole("button", { name: "Return as the owner" }));
    await user.click(dialog().getByRole("button", { name: "Return as the owner" }));
    await line("北村家").findByText(/No member has answered yet/);
    expect(called(mock, "topic.return")).toEqual([{ topic: "北村家" }]);

    mock.world.checklist.unpaired = [];
    for (const one of mock.world.checklist.lines) one.cure = { what: "shut_out" };
    await screen.findByRole("heading", { name: "Checklist done" });
    expect(topics().queryByText(/checklist/)).toBeNull();
  });

  it("names who has not heard, and the topics that only another device knows", async () => {
    const { mock, list, line } = await afterLoss();
    const { checklist } = mock.world;
    checklist.lines = checklist.lines.map((one) => ({ ...one, heard: [LEA], unheard: [HENRIK] }));
    const cure = { what: "ask_admin" } as const;
    const lines = [{ topic: "school", topic_id: "7".repeat(64), cure, ...NOBODY }];
    checklist.elsewhere = [{ peer_id: "5".repeat(64), lines }];
    await list().findByText(/Only .*shelf.* knows this topic/);
    line("編集部").getByText(/has received the change. Not every device of .*Henrik Sørensen/);
    screen.getByRole("heading", { name: "Checklist 4 steps left" });
  });

  it("begins a talk anew only when the other lines are done, and names open requests", async () => {
    const { user, mock, list, line } = await afterLoss();
    const talk = await ipc.talk(LEA.pubkey);
    const cure = { what: "talk_anew", with: LEA.pubkey } as const;
    const ofTalk = { topic: talk.name, topic_id: talk.id, cure, ...NOBODY };
    mock.world.checklist.lines.push(ofTalk);
    mock.world.checklist.open_requests = [HENRIK.pubkey];
    await list().findByText("Henrik Sørensen");
    // The talk's title comes with the list of topics, which is read apart from the checklist.
    await list().findByText(isolated(titleOf(talk)));
    expect(line(titleOf(talk)).queryByRole("button")).toBeNull();
    mock.world.checklist = { ...mock.world.checklist, unpaired: [], lines: [ofTalk] };
    mock.calls.length = 0;
    await user.click(await list().findByRole("button", { name: "Leave and start again" }));
    await waitFor(() => {
      expect(mock.calls.map(({ name }) => name)).toContain("talk");
    });
    expect(mock.calls.filter(({ name }) => name === "topic.leave" || name === "talk")).toEqual([
      { name: "topic.leave", args: { topic: talk.name } },
      { name: "talk", args: { person: LEA.pubkey, through_public: false } },
    ]);
  });
});

describe("erasing the profile", () => {
  it("names the owner keys, needs a tick, and starts no new profile", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: "Erase this profile" }));
    await dialog().findByText(new RegExp(`The owner key of ${isolated("北村家")} will be deleted`));
    dialog().getByText("Your last backup was made 40 days ago.");
    const erase = dialog().getByRole("button", { name: "Erase the profile" });
    expect(erase).toBeDisabled();
    await user.click(dialog().getByRole("checkbox"));
    mock.failNext("erase_profile", "vault_locked");
    await user.click(erase);
    expect(await dialog().findByRole("alert")).toHaveTextContent("Could not erase the profile");

    localStorage.setItem("kukuri.drafts", "{}");
    const starts = called(mock, "init_p2p").length;
    const release = holdBack(mock, "erase_profile");
    await user.click(erase);
    act(mock.end);
    release();
    await screen.findByRole("heading", { name: "The profile is erased" });
    screen.getByText(/Still on this device: .*config\.toml/);
    expect(called(mock, "init_p2p")).toHaveLength(starts);
    expect(localStorage.getItem("kukuri.drafts")).toBeNull();
  });

  it("is not possible while the owner keys are unknown", async () => {
    const { user, mock, page } = await openGroup("devices");
    await page.findByText("Owner keys");
    mock.failNext("owner_keys", "busy");
    await user.click(page.getByRole("button", { name: "Erase this profile" }));
    await dialog().findByRole("alert");
    await user.click(dialog().getByRole("checkbox"));
    expect(dialog().getByRole("button", { name: "Erase the profile" })).toBeDisabled();
  });
});

describe("another device", () => {
  const PEER = "c".repeat(64);
  const add = async () => {
    const opened = await openGroup("devices");
    await opened.user.click(await opened.page.findByRole("button", { name: "Add a device" }));
    const text = await opened.page.findByRole("textbox", { name: "Pairing code" });
    return { ...opened, text };
  };

  it("is waited for with a text and a code, and then the same person", async () => {
    const { mock, page, text } = await add();
    expect(text).toHaveValue(PAIRING_TEXT);
    expect(called(mock, "pairing.show")).toEqual([{ kind: "full" }]);
    expect(page.queryByText(/^Make a new backup/)).toBeNull();
    page.getByRole("img", { name: "QR code" });
    page.getByText("Waiting for the other device, 10 more minutes");
    expect(page.getByRole("button", { name: "Copy" })).toHaveFocus();
    mock.world.devices.push({ ...OTHER_DEVICE, peer_id: PEER, topics: [], lacks: 2 });
    act(() => mock.world.pairing?.comes(PEER));
    await screen.findByText("Your other device has been added.");
    await page.findByText(/Syncing topics/);
    await page.findByText("Make a new backup. The last one is older than your newest device.");
    expect(page.queryByDisplayValue(PAIRING_TEXT)).toBeNull();
    mock.world.devices.splice(-1, 1, { ...OTHER_DEVICE, peer_id: PEER, lacks: 0 });
    await waitFor(() => {
      expect(page.queryByText(/Syncing topics/)).toBeNull();
    });
  });

  it.each([
    ["Allow this device", 1, 0],
    ["Refuse", 0, 1],
  ])("shows its three words, and passes on “%s”", async (name, allowed, cancelled) => {
    const { user, mock, page } = await add();
    act(() => mock.world.pairing?.asks("heron maple river"));
    expect(await page.findByRole("alert")).toHaveTextContent("heron maple river");
    expect(page.queryByDisplayValue(PAIRING_TEXT)).toBeNull();
    expect(page.getByRole("button", { name: "Refuse" })).toHaveFocus();
    await user.click(page.getByRole("button", { name }));
    expect(called(mock, "operation.allow")).toHaveLength(allowed);
    expect(called(mock, "operation.cancel")).toHaveLength(cancelled);
  });

  it("is a limited one if that was chosen", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("radio", { name: /^Limited/ }));
    await user.keyboard("{Tab}{Enter}");
    await page.findByRole("heading", { name: "Add a limited device" });
    expect(called(mock, "pairing.show")).toEqual([{ kind: "limited" }]);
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
    expect(await page.findByRole("alert")).toHaveTextContent("Could not add the device");
    page.getByRole("button", { name: "Add a device" });
  });

  it("makes this one the same person at the first start", async () => {
    const { user, mock } = await openApp({ stage: "first_start" });
    await user.click(screen.getByRole("radio", { name: /on another device/ }));
    expect(screen.queryByRole("button", { name: "Open kukuri" })).toBeNull();
    const field = screen.getByLabelText("Pairing code from your other device");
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
  it("is offered only once the list of devices above it has its height", async () => {
    const { mock } = await openApp({ hasPrivate: true });
    const release = holdBack(mock, "device.list");
    act(() => {
      useDevices.setState({ view: null });
      useView.getState().openSettings("devices");
    });
    screen.getByRole("heading", { name: "Your devices" });
    expect(screen.queryByRole("button", { name: "Make a backup" })).toBeNull();
    release();
    await screen.findByRole("button", { name: "Make a backup" });
  });

  it.each([
    ["backups", "Your devices"],
    ["backup.auto", "Your devices"],
    ["owner_keys", "Try a backup"],
  ] as const)("keeps the buttons below it away until %s has answered", async (held, above) => {
    const { mock } = await openApp({ hasPrivate: true });
    const release = holdBack(mock, held);
    await act(async () => {
      useView.getState().openSettings("devices");
      await useDevices.getState().load();
    });
    await screen.findByRole("heading", { name: above });
    expect(screen.queryByRole("button", { name: "Erase this profile" })).toBeNull();
    await screen.findByText("Loading…");
    release();
    await screen.findByRole("button", { name: "Erase this profile" });
    expect(screen.queryByText("Loading…")).toBeNull();
  });

  it("is offered although the devices cannot be listed", async () => {
    const { page } = await openGroup("devices");
    await page.findByText("40 days old");
    act(() => {
      useDevices.setState({ view: null, error: mockError("storage", "the disk failed") });
    });
    page.getByRole("button", { name: "Make a backup" });
  });

  it("shows its age, and a new one asks for a passphrase twice", async () => {
    const { user, mock, page } = await openGroup("devices");
    await page.findByText("40 days old");
    page.getByText(/Made on 4 Apr.*kukuri\.backup/);
    await page.findByText(/It does not include .北村家. and at least 2,310.messages/);
    await user.click(page.getByRole("button", { name: "Make a backup" }));
    const file = page.getByRole("textbox", { name: "New file" });
    expect(file).toHaveValue("~/Documents/kukuri.backup");
    await user.type(page.getByLabelText("Passphrase"), "correct horse battery");
    await user.type(page.getByLabelText("Repeat the passphrase"), "correct horse{Enter}");
    await page.findByText("The passphrases do not match.");
    expect(called(mock, "backup.start")).toEqual([]);
    await user.click(page.getByRole("checkbox", { name: /^Add everybody/ }));
    await user.type(page.getByLabelText("Repeat the passphrase"), " battery{Enter}");
    await page.findByText("made today");
    expect(called(mock, "backup.start")).toEqual([
      { file: "~/Documents/kukuri.backup", passphrase: "correct horse battery", all_files: true },
    ]);
  });

  it("makes itself once a folder and a passphrase are chosen, until it is switched off", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: "Switch on" }));
    await user.type(page.getByRole("textbox", { name: "Folder" }), "/media/usb ");
    await user.type(page.getByLabelText("Passphrase"), "correct horse battery");
    await user.type(page.getByLabelText("Repeat the passphrase"), "correct horse{Enter}");
    await page.findByText("The passphrases do not match.");
    await user.type(page.getByLabelText("Repeat the passphrase"), " battery{Enter}");
    await page.findByText("A backup is being made.");
    expect(called(mock, "backup.auto_on")).toEqual([
      { folder: "/media/usb", passphrase: "correct horse battery" },
    ]);
    await user.click(page.getByRole("button", { name: "Switch off" }));
    await page.findByText("They are off.");
  });

  it("is checked with its passphrase", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: "Check a backup" }));
    await user.type(page.getByRole("textbox", { name: "Backup file or folder" }), "/media/usb");
    mock.failNext("backup.check", "wrong_passphrase");
    await user.type(page.getByLabelText("Its passphrase"), "correct{Enter}");
    expect(await page.findByRole("alert")).toHaveTextContent("The check has failed");
    await user.keyboard(" horse{Enter}");
    await page.findByText(/media.usb. can be restored/);
    expect(called(mock, "backup.check").at(-1)).toEqual({
      file: "/media/usb",
      passphrase: "correct horse",
    });
  });

  it("names the keys that it lacks", async () => {
    const { mock } = await openApp({ hasPrivate: true });
    mock.world.backup?.missing_keys.push(
      { topic: "編集部", key: "member" },
      { topic: "北村家", key: "owner" },
    );
    act(() => {
      useView.getState().openSettings("devices");
    });
    await screen.findByText(/^It has no member key of .編集部.\. After a restore/);
    screen.getByText(/^It has no owner key of .北村家.\. Keep the file/);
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
    await screen.findByText("Could not choose a file");
    expect(file).toHaveValue("/media/usb/mine.backup");
  });

  it("says why none was made, and keeps what was typed", async () => {
    const { user, mock, page } = await openGroup("devices");
    await user.click(await page.findByRole("button", { name: "Make a backup" }));
    await user.type(page.getByLabelText("Passphrase"), "correct horse battery");
    await user.type(page.getByLabelText("Repeat the passphrase"), "correct horse battery");
    mock.failNext("backup.start", "disk_full");
    await user.keyboard("{Enter}");
    expect(await page.findByRole("alert")).toHaveTextContent("Could not make the backup");
    expect(page.getByLabelText("Passphrase")).toHaveValue("correct horse battery");
  });

  it("brings a profile back at the first start, without the lost devices", async () => {
    const { user, mock } = await openApp({ stage: "first_start", hasPrivate: true });
    await user.click(screen.getByRole("radio", { name: /Restore a backup/ }));
    expect(screen.queryByRole("button", { name: "Open kukuri" })).toBeNull();
    const file = screen.getByRole("textbox", { name: "Backup file or folder" });
    await waitFor(() => {
      expect(file).toHaveFocus();
    });
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("There is no backup there");
    mock.failNext("open_backup", "corrupt");
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("This is not a kukuri backup");
    expect(file).toHaveFocus();
    await user.type(file, "/media/usb/kukuri.backup");
    const passphrase = screen.getByLabelText("Its passphrase");
    await user.type(passphrase, "wrong{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("The passphrase is wrong");
    await user.clear(passphrase);
    await user.type(passphrase, "correct horse{Enter}");
    await screen.findByText("7 topics, 2 of them private, 18,204 messages. Made 40 days ago.");
    await user.click(screen.getByRole("button", { name: "Choose another" }));
    await waitFor(() => {
      expect(screen.getByRole("textbox", { name: "Backup file or folder" })).toHaveFocus();
    });
    await user.type(screen.getByLabelText("Its passphrase"), "correct horse{Enter}");
    await screen.findByText(/Nothing was changed on this device yet/);
    expect(screen.queryByText("Could somebody get into the device?")).toBeNull();
    await user.click(screen.getByRole("button", { name: /Restore .Aya Kitamura/ }));
    expect(screen.getByRole("alert")).toHaveTextContent("Tick the devices that are gone");
    expect(called(mock, "restore_backup")).toEqual([]);
    const none = screen.getByRole("checkbox", { name: /^None/ });
    await user.click(none);
    expect(screen.queryByRole("alert")).toBeNull();
    await user.click(screen.getByRole("checkbox", { name: /phone/ }));
    expect(none).not.toBeChecked();
    await user.click(screen.getByRole("radio", { name: "No" }));
    await user.click(screen.getByRole("button", { name: /Restore .Aya Kitamura/ }));
    await screen.findByRole("heading", { name: "Checklist 3 steps left" });
    expect(called(mock, "restore_backup")).toEqual([
      { lost: ["b".repeat(64)], loss: { is_wiped: false, had_owner_keys: false } },
    ]);
  });
});

describe("notifications", () => {
  it("are chosen for each topic: all posts, those for me, or none", async () => {
    const { user, mock, page } = await openGroup("notifications");
    const choose = async (topic: string, kind: string) => {
      const field = page.getByRole("combobox", { name: new RegExp(topic) });
      await user.selectOptions(field, kind);
    };
    await choose("announcements", "All messages");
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
    await user.click(page.getByRole("switch", { name: /Keep kukuri running/ }));
    await user.click(page.getByRole("switch", { name: /Start when you log in/ }));
    expect(called(mock, "change_settings")).toEqual([
      { change: { keep_running: true } },
      { change: { start_at_login: true } },
    ]);
    await page.findByText(/starts in the tray/);
    mock.world.settings = { ...mock.world.settings, has_tray: false };
    await act(() => useSettings.getState().load());
    page.getByText(/This desktop has no tray/);
  });
});
