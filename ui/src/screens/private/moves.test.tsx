// A recreated topic on the page. `tests/web/moves.spec.ts` has the move itself.
import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { compared } from "../../domain/post";
import * as ipc from "../../ipc";
import type { TicketPreview, TopicView } from "../../ipc/bindings";
import { topicId, type Mock } from "../../ipc/mock";
import { FAMILY, KEN_TALK } from "../../ipc/mock/family";
import { mockError } from "../../ipc/mock/errors";
import { KEN } from "../../ipc/mock/people";
import { TICKET } from "../../ipc/mock/private";
import { ANEW } from "../../ipc/mock/talks";
import { talkTo, useRequests } from "../../stores/private/requests";
import { useUndelivered } from "../../stores/private/undelivered";
import { useTopics } from "../../stores/topics/topics";
import { applyBatch } from "../../stores/app/start";
import { useView } from "../../stores/app/view";
import { answerWith, argsOf, composer, openFamily, topics, type Answers } from "../../testing/app";

const CIRCLE = "book circle";
const OTHER = topicId(CIRCLE);
const WORDS = "able acorn actor adobe agent";
const REPLACED = { by: KEN, new_topic: null, new_topic_id: null, has_moved: false };

function change({ world }: Mock, key: string, fields: Partial<TopicView>): void {
  const topic = world.topics.get(key);
  if (topic === undefined) throw new Error(`no topic ${key}`);
  world.topics.set(key, { ...topic, ...fields });
  act(() => {
    const { topics, set } = useTopics.getState();
    set(topics.map((one) => (one.id === topicId(key) ? { ...one, ...fields } : one)));
  });
}

const composers = () => document.querySelectorAll("[data-composer]");

function menuOfLastPost(): string {
  fireEvent.contextMenu(screen.getAllByRole("article").at(-1) ?? document.body);
  return screen.getByRole("menu").textContent;
}

it("a recreated topic takes no writing, and leads to an invite", async () => {
  const { mock, user } = await openFamily();
  change(mock, FAMILY, { replaced: REPLACED });
  screen.getByText(/for an invite outside kukuri/);
  expect(composers()).toHaveLength(0);
  expect(screen.queryByRole("button", { name: "Invite" })).toBeNull();
  await user.click(screen.getByRole("button", { name: "Use an invite" }));
  expect(useView.getState().overlay).toEqual({ kind: "join", as: "invite" });
  await user.keyboard("{Escape}");
  expect(menuOfLastPost()).not.toMatch(/Reply/);
});

/** Writes a message that the node refuses. */
async function writeRefused({ mock, user }: Awaited<ReturnType<typeof openFamily>>) {
  mock.failNext("post", "unexpected");
  await user.type(composer(), "the door code{Enter}");
  await screen.findByRole("button", { name: "Try again" });
}

it.each<[string, Partial<TopicView>]>([
  ["was recreated", { replaced: REPLACED }],
  ["has removed the user", { standing: "out" }],
])("a refused message stays on screen in a topic that %s", async (_, fields) => {
  const app = await openFamily();
  await writeRefused(app);
  change(app.mock, FAMILY, fields);
  expect(composers()).toHaveLength(0);
  expect(document.querySelector(".refused-text")).toHaveTextContent("the door code");
  topics().getByRole("img", { name: "Not sent" });
  expect(screen.queryByRole("button", { name: "Try again" })).toBeNull();
  await app.user.click(screen.getByRole("button", { name: "Copy text" }));
  expect(await navigator.clipboard.readText()).toBe("the door code");
  await app.user.click(screen.getByRole("button", { name: "Discard" }));
  expect(screen.queryByText("the door code")).toBeNull();
});

it("a refused message follows a move, and leaves only when the user says so", async () => {
  const app = await openFamily();
  const { mock, user } = app;
  await writeRefused(app);
  const replaces = { topic: FAMILY, topic_id: topicId(FAMILY), state: "moved" } as const;
  change(mock, CIRCLE, { replaces });
  await user.click(screen.getByRole("button", { name: "Open the new topic" }));
  const retry = await screen.findByRole("button", { name: "Try again" });
  expect(argsOf(mock, "post")).toHaveLength(1);
  await user.click(retry);
  const post = { topic: CIRCLE, text: "the door code" };
  await waitFor(() => expect(argsOf(mock, "post")).toMatchObject([{}, post]));
});

it("an offer is asked once, in place of a new name, and Enter does not answer it", async () => {
  const { mock, user } = await openFamily();
  const topic_id = topicId(FAMILY);
  const offer = { topic: FAMILY, topic_id, old_topic: CIRCLE, old_topic_id: OTHER, by: KEN };
  answerWith(mock, {
    "topic.move_offer": () => ({ ...offer, words: WORDS, unconfirmed: [], messages: [] }),
  });
  act(() => {
    useView.getState().setOverlay({ kind: "rename", topic: topic_id, taken: CIRCLE });
  });
  change(mock, FAMILY, { replaces: { topic: CIRCLE, topic_id: OTHER, state: "offered" } });
  await screen.findByText(/told you these words by voice/);
  expect(screen.queryByRole("checkbox")).toBeNull();
  expect(screen.getByRole("dialog").querySelector(".safety-words")).toHaveTextContent(WORDS);
  await user.keyboard("{Enter}");
  expect(mock.calls.filter(({ name }) => /^topic.(move|stay)$/.test(name))).toEqual([]);
  await user.click(within(screen.getByRole("dialog")).getByRole("button", { name: "Move" }));
  await within(screen.getByRole("dialog")).findByRole("alert");
  await user.keyboard("{Escape}");
  change(mock, FAMILY, { unread: 1 });
  expect(screen.queryByRole("dialog")).toBeNull();
});

const NEW = topicId("boat-share");
const OFFERED = { topic: FAMILY, topic_id: topicId(FAMILY), state: "offered" } as const;

const CLAIMS = { topic: "boat-share", inviter: KEN, once: true, expires_at: null, words: WORDS };
const MOVING_CLAIMS = { ...CLAIMS, replaces: { topic: FAMILY, topic_id: topicId(FAMILY) } };

function showInvite(claims: TicketPreview): void {
  act(() => {
    useView.getState().setOverlay({ kind: "check-invite", ticket: TICKET, claims });
  });
}

/** Opens an invite of Ken, who has recreated the family's topic. */
async function openNewInvite(answers: Answers = {}) {
  const app = await openFamily();
  change(app.mock, FAMILY, { replaced: REPLACED });
  const unconfirmed = vi.fn(answers["topic.unconfirmed"] ?? (() => []));
  answerWith(app.mock, { ...answers, "topic.unconfirmed": unconfirmed });
  showInvite(MOVING_CLAIMS);
  await waitFor(() => expect(unconfirmed).toHaveReturned());
  const press = async (name: string | RegExp) => {
    await app.user.click(await screen.findByRole("button", { name }));
    await waitFor(() => expect(useView.getState().topic).toBe(NEW));
  };
  return { ...app, press };
}

it("an invite of somebody who has recreated a topic asks once, for both steps", async () => {
  const { mock, user, press } = await openNewInvite();
  await user.click(await screen.findByRole("checkbox", { name: /five words by voice/ }));
  screen.getByText(/you join it and then move/);
  await press("Join and move");
  expect(argsOf(mock, "topic.agree_to_move")).toMatchObject([{ topic: "boat-share" }]);
  change(mock, "boat-share", { standing: "in", replaces: OFFERED });
  expect(useView.getState().overlay).toBeNull();
  // The user has agreed to leave only the topic that the question named.
  change(mock, "boat-share", { replaces: { ...OFFERED, topic: CIRCLE, topic_id: OTHER } });
  expect(useView.getState().overlay).toEqual({ kind: "move", topic: NEW });
});

it("an invite opens with the question that stays", async () => {
  await openFamily();
  showInvite(MOVING_CLAIMS);
  expect(screen.queryByRole("checkbox")).toBeNull();
  await screen.findByRole("dialog");
});

it("a notice that arrives while an invite is open changes the question", async () => {
  const { mock, user } = await openFamily();
  answerWith(mock, { "ticket.preview": () => MOVING_CLAIMS, "topic.unconfirmed": () => [] });
  showInvite(CLAIMS);
  expect(screen.queryByRole("checkbox")).toBeNull();
  change(mock, FAMILY, { replaced: REPLACED });
  const heard = await screen.findByRole("checkbox", { name: /five words by voice/ });
  expect(heard).not.toBeChecked();
  await user.click(heard);
  screen.getByRole("button", { name: "Join and move" });
});

it("a move that is quicker than the dialog leaves no question about the name", async () => {
  const { mock, user } = await openFamily();
  answerWith(mock, { "topic.unconfirmed": () => [] });
  // The topic is joined under another name, and no topic with the wanted name has a notice any more.
  showInvite({ ...MOVING_CLAIMS, topic: FAMILY });
  await user.click(await screen.findByRole("checkbox"));
  await user.click(screen.getByRole("button", { name: "Join and move" }));
  await waitFor(() => expect(useView.getState().topic).toBe(NEW));
  expect(useView.getState().overlay).toBeNull();
});

it("whoever has not heard the words only joins, and is asked about the move", async () => {
  const { mock, press } = await openNewInvite();
  await screen.findByText(/you join it and then move/);
  await press("Join without checking");
  expect(argsOf(mock, "topic.agree_to_move")).toEqual([]);
  change(mock, "boat-share", { standing: "in", replaces: OFFERED });
  expect(useView.getState().overlay).toEqual({ kind: "move", topic: NEW });
});

it("the move keeps its own question if there are messages to forward", async () => {
  const message = { id: "a", text: "dinner at six", lacking: [KEN], is_confirmed_by_any: false };
  const { mock, press } = await openNewInvite({ "topic.unconfirmed": () => [message] });
  await press(/^Join .boat-share/);
  expect(argsOf(mock, "topic.agree_to_move")).toEqual([]);
});

it("a move in the user's own name is only offered, with a warning", async () => {
  const { mock } = await openFamily();
  const by = mock.world.own;
  change(mock, FAMILY, { replaced: { ...REPLACED, by } });
  screen.getByText(/done in your name/);
  expect(document.body).not.toHaveTextContent(/for an invite outside/);
  const topic_id = topicId(FAMILY);
  const offer = { topic: FAMILY, topic_id, old_topic: CIRCLE, old_topic_id: OTHER, by };
  answerWith(mock, {
    "topic.move_offer": () => ({ ...offer, words: null, unconfirmed: [], messages: [] }),
  });
  change(mock, FAMILY, { replaces: { topic: CIRCLE, topic_id: OTHER, state: "offered" } });
  const dialog = within(await screen.findByRole("dialog"));
  await dialog.findByText(/done in your name/);
  dialog.getByText(/move on each of them/);
  expect(argsOf(mock, "topic.move")).toEqual([]);
});

it("the founder's old topic says why it runs, and leads to the new one", async () => {
  const { mock, user } = await openFamily();
  const replaces = { topic: FAMILY, topic_id: topicId(FAMILY), state: "moved" } as const;
  change(mock, CIRCLE, { replaces });
  screen.getByText(/only runs until everybody has come/);
  expect(composers()).toHaveLength(0);
  await user.click(screen.getByRole("button", { name: "Open the new topic" }));
  expect(useView.getState().topic).toBe(OTHER);
});

it("earlier posts can only be read, also by keys", async () => {
  const { user } = await openFamily(FAMILY, {}, ({ posts }) => {
    for (const post of posts.get(FAMILY) ?? []) post.earlier_topic_id = OTHER;
  });
  await waitFor(() => expect(composers()[0]).toHaveFocus());
  await user.keyboard("{ArrowUp}");
  expect(document.querySelector(".post-editing")).toBeNull();
  const menu = menuOfLastPost();
  expect(menu).toMatch(/Forward/);
  expect(menu).not.toMatch(/Reply|React|Edit|Delete|Pin|Quote/);
});

it("a talk whose other device is lost advises a meeting, and starts again only by its button", async () => {
  const { mock, user } = await openFamily(KEN_TALK);
  const talk = { with: KEN, has_come: true, is_over: true, has_lost_device: true, words: null };
  change(mock, KEN_TALK, { talk });
  screen.getByText(/Run kukuri at the same time.*If that does not help/);
  expect(document.body).not.toHaveTextContent(/thief|has ended/);
  const commands = vi.spyOn(ipc, "talk");
  act(() => useView.getState().openTopic(topicId(FAMILY)));
  await act(() => talkTo(KEN));
  expect(useView.getState().topic).toBe(topicId(KEN_TALK));
  expect(commands).not.toHaveBeenCalled();
  await user.click(await screen.findByRole("button", { name: "Start a new direct message" }));
  await waitFor(() => expect(commands).toHaveBeenCalledWith(KEN.pubkey));
});

it("a talk that waits for a removed device warns instead of promising to open", async () => {
  const { mock } = await openFamily(KEN_TALK);
  const talk = { with: KEN, has_come: false, is_over: false, words: null };
  change(mock, KEN_TALK, { standing: "waiting", talk });
  const promise = within(screen.getByRole("main")).getByText(/You can write/);
  change(mock, KEN_TALK, { talk: { ...talk, is_over: true, has_lost_device: true } });
  expect(promise).not.toBeInTheDocument();
  screen.getByText(/has removed the device/);
  screen.getByRole("button", { name: "Start a new direct message" });
});

it("a restarted talk keeps the first messages of the earlier one, before and after it opens", async () => {
  const { mock, user } = await openFamily(KEN_TALK);
  const at = new Date(0).toISOString();
  const line = {
    id: null,
    author: KEN,
    at,
    text: "lunch?",
    files: 0,
    is_cut: false,
    is_new: false,
  };
  const talk = { with: KEN, has_come: true, is_over: false, words: null, earlier_lines: [line] };
  change(mock, KEN_TALK, { talk });
  await user.click(await screen.findByText("Messages from before the restart"));
  expect(screen.getByText("lunch?")).toBeVisible();
  change(mock, KEN_TALK, { standing: "waiting" });
  expect(screen.queryByText("Messages from before the restart")).toBeNull();
  expect(screen.getByText("lunch?")).toBeVisible();
});

it("an earlier message that was not delivered says so", async () => {
  await openFamily(KEN_TALK, {}, ({ posts }) => {
    const all = posts.get(KEN_TALK) ?? [];
    for (const post of all) post.earlier_topic_id = OTHER;
    Object.assign(all.at(-1) ?? {}, { is_undelivered: true });
  });
  expect(await screen.findAllByText(/^Not delivered/)).toHaveLength(1);
});

it("a talk warns while the other asks to restart it", async () => {
  await openFamily(KEN_TALK);
  expect(screen.queryByText(/may never get what you write/)).toBeNull();
  act(() => useRequests.setState({ requests: [{ ...ANEW, by: KEN }] }));
  screen.getByText(/may never get what you write/);
});

it("a member who waits to be let in is not sent for another invite", async () => {
  const { mock } = await openFamily();
  change(mock, FAMILY, { replaced: { ...REPLACED, waits_for: "family-2" } });
  screen.getByText(/wait to be let in/);
  expect(document.body).not.toHaveTextContent(/for an invite outside|Use an invite/);
});

it.each([
  [true, ["older", "newer"]],
  [false, []],
])("a move forwards the listed messages only after a tick (%s)", async (ticks, ids) => {
  const { mock, user } = await openFamily();
  const topic_id = topicId(FAMILY);
  const message = { lacking: [KEN], is_confirmed_by_any: true };
  const messages = ["newer", "older"].map((id) => ({ ...message, id, text: id }));
  const offer = { topic: FAMILY, topic_id, old_topic: CIRCLE, old_topic_id: OTHER, by: KEN };
  const forward = vi.fn();
  answerWith(mock, {
    "topic.move_offer": () => ({ ...offer, words: null, unconfirmed: [], messages }),
    "topic.move": vi.fn().mockReturnValue(mock.world.topics.get(FAMILY)),
    forward,
  });
  change(mock, FAMILY, { replaces: { topic: CIRCLE, topic_id: OTHER, state: "offered" } });
  expect(await screen.findAllByText(/not confirmed by .Ken/)).toHaveLength(2);
  if (ticks) await user.click(screen.getByRole("checkbox", { name: /Forward them/ }));
  await user.click(within(screen.getByRole("dialog")).getByRole("button", { name: "Move" }));
  await screen.findByText("You have moved to the new topic.");
  const sent = ids.map((id) => [{ id, topic: `id:${OTHER}`, into: `id:${topic_id}` }]);
  await waitFor(() => expect(forward.mock.calls).toMatchObject(sent));
});

it("a post that may be the thief's is marked, and is nobody's own", async () => {
  await openFamily(FAMILY, {}, ({ posts }) => {
    for (const post of posts.get(FAMILY) ?? []) post.is_doubtful = true;
  });
  const articles = await screen.findAllByRole("article");
  expect(screen.getAllByText(/^May be the thief’s/)).toHaveLength(articles.length);
  expect(document.querySelector(".post-own")).toBeNull();
});

it("a live post in the name of an owner who has recreated the topic is marked at once", async () => {
  const { mock } = await openFamily();
  change(mock, FAMILY, { replaced: REPLACED });
  const last = mock.world.posts.get(FAMILY)?.find(({ event }) => event.pubkey === KEN.pubkey);
  if (last === undefined) throw new Error("Ken has no post");
  const created_at = Math.floor(Date.now() / 1000);
  const event = { ...last.event, id: "f".repeat(64), created_at, tags: [] };
  const place = { topic: FAMILY, topic_id: topicId(FAMILY) };
  act(() => {
    applyBatch({ events: [{ ...last, ...place, event, type: "post", arrival: "live" }] });
  });
  screen.getByText(/^May be the thief’s/);
});

it("the line about missing messages stands above the first new one", async () => {
  const { mock } = await openFamily(FAMILY, {}, ({ posts }) => {
    const all = posts.get(FAMILY)?.toSorted(compared) ?? [];
    for (const post of all.slice(0, -1)) post.earlier_topic_id = OTHER;
  });
  const missing_since = "2026-05-02T12:00:00Z";
  const replaces = { topic: CIRCLE, topic_id: OTHER, state: "moved", missing_since } as const;
  change(mock, FAMILY, { replaces });
  await waitFor(() => {
    const line = screen.getByText(/^Earlier messages from 2 May.* may be missing/);
    expect(Array.from(document.querySelectorAll(".feed-row")).at(-1)).toContainElement(line);
  });
});

/** Refuses a request as the node does, with this remedy. */
function refuse(kind: string): never {
  const error = mockError("refused", "refused");
  throw Object.assign(new Error(), error, { remedy: { ...error.problem, kind } });
}

it("a request goes through a public topic only after a yes", async () => {
  const { mock, user } = await openFamily();
  const talk = vi.fn().mockImplementationOnce(() => refuse("send_ticket_or_agree"));
  talk.mockReturnValue(mock.world.topics.get(KEN_TALK));
  answerWith(mock, { talk });
  await act(() => talkTo(KEN));
  await user.click(await screen.findByRole("button", { name: "Send anyway" }));
  await waitFor(() => expect(useView.getState().topic).toBe(topicId(KEN_TALK)));
  expect(talk.mock.calls).toMatchObject([[{ through_public: false }], [{ through_public: true }]]);
});

it("without a safe topic, Invite leads to an invite to copy", async () => {
  const { mock, user } = await openFamily(CIRCLE);
  answerWith(mock, { "topic.invite_person": () => refuse("copy_invite") });
  act(() => useView.getState().setOverlay({ kind: "invite", topic: OTHER }));
  await user.click(await screen.findByRole("button", { name: /^Invite .Grandpa/ }));
  await screen.findByText(/share with .Grandpa., so send this invite outside kukuri/);
  expect(argsOf(mock, "topic.invite")).toMatchObject([{ once: true }]);
});

it("a request that waits for a safe topic has not failed", async () => {
  const { mock } = await openFamily(KEN_TALK);
  const request = { to: KEN, topic: KEN_TALK, topic_id: topicId(KEN_TALK), is_talk: true };
  const sent = [{ ...request, through: [], is_undelivered: true, waits_for_safe_topic: true }];
  answerWith(mock, { "request.sent": () => sent });
  await act(() => useUndelivered.getState().load());
  expect(document.body).toHaveTextContent(/It leaves by itself/);
  expect(document.body).not.toHaveTextContent(/not delivered/);
});
