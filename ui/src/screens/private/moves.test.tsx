// A recreated topic on the page. `tests/web/moves.spec.ts` has the move itself.
import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { topicId, type Mock } from "../../ipc/mock";
import { FAMILY, KEN_TALK } from "../../ipc/mock/family";
import { KEN } from "../../ipc/mock/people";
import { ANEW } from "../../ipc/mock/talks";
import { talkTo, useRequests } from "../../stores/private/requests";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { answerWith, argsOf, composer, openFamily, topics } from "../../testing/app";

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
  const unconfirmed = ["dinner at six"];
  answerWith(mock, { "topic.move_offer": () => ({ ...offer, words: WORDS, unconfirmed }) });
  act(() => {
    useView.getState().setOverlay({ kind: "rename", topic: topic_id, taken: CIRCLE });
  });
  change(mock, FAMILY, { replaces: { topic: CIRCLE, topic_id: OTHER, state: "offered" } });
  await screen.findByText(/told you these words by voice/);
  screen.getByText(/Nobody has confirmed 1 of your messages.*dinner at six/);
  expect(screen.getByRole("dialog").querySelector(".safety-words")).toHaveTextContent(WORDS);
  await user.keyboard("{Enter}");
  expect(mock.calls.filter(({ name }) => /^topic.(move|stay)$/.test(name))).toEqual([]);
  await user.click(within(screen.getByRole("dialog")).getByRole("button", { name: "Move" }));
  await within(screen.getByRole("dialog")).findByRole("alert");
  await user.keyboard("{Escape}");
  change(mock, FAMILY, { unread: 1 });
  expect(screen.queryByRole("dialog")).toBeNull();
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
