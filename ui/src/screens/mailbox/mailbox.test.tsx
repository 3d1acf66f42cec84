// The mailbox on the page. `tests/web/mailbox.spec.ts` has real nodes and a real server.
import { act, screen, waitFor, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { CommandFailed } from "../../ipc";
import type { MailboxView, PostView, SwitchedOnView, TopicView } from "../../ipc/bindings";
import { nodeTooOld } from "../../ipc/browser/errors";
import { topicId, type Mock, type World } from "../../ipc/mock";
import { completed } from "../../ipc/mock/conversation";
import { mockError } from "../../ipc/mock/errors";
import { FAMILY, familyOf, KEN_TALK } from "../../ipc/mock/family";
import { IN_USE, NO_MAILBOX, PROPOSED, WORKING } from "../../ipc/mock/mailbox";
import {
  topics,
  answerWith,
  applyEvents,
  argsOf,
  changeTopic,
  openFamily,
} from "../../testing/app";
import { useView } from "../../stores/app/view";
import { en } from "../../i18n/en";
import { headerMenu } from "../shell/topicMenu";

type App = Awaited<ReturnType<typeof openFamily>>;

const ON: MailboxView = { ...NO_MAILBOX, relays: [WORKING] };
const ID = `id:${topicId(FAMILY)}`;
const PROPOSED_URLS = ["wss://one.example", "wss://two.example"];

function viewOf({ topics }: World, key: string): TopicView {
  const topic = topics.get(key);
  if (topic === undefined) throw new Error(`no topic ${key}`);
  return topic;
}

/** Gives the mock's topic this mailbox without telling the page, and returns it. */
const become = ({ world }: Mock, mailbox: MailboxView) => (viewOf(world, FAMILY).mailbox = mailbox);

const openWith = (mailbox: MailboxView, key = FAMILY) =>
  openFamily(key, {}, (world) => {
    viewOf(world, key).mailbox = mailbox;
  });

async function openDialog({ user }: App) {
  await user.click(
    within(screen.getByRole("main")).getAllByRole("button", { name: "More" })[0] ?? document.body,
  );
  await user.click(screen.getByRole("menuitem", { name: "Mailbox" }));
  const dialog = within(await screen.findByRole("dialog", { name: "Mailbox" }));
  const press = async (name: string) => user.click(await dialog.findByRole("button", { name }));
  return { dialog, press };
}

it("only a private topic and a talk that one is in have it in their menu", async () => {
  const { world } = (await openFamily()).mock;
  const hasIt = (topic: TopicView) => headerMenu(topic, en).some(({ key }) => key === "mailbox");
  const family = viewOf(world, FAMILY);
  const notes = { with: world.own, has_come: true, is_over: false, words: null };
  expect([family, viewOf(world, KEN_TALK)].map(hasIt)).toEqual([true, true]);
  const others: Partial<TopicView>[] = [
    { visibility: "public" },
    { standing: "out" },
    { talk: notes },
  ];
  expect(others.map((fields) => hasIt({ ...family, ...fields }))).toEqual([false, false, false]);
});

it("names the servers before it switches on, and then tells which failed", async () => {
  const app = await openFamily();
  let finish = (_view: SwitchedOnView): void => undefined;
  const add = vi.fn(() => new Promise((done) => (finish = done)) as never);
  answerWith(app.mock, { "mailbox.add": add });
  const { dialog, press } = await openDialog(app);
  await dialog.findByText("five.example");
  dialog.getByText(/see your IP address/);
  dialog.getByText(/untried on public servers/);
  await app.user.keyboard("{Enter}");
  expect(add).not.toHaveBeenCalled();

  await press("Switch on");
  await press("Switch on");
  expect(add.mock.calls).toEqual([[{ topic: ID, relays: [] }]]);
  expect(dialog.getByRole("status")).toHaveTextContent("Trying the servers");
  const unfit = [{ url: "wss://one.example", error: { kind: "not_kept" } } as const];
  finish({ mailbox: become(app.mock, ON), unfit });
  expect(await dialog.findByRole("list", { name: "Servers" })).toHaveTextContent("Working");
  expect(dialog.getByRole("list", { name: /not used/ })).toHaveTextContent(
    /one.example.*Does not keep/,
  );
  expect(dialog.getByRole("status")).toBeEmptyDOMElement();
  await app.user.keyboard("{Escape}");
  expect(screen.queryByRole("dialog")).toBeNull();
});

it("keeps a typed server that fails, and tells of a failure after the dialog was closed", async () => {
  const app = await openFamily();
  const { dialog, press } = await openDialog(app);
  await press("Add your own server");
  expect(dialog.queryByRole("button", { name: "Switch on" })).toBeNull();
  await app.user.keyboard("home.example{Enter}");
  await dialog.findByText(/the mock has no servers/i);
  expect(argsOf(app.mock, "mailbox.add")).toEqual([{ topic: FAMILY, relays: ["home.example"] }]);
  expect(dialog.getByRole("textbox")).toHaveValue("home.example");

  let fail = (_error: unknown): void => undefined;
  answerWith(app.mock, { "mailbox.add": () => new Promise((_, no) => (fail = no)) as never });
  await press("Add");
  await app.user.keyboard("{Escape}");
  fail(new CommandFailed(mockError("refused", "it does not answer")));
  await screen.findByText("Could not change the mailbox");
});

it("shows each server's state as text, and its path only on request", async () => {
  const app = await openWith(IN_USE);
  const { dialog, press } = await openDialog(app);
  await dialog.findByText("blocked: <b>pay</b> at https://two.example");
  const text = () => screen.getByRole("dialog").innerHTML;
  expect(screen.getByRole("dialog")).toHaveTextContent(
    /Ken is not using this mailbox.*2\supdates wait/,
  );
  expect(text()).not.toContain("k7Qx2");
  await press("Show the address");
  dialog.getByText(WORKING.url);

  await app.user.click(dialog.getByRole("button", { name: "Remove", description: "two.example" }));
  await press("Switch off");
  expect(argsOf(app.mock, "mailbox.drop")).toEqual([
    { topic: FAMILY, relays: ["wss://two.example"] },
    { topic: FAMILY, relays: [] },
  ]);

  // No event tells of this.
  become(app.mock, { ...ON, relays: [{ ...WORKING, state: "clearing" }] });
  await dialog.findByText(/Erasing your messages/);
  dialog.getByRole("button", { name: "Switch on" });
});

it("one tap answers for the servers that were shown, and a no can be taken back", async () => {
  const app = await openWith(PROPOSED);
  const declined = { ...NO_MAILBOX, declined: PROPOSED.proposal };
  const answer = vi.fn(({ accept }: { accept: boolean }) =>
    become(app.mock, accept ? ON : declined),
  );
  answerWith(app.mock, { "mailbox.answer": answer });
  const question = screen.getByRole("region", { name: "Mailbox" });
  expect(question).toHaveTextContent(
    /Mika suggests a mailbox.*one.example and two.example would see your IP address/,
  );
  topics().getByText("Mailbox suggested");
  expect(question).not.toHaveTextContent("covers your direct messages");
  await app.user.click(within(question).getByRole("button", { name: "More" }));
  expect(question).toHaveTextContent("covers your direct messages");
  await app.user.click(within(question).getByRole("button", { name: "No" }));
  await waitFor(() => expect(question).not.toBeInTheDocument());

  const { dialog, press } = await openDialog(app);
  await dialog.findByText("two.example");
  expect(dialog.queryByText("five.example")).toBeNull();
  await press("Switch on");
  await dialog.findByRole("button", { name: "Switch off" });
  expect(answer.mock.calls).toEqual(
    [false, true].map((accept) => [{ topic: ID, accept, relays: PROPOSED_URLS }]),
  );
});

it("an older node is asked to be updated, and nothing is offered", async () => {
  const app = await openFamily();
  const lacks = () => {
    throw nodeTooOld();
  };
  answerWith(app.mock, { "mailbox.show": lacks, "mailbox.suggested": lacks });
  const { dialog } = await openDialog(app);
  expect(await dialog.findByRole("alert")).toHaveTextContent("update kukuri");
  expect(dialog.queryByRole("button", { name: /^Switch|server/ })).toBeNull();
});

it("the conversation says why posts stay out, also for a reason that it does not know", async () => {
  const { mock } = await openWith({ ...ON, pause: "lost_device" });
  screen.getByText(/stay out of the mailbox while a lost device/);
  changeTopic(mock, FAMILY, { mailbox: { ...ON, pause: "newer" as never } });
  screen.getByText(/stay out of the mailbox for now/);
  changeTopic(mock, FAMILY, { mailbox: { ...NO_MAILBOX, pause: "lost_device" } });
  expect(screen.queryByText(/stay out of the mailbox/)).toBeNull();
});

it("the conversation warns of a wrong clock once every server has seen it", async () => {
  const failure = { error: { kind: "clock_differs" }, at: "2026-03-01T12:00:00.000Z" } as const;
  const differing = { ...WORKING, url: "wss://other.example", state: "failing", failure } as const;
  const { mock } = await openWith({ ...ON, relays: [differing] });
  screen.getByText(/clock differs from the mailbox’s/);
  changeTopic(mock, FAMILY, { mailbox: { ...ON, relays: [differing, WORKING] } });
  expect(screen.queryByText(/clock differs/)).toBeNull();
});

it("the conversation warns of a doubted clock, unless it is known to be wrong", async () => {
  const doubted = { ...ON, is_clock_doubted: true };
  const { mock } = await openWith(doubted);
  screen.getByText(/clock may be ahead/);
  const failure = { error: { kind: "clock_differs" }, at: "2026-03-01T12:00:00.000Z" } as const;
  const differing = { ...WORKING, state: "failing", failure } as const;
  changeTopic(mock, FAMILY, { mailbox: { ...doubted, relays: [differing] } });
  screen.getByText(/clock differs from the mailbox’s/);
  expect(screen.queryByText(/clock may be ahead/)).toBeNull();
  changeTopic(mock, FAMILY, { mailbox: ON });
  expect(screen.queryByText(/clock may be ahead/)).toBeNull();
});

it("a post gains and loses its dot, and no hint contradicts it", async () => {
  const { mock, user } = await openWith(ON, KEN_TALK);
  const { world } = mock;
  const own = () => world.posts.get(KEN_TALK)?.at(-1) as PostView;
  const waiting = {
    reach: "waiting",
    confirmed: 0,
    people: 1,
    files_unconfirmed_since: null,
  } as const;
  const tell = (is_in_mailbox: boolean, fields: Partial<PostView> = {}) => {
    const post = {
      ...completed(world, KEN_TALK, own()),
      delivery: { ...waiting, is_in_mailbox },
      ...fields,
    };
    answerWith(mock, { posts: () => [post] });
    act(() => {
      applyEvents([
        { type: "post_state", topic: KEN_TALK, id: own().event.id, state: own().state },
      ]);
    });
  };
  screen.getByText(/^waiting for/);
  tell(true);
  await screen.findByText("in the mailbox");
  expect(screen.queryByText(/^waiting for/)).toBeNull();
  await user.click(screen.getByRole("button", { name: /In the mailbox/, expanded: false }));
  const details = screen.getByRole("dialog", { name: "Who has it" });
  expect(details).toHaveTextContent("also while this device is off");
  expect(details).not.toHaveTextContent("both online");

  tell(false);
  await screen.findByText(/^waiting for/);
  expect(details).toHaveTextContent("both online");
  expect(document.querySelector(".timeline .reach-dot")).toBeNull();
});

it("both people of a talk are told that they need not meet, if the node says so", async () => {
  const { mock } = await openWith(ON, KEN_TALK);
  const { ken } = familyOf(mock.world);
  const sentence = () => screen.queryByText(/You and .Ken. need not be online together to start/);
  const talk = { with: ken, has_come: false, is_over: false, words: null };
  changeTopic(mock, KEN_TALK, { talk });
  expect(sentence()).toBeNull();
  changeTopic(mock, KEN_TALK, { talk: { ...talk, opens_by_mailbox: true } });
  expect(sentence()).not.toBeNull();

  const accepted = { ...talk, has_come: null };
  changeTopic(mock, KEN_TALK, {
    standing: "waiting",
    talk: { ...accepted, opens_by_mailbox: true },
  });
  expect(sentence()).toHaveTextContent("You can write now");
  changeTopic(mock, KEN_TALK, { talk: accepted });
  expect(sentence()).toBeNull();
  screen.getByText(/direct message starts when you and/);
});

it("a first line gets the dot once it is in the mailbox", async () => {
  const { mock } = await openWith(ON, KEN_TALK);
  const { ken } = familyOf(mock.world);
  const at = new Date().toISOString();
  const line = { id: null, author: ken, at, text: "hi", files: 0, is_cut: false, is_new: false };
  const talk = { with: ken, has_come: null, is_over: false, words: null };
  const dot = () => document.querySelector(".first-messages .reach-dot");
  changeTopic(mock, KEN_TALK, { standing: "waiting", talk: { ...talk, lines: [line] } });
  screen.getByText("hi");
  expect(dot()).toBeNull();
  changeTopic(mock, KEN_TALK, { talk: { ...talk, lines: [{ ...line, is_in_mailbox: true }] } });
  expect(dot()).not.toBeNull();
});

it("says whose messages this device cannot open", async () => {
  const app = await openWith(ON);
  const unaware = { ...ON, unaware: [familyOf(app.mock.world).ken] };
  changeTopic(app.mock, FAMILY, { mailbox: unaware });
  expect(screen.getByRole("main")).toHaveTextContent(/cannot open the messages of .?Ken/);
  await openDialog(app);
  await waitFor(() =>
    expect(screen.getByRole("dialog")).toHaveTextContent(/cannot open the messages of .?Ken/),
  );
});

it("says what may not have arrived, until the user dismisses it", async () => {
  const gap = { from: "2026-03-02T12:00:00Z", to: "2026-03-16T12:00:00Z" };
  const { mock, user } = await openWith({ ...ON, gap, left_out: 3 });
  const main = screen.getByRole("main");
  expect(main).toHaveTextContent(/Messages from .*\b2\b.* to .*16.* may be missing/);
  expect(main).toHaveTextContent("Not everybody has confirmed 3 of your messages");
  answerWith(mock, { "mailbox.dismiss": () => become(mock, ON) });
  await user.click(screen.getByRole("button", { name: "Dismiss" }));
  await waitFor(() => expect(main).not.toHaveTextContent("may be missing"));
});

it("names the servers that it would try in place of one that has failed for a week", async () => {
  const failing = { ...WORKING, url: "wss://one.example", is_replaceable: true };
  const { mock, user } = await openWith({ ...ON, relays: [WORKING, failing] });
  const button = await screen.findByRole("button", { name: "Replace" });
  const main = screen.getByRole("main");
  expect(main).toHaveTextContent(/one.example has not worked for a week.*servers two.example/);
  answerWith(mock, { "mailbox.replace": () => ({ mailbox: become(mock, ON), unfit: [] }) });
  await user.click(button);
  await waitFor(() => expect(main).not.toHaveTextContent("has not worked"));
});

it("names the messages that somebody lacks before the user leaves", async () => {
  const { mock } = await openWith(ON);
  const lacking = [familyOf(mock.world).ken];
  const message = { id: "1", text: "goodbye", lacking, is_confirmed_by_any: false };
  answerWith(mock, { "topic.unconfirmed": () => [message] });
  act(() => useView.getState().setOverlay({ kind: "leave", topic: topicId(FAMILY) }));
  const list = await screen.findByRole("list", { name: /Not everybody has confirmed this/ });
  expect(list).toHaveTextContent(/goodbye.*not confirmed by .Ken/);
});

const FILE_SERVER = { url: "https://files.example/k7Qx2", worked_at: null, failure: null };
const withFiles = (is_accepted: boolean | null): MailboxView => ({
  ...ON,
  files: { is_accepted, servers: [FILE_SERVER], with_proposal: [] },
});

it("the questions about a mailbox name its file servers", async () => {
  const files = { is_accepted: null, servers: [], with_proposal: [FILE_SERVER.url] };
  const app = await openWith({ ...PROPOSED, files });
  expect(screen.getByRole("region", { name: "Mailbox" })).toHaveTextContent("files.example");
  expect(document.body).not.toHaveTextContent("k7Qx2");

  answerWith(app.mock, { "mailbox.file_servers": () => ["https://other.example"] });
  changeTopic(app.mock, FAMILY, { mailbox: become(app.mock, NO_MAILBOX) });
  const { dialog } = await openDialog(app);
  await dialog.findByRole("button", { name: "Switch on" });
  expect(screen.getByRole("dialog")).toHaveTextContent("other.example");
});

it("an older mailbox asks once about file servers, and its page takes a no back", async () => {
  const app = await openWith(withFiles(null));
  const answer = vi.fn(({ accept }: { accept: boolean }) => {
    become(app.mock, withFiles(accept));
    return null;
  });
  answerWith(app.mock, { "mailbox.answer_files": answer });
  const question = screen.getByRole("region", { name: "File servers" });
  expect(question).toHaveTextContent("files.example");
  await app.user.click(within(question).getByRole("button", { name: "No" }));
  await waitFor(() => expect(question).not.toBeInTheDocument());

  const { dialog, press } = await openDialog(app);
  await press("Use file servers");
  expect(await dialog.findByRole("list", { name: "File servers" })).toHaveTextContent("Not used");
  expect(answer.mock.calls).toEqual([[{ accept: false }], [{ accept: true }]]);
});
