// Private topics as a user meets them, on the mock.
import { act, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { isolated } from "../../domain/names";
import type { Access, TopicView } from "../../ipc/bindings";
import { KEN, MINATO, PRIYA } from "../../ipc/mock/people";
import { enter } from "../../ipc/mock/private";
import { made } from "../../ipc/mock/posts";
import type { CommandName } from "../../ipc/transport";
import { useDevices } from "../../stores/devices/devices";
import { useTickets } from "../../stores/private/invites";
import { useContacts } from "../../stores/people/contacts";
import { useRoster } from "../../stores/private/roster";
import { useTopics } from "../../stores/topics/topics";
import { byPencil, composer, openApp, postWith, topics } from "../../testing/app";
import { EmptyTimeline } from "../timeline/EmptyTimeline";
import { topicId } from "../../ipc/mock/ids";

const NAME = "kobo homelab";

// Two days after the removal that the invented log tells of.
beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2026-05-14T09:42:00+09:00") });
});
afterEach(() => {
  vi.useRealTimers();
});

async function openHomelab() {
  const app = await openApp({ hasPrivate: true });
  await app.user.click(topics().getByRole("button", { name: /kobo homelab/ }));
  await screen.findByText(/spare key for the rack/);
  await screen.findByText("Private topic · 4 people");
  return app;
}

const dialog = () => within(screen.getByRole("dialog"));
const panelLink = (name: string | RegExp) =>
  within(screen.getByRole("complementary")).getByRole("button", { name });
const called = (mock: Awaited<ReturnType<typeof openApp>>["mock"], name: CommandName) =>
  mock.calls.filter((call) => call.name === name).map((call) => call.args);

/** What the design keeps from the screen. */
const INTERNAL = /\b(?:epoch|secret|roster|statement|gossip|peer|ticket|revoke|rotate)\b/i;

describe("a private topic", () => {
  it("stands in a group of its own, apart from invites that wait", async () => {
    await openHomelab();
    const group = (name: string) => within(topics().getByRole("region", { name }));
    expect(group("Private topics").getAllByRole("button")).toHaveLength(3);
    expect(group("Public topics").queryByText(NAME)).toBeNull();
    expect(group("Invites").getByRole("button").textContent).toContain("boat-share");
  });

  it("says who can read what is typed, and who is away", async () => {
    const { user } = await openHomelab();
    screen.getByText("Private: for the 4 members, and those who join later");
    await user.type(composer(), "@Ke");
    expect(screen.getByRole("option").textContent).toMatch(/Ken.*offline since .*, gets it later/);
  });

  it("shows who was removed by whom between the posts, and their posts as before", async () => {
    const { user } = await openHomelab();
    const line = screen.getByRole("article", { name: /was removed by/ });
    expect(line.textContent).toContain("4 of 5 devices are up to date.");
    within(postWith(/old switch is for sale/)).getByText("no longer a member");
    // By the keyboard, too.
    await user.keyboard("{Escape}");
    for (let n = 0; n < 4; n += 1) await user.keyboard("k");
    expect(document.activeElement).toBe(line);
    await user.keyboard("{Enter}");
    dialog().getByText("4 of 5 devices are up to date", { selector: ".removed-head" });
    expect(dialog().getAllByRole("listitem")).toHaveLength(5);
  });

  it("marks a post that arrives after the removal, also if it is dated back", async () => {
    const { mock } = await openHomelab();
    const removal = mock.world.rosters.get(NAME)?.log.find((entry) => entry.what === "removed");
    if (removal?.member == null) throw new Error("the mock has a removal");
    const post = made(removal.member, Date.parse(removal.at) - 1000, "one more thing");
    const received_at = new Date().toISOString();
    act(() => {
      mock.world.emit({ topic: NAME, type: "post", arrival: "fetched", ...post, received_at });
    });
    await screen.findByText("one more thing");
    within(postWith(/one more thing/)).getByText("arrived after the removal");
    expect(screen.getAllByText("arrived after the removal")).toHaveLength(1);
  });

  it("offers no first post and no invite to a device that is out", () => {
    const topic = { name: NAME, visibility: "private", standing: "out" } as TopicView;
    render(<EmptyTimeline topic={topic} isAlone onWrite={() => undefined} />);
    expect(screen.queryByRole("button")).toBeNull();
  });

  it("warns of an invite that two used, and shows no removal that does not count", async () => {
    const { user, mock } = await openHomelab();
    const roster = mock.world.rosters.get(NAME);
    if (roster === undefined) throw new Error("the mock has this topic");
    roster.warnings = [{ what: "invite_reused", members: [KEN, MINATO] }];
    roster.log = roster.log.map((entry) => ({ ...entry, is_void: entry.what === "removed" }));
    await act(() => useRoster.getState().load(topicId(NAME)));
    expect(document.body.textContent).toMatch(
      /2 people joined with an invite for one person: .?Ken/,
    );
    expect(screen.queryByRole("article", { name: /was removed by/ })).toBeNull();
    await user.click(panelLink("Member history"));
    expect(screen.getByRole("dialog").textContent).toMatch(/No effect: .?Mika.* removed/);
  });

  it("tells namesakes apart in a warning", async () => {
    const { mock } = await openHomelab();
    const roster = mock.world.rosters.get(NAME);
    if (roster === undefined) throw new Error("the mock has this topic");
    const twins = [KEN, { ...MINATO, name: KEN.name }];
    roster.warnings = [{ what: "invite_reused", members: twins }];
    await act(() => useRoster.getState().load(topicId(NAME)));
    const contacts = twins.map(
      (author) =>
        [author.pubkey, { author, nickname: null, is_known: true, has_namesake: true }] as const,
    );
    act(() => useContacts.setState({ contacts: new Map(contacts) }));
    const warning = screen.getByText(/joined with an invite for one person/);
    for (const { npub } of twins) expect(warning).toHaveTextContent(`…${npub.slice(-4)}`);
  });

  it("warns after a loss, and lets an owner who was alone end her wait", async () => {
    const { user, mock } = await openApp({ hasPrivate: true });
    const roster = mock.world.rosters.get("北村家");
    if (roster === undefined) throw new Error("the mock has this topic");
    roster.warnings = [
      { what: "unknown_to", member: KEN },
      { what: "unanswered" },
      { what: "return_waits" },
    ];
    await user.click(topics().getByRole("button", { name: /北村家/ }));
    await screen.findByText(/No member has answered since/);
    expect(document.body.textContent).toMatch(/Ken.*’s device does not recognise you/);
    await user.click(screen.getByRole("button", { name: "Nobody has joined" }));
    await user.click(await screen.findByRole("button", { name: "Remove the keys now" }));
    await screen.findByText("Your earlier member keys are removed.");
    expect(screen.queryByText(/member keys stay until/)).toBeNull();
  });

  it("lists members with what they may do, and what can be done with them", async () => {
    const { user } = await openHomelab();
    const panel = within(screen.getByRole("complementary"));
    await user.keyboard("{Control>}m{/Control}");
    expect(document.activeElement?.textContent).toContain("Aya Kitamura");
    await user.keyboard("{ArrowDown}");
    expect(document.activeElement?.textContent).toContain("Ken");
    await user.keyboard("{Escape}");
    expect(document.activeElement).toBe(composer());
    fireEvent.click(panel.getByText(KEN.name ?? ""));
    const items = screen.getAllByRole("menuitem").map((item) => item.textContent);
    expect(items).toEqual([
      `About ${isolated("Ken")}`,
      `Message ${isolated("Ken")}`,
      "Rename",
      `Make ${isolated("Ken")} an admin`,
      `Remove ${isolated("Ken")}`,
    ]);
  });
});

describe("an invite", () => {
  it("is made only when asked for, shown with its words, and taken back", async () => {
    const { user, mock } = await openHomelab();
    await user.keyboard("{Control>}i{/Control}");
    const make = dialog().getByRole("button", { name: "Make the invite" });
    expect(document.activeElement).toBe(make);
    expect(called(mock, "topic.invite")).toEqual([]);
    await user.click(dialog().getByRole("button", { name: "Options" }));
    await user.click(dialog().getByRole("radio", { name: "1 day" }));
    await user.click(make);
    await screen.findByText("Not used yet");
    expect(document.activeElement?.textContent).toBe("Copy invite");
    await user.keyboard("{Enter}");
    expect(await navigator.clipboard.readText()).toMatch(
      /^Aya Kitamura invites you to “kobo homelab” on kukuri\.\nCopy this whole .*\n\nkukuri1\w+$/,
    );
    await user.click(dialog().getByRole("button", { name: "Details" }));
    const text = await dialog().findByRole<HTMLInputElement>("textbox", { name: "Text" });
    expect(text.value).toMatch(/^kukuri1/);
    // Within a minute.
    const inADay: unknown = expect.closeTo(Date.now() + 86_400_000, -5);
    expect(called(mock, "topic.invite")).toEqual([
      { topic: NAME, once: true, expires_at: inADay, label: null },
    ]);
    expect(dialog().getByText(/harbour/).parentElement?.textContent).toBe(
      "harbour maple ticket seven lantern ",
    );
    dialog().getByText("Not used yet");
    await user.click(dialog().getByRole("button", { name: "Revoke" }));
    await dialog().findByText("Revoked");
  });

  it("is there when the screen is opened again; after a reload only its words are", async () => {
    const { user, mock } = await openHomelab();
    await user.keyboard("{Control>}i{/Control}{Enter}");
    await screen.findByText("Not used yet");
    await user.keyboard("{Escape}{Control>}i{/Control}");
    dialog().getByRole("button", { name: "Copy invite" });
    dialog().getByText(/^Until /);
    await user.keyboard("{Escape}");
    expect(JSON.stringify({ ...localStorage })).not.toContain("kukuri1");
    useTickets.setState({}, true);
    await user.keyboard("{Control>}i{/Control}");
    dialog().getByText(/harbour/);
    dialog().getByText(/does not keep the text/);
    expect(called(mock, "topic.invite")).toHaveLength(1);
  });

  it("can be for many people, and then says so", async () => {
    const { user, mock } = await openHomelab();
    await user.keyboard("{Control>}i{/Control}");
    await user.click(dialog().getByRole("button", { name: "Options" }));
    await user.click(dialog().getByRole("radio", { name: "Up to 100 people" }));
    await user.click(dialog().getByRole("button", { name: "Make the invite" }));
    await screen.findByText("Not used yet");
    dialog().getByText(/^Anyone with the invite can join/);
    expect(called(mock, "topic.invite")).toMatchObject([{ once: false }]);
  });

  it("says who came by it", async () => {
    const { user, mock } = await openHomelab();
    await user.keyboard("{Control>}i{/Control}{Enter}");
    await screen.findByText("Not used yet");
    const invite = mock.world.rosters.get(NAME)?.invites.at(-1)?.id ?? "";
    enter(mock.world, NAME, PRIYA, invite);
    await dialog().findByText(`Used by ${isolated("Priya Raman")}`);
  });

  it("has a label, by which the list says who used it", async () => {
    const { user, mock } = await openHomelab();
    await user.keyboard("{Control>}i{/Control}");
    await user.click(dialog().getByRole("button", { name: "Options" }));
    await user.type(dialog().getByRole("textbox", { name: "Label" }), " for <i>Priya</i> {Enter}");
    await screen.findByText(/^Any member who is online/);
    expect(called(mock, "topic.invite")).toMatchObject([{ label: "for <i>Priya</i>" }]);
    enter(mock.world, NAME, PRIYA, mock.world.rosters.get(NAME)?.invites.at(-1)?.id ?? "");
    await waitFor(() => expect(dialog().queryByRole("button", { name: "Revoke" })).toBeNull());
    await user.click(dialog().getByRole("button", { name: "Done" }));
    await user.click(panelLink("Invite"));
    await user.click(dialog().getByRole("button", { name: "Earlier invites" }));
    const row = dialog().getByText("for <i>Priya</i>").closest("li") as HTMLElement;
    expect(row).toHaveTextContent("Used by Priya Raman");
    expect(within(row).queryByRole("button")).toBeNull();
    dialog().getByRole("button", { name: `Revoke: ${isolated("for Oma")}` });
  });

  it("says so if only the devices that it names can answer", async () => {
    const { user, mock } = await openHomelab();
    mock.world.isOffline = true;
    await user.keyboard("{Control>}i{/Control}{Enter}");
    await screen.findByText(/^This device must be online when it is used/);
  });

  it("is looked at before it is used", async () => {
    const { user, mock } = await openHomelab();
    await user.keyboard("{Control>}i{/Control}{Enter}");
    await screen.findByText("Not used yet");
    await user.click(dialog().getByRole("button", { name: "Details" }));
    const text = await dialog().findByRole<HTMLInputElement>("textbox", { name: "Text" });
    const ticket = text.value;
    await user.keyboard("{Escape}");
    await byPencil(user, "New private topic");
    // Pasted where a name belongs, it is known all the same.
    await user.click(dialog().getByRole("textbox"));
    await user.paste(`kukuri1zz${ticket.slice(9)}`);
    await user.click(dialog().getByRole("button", { name: "Check the invite" }));
    await dialog().findByText(/incomplete or mistyped/);
    await user.clear(dialog().getByRole("textbox"));
    await user.paste(ticket);
    await user.keyboard("{Enter}");
    await dialog().findByText(/If the words differ/);
    expect(called(mock, "topic.accept")).toEqual([]);
    await user.click(dialog().getByRole("button", { name: `Join ${isolated("boat-share")}` }));
    await screen.findByText(/You join as soon as .*Mika.* or another member/);
    expect(called(mock, "topic.accept")).toEqual([{ ticket, local_name: null }]);
    expect(localStorage.getItem("kukuri.inviters")).not.toContain("kukuri1");
  });

  it("comes out of a file that is chosen", async () => {
    const { user } = await openHomelab();
    await byPencil(user, "Use an invite");
    const field = () => dialog().getByRole<HTMLTextAreaElement>("textbox");
    const choose = (text: string) => {
      const chooser = document.querySelector("input[type=file]") as HTMLInputElement;
      fireEvent.change(chooser, { target: { files: [new File([text], "a.invite")] } });
    };
    choose("a shopping list");
    await dialog().findByText("This file is not an invite.");
    const text = `kukuri1${"abcdefgh".repeat(12)}`;
    choose(`${text}\n`);
    await waitFor(() => {
      expect(field().value).toBe(text);
    });
  });

  it("is not put into a post unasked", async () => {
    const { user } = await openHomelab();
    const text = `kukuri1${"abcdefgh".repeat(12)}`;
    await user.click(composer());
    await user.paste(text);
    expect(composer().value).toBe("");
    await user.click(screen.getByRole("button", { name: "Paste as text" }));
    expect(composer().value).toBe(text);
    await user.clear(composer());
    await user.paste(`kukuriowner1${"abcdefgh".repeat(12)}`);
    screen.getByText(/could take over the topic/);
    expect(composer().value).toBe("");
    await user.paste(`KUKURIDEVICE1${"ABCDEFGH".repeat(12)}`);
    screen.getByText(/could use your account/);
    expect(composer().value).toBe("");
  });
});

describe("a new private topic", () => {
  it("has its maker in it alone, who invites next", async () => {
    const { user, mock } = await openHomelab();
    await byPencil(user, "New private topic");
    await waitFor(() => {
      expect(dialog().getByRole("textbox")).toHaveFocus();
    });
    await user.type(dialog().getByRole("textbox"), "family{Enter}");
    await screen.findByText("Invite somebody to get started.");
    expect(called(mock, "topic.create")).toMatchObject([{ name: "family", local_name: null }]);
    await waitFor(() => {
      expect(composer()).toHaveFocus();
    });
    await screen.findByText("Private: for you, and members who join later");
  });
});

describe("a removal", () => {
  const ask = async () => {
    const app = await openHomelab();
    fireEvent.click(within(screen.getByRole("complementary")).getByText(MINATO.name ?? ""));
    await app.user.click(screen.getByRole("menuitem", { name: /Remove/ }));
    return app;
  };

  it("says before what it does and cannot undo, and Enter alone changes nothing", async () => {
    const { user, mock } = await ask();
    const name = isolated("みなと");
    for (const text of [
      MINATO.pubkey.slice(0, 8),
      `New messages and values no longer reach ${name}.`,
      "The open invite stops working. The person it was for needs a new one.",
      `${name} keeps what was read here, and can show it to others.`,
      `${isolated("Ken")}’s device is offline. Until it gets this change, it can still send messages to ${name}.`,
    ]) {
      dialog().getByText(text);
    }
    await user.keyboard("{Enter}");
    expect(screen.queryByRole("dialog")).toBeNull();
    expect(called(mock, "topic.remove")).toEqual([]);
  });

  it("shows who has the new key, and the invite that ended", async () => {
    const { user, mock } = await ask();
    await user.tab();
    await user.keyboard("{Enter}");
    await dialog().findByText(`${isolated("みなと")} is no longer a member`);
    expect(called(mock, "topic.remove")).toEqual([
      { topic: NAME, person: MINATO.pubkey, since: null },
    ]);
    dialog().getByText("3 of 4 devices are up to date", { selector: ".removed-head" });
    dialog().getByText(/Your invite for one person no longer works/);
    expect(document.activeElement?.textContent).toBe("Done");
  });

  it("that fails says that nothing was changed", async () => {
    const { user, mock } = await ask();
    mock.failNext("topic.remove", "disk_full");
    await user.click(dialog().getByRole("button", { name: /^Remove/ }));
    const alert = await dialog().findByRole("alert");
    expect(alert.textContent).toContain("Could not remove them: The disk is full");
    expect(alert.textContent).toContain("Nothing was changed.");
  });
});

it("a new key is asked for by the name of its command", async () => {
  const { user, mock } = await openHomelab();
  await user.click(screen.getByRole("button", { name: "More" }));
  await user.click(screen.getByRole("menuitem", { name: "Renew encryption" }));
  await user.click(dialog().getByRole("button", { name: "Renew" }));
  await screen.findByText("Encryption renewed");
  expect(called(mock, "rotate_topic_secret")).toEqual([{ topic: NAME }]);
});

describe("what this device may do", () => {
  async function withAccess(access: Access) {
    const app = await openHomelab();
    const roster = app.mock.world.rosters.get(NAME);
    if (roster === undefined) throw new Error("the mock has this topic");
    roster.access = access;
    // This device is the person's second one, as after a restore.
    roster.members[1]?.devices.reverse();
    await act(() => useRoster.getState().load(topicId(NAME)));
    return { ...app, roster };
  }

  it("is the node's answer, also on a device that came later", async () => {
    const { user } = await withAccess("admin");
    await user.keyboard("{Control>}i{/Control}");
    dialog().getByRole("button", { name: "Make the invite" });
  });

  it.each([
    ["admin", 1],
    ["member", 0],
  ] as const)("decides whether Invite is offered: %s", async (access, count) => {
    const { user } = await withAccess(access);
    const panel = within(screen.getByRole("complementary"));
    expect(panel.queryAllByRole("button", { name: "Invite" })).toHaveLength(count);
    await user.click(document.querySelector(".topic > .head [aria-haspopup=menu]") as Element);
    await screen.findByRole("menuitem", { name: "Member history" });
    expect(screen.queryAllByRole("menuitem", { name: /^Invite/ })).toHaveLength(count);
  });

  it.each([
    ["member", "full", /^Only admins can invite and remove people\. Ask .Mika/],
    ["key_elsewhere", "full", /^You are an admin, but your key/],
    ["key_elsewhere", "limited", /^This device is limited/],
  ] as const)("is told for %s on a %s device", async (access, kind, sentence) => {
    const { user, mock } = await withAccess(access);
    mock.world.devices = mock.world.devices.map((one) => ({ ...one, kind }));
    await act(useDevices.getState().load);
    await user.keyboard("{Control>}i{/Control}");
    dialog().getByText(sentence);
    await user.keyboard("{Escape}");
    fireEvent.click(within(screen.getByRole("complementary")).getByText("Ken"));
    await user.click(screen.getByRole("menuitem", { name: /Remove/ }));
    dialog().getByText(sentence);
    expect(dialog().queryByRole("button", { name: /^Remove/ })).toBeNull();
  });

  it("is nothing on a removed device, whose person is still a member", async () => {
    const { mock } = await withAccess("device_removed");
    const topic = mock.world.topics.get(NAME);
    if (topic === undefined) throw new Error("no topic");
    mock.world.topics.set(NAME, { ...topic, standing: "out" });
    mock.tell({ topic: NAME, type: "standing", standing: "out" });
    await screen.findByText(/^This device was removed from the topic\. You are still a member/);
    expect(screen.queryByText(/You are no longer a member/)).toBeNull();
  });

  it("includes removing somebody who left", async () => {
    const { user, mock, roster } = await withAccess("admin");
    roster.left = [PRIYA];
    await act(() => useRoster.getState().load(topicId(NAME)));
    const name = `Remove ${isolated("Priya Raman")}`;
    await user.click(screen.getByRole("button", { name }));
    await user.click(dialog().getByRole("button", { name }));
    await screen.findByText(`You removed ${isolated("Priya Raman")}`);
    expect(called(mock, "topic.remove")).toMatchObject([{ person: PRIYA.pubkey }]);
    expect(screen.queryByRole("heading", { name: "Left" })).toBeNull();
  });
});

it("the record calls a refused try and a used invite what they are", async () => {
  const { user, mock } = await openHomelab();
  const log = mock.world.rosters.get(NAME)?.log ?? [];
  const invite = log.find((entry) => entry.what === "invited")?.id ?? null;
  const at = { at: new Date().toISOString(), device: null, invite };
  log.push(
    { ...at, id: "01".repeat(32), by: PRIYA, what: "joined", is_refused: true },
    { ...at, id: "02".repeat(32), by: KEN, what: "withdrew", is_used: true },
  );
  await act(() => useRoster.getState().load(topicId(NAME)));
  expect(document.body.textContent).not.toContain("Priya");
  await user.click(panelLink("Member history"));
  const [used, tried] = dialog().getAllByRole("listitem");
  expect(used).toHaveTextContent("An invite from Mika was used.");
  expect(tried).toHaveTextContent("Priya Raman tried to join, and was not let in.");
});

it("Escape leads from the composer back to a line about members", async () => {
  const { user } = await openHomelab();
  const line = await waitFor(() => {
    const found = document.querySelector<HTMLElement>(".quiet");
    if (found === null) throw new Error("nobody has joined");
    return found;
  });
  act(() => {
    line.focus();
  });
  await user.click(screen.getByRole("textbox", { name: /Write to/ }));
  await user.keyboard("{Escape}");
  expect(line).toHaveFocus();
});

it("a removed person reads on, and writes nothing", async () => {
  const { mock } = await openHomelab();
  const topic = mock.world.topics.get(NAME);
  if (topic === undefined) throw new Error("no topic");
  const now = new Date().toISOString();
  const devices = mock.world.rosters.get(NAME)?.members.flatMap((member) => member.devices) ?? [];
  const in_step = devices.map(({ peer_id }) => ({ peer: peer_id, since: now, last: now }));
  mock.world.topics.set(NAME, { ...topic, standing: "out", in_step });
  mock.tell({ topic: NAME, type: "standing", standing: "out" });
  await screen.findByText("You are no longer a member. What you have read stays here.", {});
  screen.getByText(/spare key for the rack/);
  expect(screen.queryByRole("textbox", { name: /Write to/ })).toBeNull();
  expect(screen.queryByRole("button", { name: "Invite" })).toBeNull();
  expect(screen.queryByText(/Looking for people|are online/)).toBeNull();
});

it("no screen has a word of the protocol", async () => {
  const { user } = await openHomelab();
  const seen: string[] = [];
  const look = () => seen.push(document.body.textContent);
  look();
  for (const [open, item] of [
    ["{Control>}i{/Control}", null],
    ["{Control>}n{/Control}", null],
    [null, "Member history"],
    [null, "Renew encryption"],
    [null, "Leave this topic"],
  ] as const) {
    if (open !== null) await user.keyboard(open);
    else {
      await user.click(screen.getByRole("button", { name: "More" }));
      await user.click(screen.getByRole("menuitem", { name: item }));
    }
    look();
    await user.keyboard("{Escape}");
  }
  expect(seen).toHaveLength(6);
  for (const text of seen) expect(text).not.toMatch(INTERNAL);
  expect(useTopics.getState().topics.length).toBeGreaterThan(6);
});
