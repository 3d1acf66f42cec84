// The checklist and the backups after a theft. The test `desktop_a_family_moves…` plays it with real nodes.
import { act, screen, waitFor, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import type { ChecklistLine, ChecklistView, RemadeView } from "../../ipc/bindings";
import { topicId } from "../../ipc/mock";
import { losePhone } from "../../ipc/mock/devices";
import { IN_USE } from "../../ipc/mock/mailbox";
import { KEN, LEA, MINATO } from "../../ipc/mock/people";
import { useDevices } from "../../stores/devices/devices";
import { useView } from "../../stores/app/view";
import { useTopics } from "../../stores/topics/topics";
import { answerWith, argsOf, openApp, type Answers } from "../../testing/app";

const TOPIC = "北村家";
const WORDS = "able acorn actor adobe agent";
const LINE: ChecklistLine = {
  topic: TOPIC,
  topic_id: topicId(TOPIC),
  cure: { what: "keep_running" },
  heard: [],
  unheard: [],
  is_quiet: false,
};

async function openChecklist(list: Partial<ChecklistView>, answers: Answers = {}) {
  const { mock, user } = await openApp({ hasPrivate: true });
  losePhone(mock.world);
  const show = (fields: Partial<ChecklistView>) => {
    mock.world.checklist = { ...mock.world.checklist, unpaired: [], lines: [], ...fields };
    return act(useDevices.getState().load);
  };
  answerWith(mock, answers);
  await show(list);
  act(() => {
    useView.getState().openSettings("devices");
  });
  const checklist = within(await screen.findByRole("region", { name: /^Checklist/ }));
  const press = async (name: string | RegExp) =>
    user.click(await checklist.findByRole("button", { name }));
  return { mock, user, checklist, show, press };
}

it("an open line names its mailbox, and claims a pause only if there is one", async () => {
  const { mock, checklist, show } = await openChecklist({ lines: [LINE] });
  expect(checklist.queryByText(/mailbox/)).toBeNull();
  await show({ lines: [{ ...LINE, has_mailbox: true }] });
  expect(checklist.getByText(/has a mailbox/)).not.toHaveTextContent("puts no messages");
  Object.assign(mock.world.topics.get(TOPIC) ?? {}, {
    mailbox: { ...IN_USE, pause: "lost_device" },
  });
  useTopics.getState().refresh();
  await checklist.findByText(/a thief can read there.*puts no messages/);
});

it("a wiped device has no thief", async () => {
  const lines = [{ ...LINE, has_mailbox: true }];
  const { mock, checklist, show } = await openChecklist({ lines, is_backed_up: false });
  checklist.getByText(/After a theft/);
  const removed = mock.world.checklist.removed.map((one) => ({ ...one, is_wiped: true }));
  await show({ lines, removed });
  checklist.getByText("No backup has all your keys.");
  expect(checklist.queryAllByText(/thief|theft/)).toEqual([]);
});

it("open invites are revoked in one step, or by whom the line names", async () => {
  const open_invites = { count: 2, can_revoke: true, admins: [KEN] };
  const { mock, checklist, show, press } = await openChecklist({
    lines: [{ ...LINE, open_invites }],
  });
  checklist.getByText(/may have read 2\sinvites/);
  await press("Revoke all invites");
  expect(argsOf(mock, "topic.revoke")).toEqual([{ topic: TOPIC, invite: null, since: null }]);
  const ofAdmin = { ...open_invites, can_revoke: false };
  await show({ lines: [{ ...LINE, open_invites: ofAdmin, can_end: true }] });
  checklist.getByText(/^Until then, the thief may come in by an invite/);
  checklist.getByText(/^Ask .Ken.* to revoke/);
  expect(checklist.queryByRole("button", { name: "Revoke all invites" })).toBeNull();
});

it("newcomers are named with their keys and inviters, and one button vouches for them", async () => {
  const allClear = vi.fn(() => null);
  const { mock, checklist, show, press } = await openChecklist({}, { "topic.all_clear": allClear });
  const named = [
    { person: KEN, invited_by: mock.world.own },
    { person: LEA, invited_by: KEN },
    { person: MINATO, invited_by: null },
  ];
  const line = { ...LINE, newcomers: [KEN, LEA, MINATO], named, all_clear: "3f3f" };
  await show({ lines: [line] });
  checklist.getByText("Check who has joined recently.");
  checklist.getByRole("heading", { name: /1\sstep left/ });
  const [ken, lea, minato] = document.querySelectorAll(".newcomers li");
  expect(ken).toHaveTextContent(`(${KEN.pubkey.slice(0, 8)}), invited in your name`);
  expect(lea).toHaveTextContent(new RegExp(`invited by .Ken.*\\(${KEN.pubkey.slice(0, 8)}\\)$`));
  expect(minato).toHaveTextContent("with the owner key");
  checklist.getByRole("button", { name: "Show the members" });
  await press("I have checked them all");
  expect(allClear.mock.calls).toEqual([[{ topic: `id:${topicId(TOPIC)}`, code: "3f3f" }]]);

  // Only the device that reported the theft can vouch for them.
  await show({ elsewhere: [{ peer_id: "5".repeat(64), lines: [{ ...LINE, newcomers: [KEN] }] }] });
  expect(document.querySelector(".newcomers")).toHaveTextContent(KEN.pubkey.slice(0, 8));
  expect(checklist.queryByRole("button")).toBeNull();
});

it("a member finds the form of their key that the checklist shows", async () => {
  const { mock, user } = await openApp();
  act(() => {
    useView.getState().openSettings("you");
  });
  await user.click(await screen.findByRole("button", { name: "Details" }));
  screen.getByText(mock.world.own.pubkey.slice(0, 8));
});

it("asks once for the user's other devices, and names the computer that has the checklist", async () => {
  const { mock, checklist, show } = await openChecklist({});
  const peers = ["4", "5"].map((digit) => digit.repeat(64));
  const line: ChecklistLine = { ...LINE, cure: { what: "shut_out" }, unheard: [mock.world.own] };
  await show({ unpaired: peers, lines: [{ ...line, awaits_own_devices: true }] });
  checklist.getByText(/^Write nothing on a device that is not paired/);
  checklist.getByText("This topic waits for your other devices.");
  checklist.getByText(/signs out all its browsers/);
  await show({ lines: [{ ...line, unheard: [KEN], robbed: [KEN] }] });
  checklist.getByText(/^This topic waits until the lost device of .Ken/);
  expect(document.querySelector(".checklist .status-icon-done")).toBeNull();
  await show({ reported_on: "6".repeat(64) });
  checklist.getByText(/^A theft was reported on .?Device 66666666/);
});

it("a line that waits for devices is not done, and once ended does not say shut out", async () => {
  const { mock, checklist, show, press } = await openChecklist({});
  const unheard = [KEN, mock.world.own];
  const line: ChecklistLine = { ...LINE, cure: { what: "shut_out" }, unheard };
  await show({ lines: [{ ...line, can_end: true }] });
  checklist.getByRole("heading", { name: "Checklist waiting for devices" });
  checklist.getByText(/^Not every device of .Ken.{0,12} has .* One of your own devices/);
  expect(checklist.queryByText(/shut out/)).toBeNull();
  await press("Stop waiting");
  expect(argsOf(mock, "topic.end_line")).toEqual([{ topic: TOPIC }]);
  await show({ lines: [{ ...line, is_ended: true }] });
  checklist.getByRole("heading", { name: "Checklist done" });
  checklist.getByText(/^Ended by you, while it was still waiting for .Ken/);
  expect(checklist.queryByText(/shut out/)).toBeNull();
  expect(document.querySelector(".checklist .status-icon-done")).toBeNull();
  expect(checklist.queryByRole("button")).toBeNull();
});

it("a topic that was left has a line that only the user ends", async () => {
  const left = { ...LINE, is_left: true, can_end: true };
  const { mock, checklist, show, press } = await openChecklist({
    lines: [{ ...left, cure: { what: "ask_admin" } }],
  });
  checklist.getByText(/was left shortly before.*Ask an admin to remove you/);
  await press("Mark as done");
  expect(argsOf(mock, "topic.end_line")).toEqual([{ topic: TOPIC }]);
  await show({ lines: [{ ...left, cure: { what: "talk_anew", with: LEA.pubkey } }] });
  await checklist.findByText(/^.Léa Fournier/);
  expect(checklist.getAllByRole("button")).toHaveLength(1);
});

it("no direct message is started again while a line names newcomers", async () => {
  const talk: ChecklistLine = {
    ...LINE,
    topic_id: topicId("talk"),
    cure: { what: "talk_anew", with: KEN.pubkey },
  };
  const { checklist, show } = await openChecklist({ lines: [talk, LINE] });
  checklist.getByRole("button", { name: "Leave and start again" });
  await show({ lines: [talk, { ...LINE, newcomers: [LEA] }] });
  expect(checklist.queryByRole("button", { name: "Leave and start again" })).toBeNull();
});

it("a renewed direct message is a step, with the words to say", async () => {
  const { checklist } = await openChecklist({ renewed_talks: [{ with: KEN, words: WORDS }] });
  checklist.getByRole("heading", { name: /1\sstep left/ });
  expect(checklist.getByText(/Phone .Ken/).nextElementSibling).toHaveTextContent(WORDS);
});

it("recreating makes the invites, but none for a newcomer or for somebody who is out", async () => {
  const remade: RemadeView = {
    topic: TOPIC,
    topic_id: topicId(TOPIC),
    old_topic_id: topicId(TOPIC),
    is_finished: false,
    missing: [KEN, LEA],
    newcomers: [LEA],
    removed: [MINATO],
    joined: [],
    doubtful_entries: [],
  };
  const details = { joined: [{ person: KEN, words: WORDS }], doubtful_entries: ["door"] };
  const remake = vi.fn(() => ({ ...remade, ...details }));
  const lineWith = (remade: RemadeView | null): ChecklistLine[] => [
    { ...LINE, cure: { what: "found_anew" }, replacement: { what: "remake", remade } },
  ];
  const { mock, checklist, show, press } = await openChecklist(
    { lines: lineWith(null) },
    { "topic.remake": remake },
  );
  await press("Recreate it");
  await show({ lines: lineWith(remade) });
  expect(remake).toHaveBeenCalledWith(expect.objectContaining({ language: "en" }));
  await checklist.findByRole("button", { name: /^Copy the invite for .Ken/ });
  expect(argsOf(mock, "topic.invite")).toHaveLength(1);
  checklist.getByRole("button", { name: /^Make an invite for .L/ });
  checklist.getByText(/did not know .* when you reported the theft/);
  expect(checklist.getByText(/has joined/).nextElementSibling).toHaveTextContent(WORDS);
  checklist.getByText(/reached this device after you reported the theft/);
  checklist.getByTitle("door");
  checklist.getByText(/みなと.* is out now/);
  await press(/^Make an invite for .みなと/);
  await checklist.findByRole("button", { name: /^Copy the invite for .みなと/ });
  await show({ lines: lineWith({ ...remade, missing: [], is_finished: true }) });
  checklist.getByText(/the old topic has stopped/);
  expect(checklist.queryByRole("button", { name: /Leave/ })).toBeNull();
});

it("the last line counts until there is a backup, and leads to the form", async () => {
  const { checklist, show, press } = await openChecklist({ is_backed_up: false });
  checklist.getByRole("heading", { name: /1\sstep left/ });
  await press("Set up backups");
  expect(screen.getByRole("textbox", { name: "Folder" })).toHaveFocus();
  await show({ is_backed_up: true });
  checklist.getByRole("heading", { name: "Checklist done" });
});

it("keys without a backup are warned of, until the user wants none", async () => {
  let unsaved = ["a", "b", "c", "d", "e"];
  const decline = () => {
    unsaved = [];
    return null;
  };
  const answers = { "backup.unsaved": () => unsaved, "backup.decline": decline };
  const { user } = await openChecklist({}, answers);
  await screen.findByText(/No backup has the keys of .a., .b., .c. and 2\smore/);
  await user.click(screen.getByRole("button", { name: "I want no backup" }));
  await waitFor(() => expect(screen.queryByText(/No backup has the keys/)).toBeNull());
});

it("a folder on the profile's disk, and backups under another passphrase, are named", async () => {
  const state = { made_at: null, is_complete: true, overdue_days: null, failure: null };
  const auto = { ...state, folder: "/new", is_on_profile_disk: true, earlier_folder: "/old" };
  await openChecklist({}, { "backup.auto": () => auto });
  await screen.findByText(/on the same disk as your profile/);
  screen.getByText(/The backups in .\/old. have another passphrase/);
});
