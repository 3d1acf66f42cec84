// Disappearing messages: choosing a timer, seeing it before sending, and forgetting.
import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { en } from "../../i18n/en";
import type { PostView, TopicView } from "../../ipc/bindings";
import type { World } from "../../ipc/mock";
import { mockError } from "../../ipc/mock/errors";
import { arrive, fail } from "../../ipc/mock/world";
import { FAMILY, FAMILY_NOW, KEN_TALK } from "../../ipc/mock/family";
import { topicId } from "../../ipc/mock/ids";
import { useView } from "../../stores/app/view";
import { useTopics } from "../../stores/topics/topics";
import { saveDrafts } from "../../stores/writing/drafts";
import {
  answerWith,
  argsOf,
  changeTopic,
  chooseRare,
  composer,
  openFamily,
} from "../../testing/app";
import { headerMenu } from "../shell/topicMenu";

const DAY_MS = 86_400_000;
const KEN = { pubkey: "ab".repeat(32), npub: "npub1ken", name: "Kenji" };
const timer = (days: number) => ({ duration_ms: days * DAY_MS, by: KEN, revision: "cd" });
const button = (name: string | RegExp) => screen.getByRole("button", { name });
const catText = () => screen.getByText(/keep the cat/, { selector: ".post-text" });
const dialog = () => within(screen.getByRole("dialog"));

/** Gives the post about the cat an end in an hour. */
function withEnd(world: World): void {
  const post = world.posts.get(FAMILY)?.find(({ event }) => event.content.includes("keep the cat"));
  if (post !== undefined) post.expires_at = new Date(FAMILY_NOW + 3_600_000).toISOString();
}

beforeEach(() => {
  vi.useFakeTimers({ now: FAMILY_NOW, shouldAdvanceTime: true });
});
afterEach(() => {
  vi.useRealTimers();
});

it("the menu of a private topic offers the timers in order, recommends a week, and names the risk", async () => {
  const { mock, user } = await openFamily();
  const itemOf = (topic: TopicView) => headerMenu(topic, en).find(({ key }) => key === "timer");
  const family = useTopics
    .getState()
    .topics.find(({ id }) => id === useView.getState().topic) as TopicView;
  const talk = { with: KEN, has_come: false, is_over: false, words: null };
  expect(itemOf({ ...family, visibility: "public" })).toBeUndefined();
  expect(itemOf({ ...family, talk })).toBeUndefined();
  const set = vi.fn(() => null);
  answerWith(mock, { "topic.set_timer": set });
  act(() => itemOf(family)?.run?.());
  const labels = (await screen.findAllByRole("radio")).map((one) => one.parentElement?.textContent);
  expect(labels.join()).toMatch(/^Off,1.day,1.week \(recommended\),4.weeks$/);
  await user.click(screen.getByRole("radio", { name: /1.day/ }));
  expect(screen.getByRole("dialog")).toHaveTextContent("only those who fetch it within 1 day");
  await user.click(button("Save"));
  expect(set).toHaveBeenCalledWith(expect.objectContaining({ duration_ms: DAY_MS }));
});

it("a topic whose messages have all disappeared does not ask for the first one", async () => {
  const { mock } = await openFamily();
  changeTopic(mock, KEN_TALK, { timer: timer(7), posts: 0 });
  mock.world.posts.set(KEN_TALK, []);
  act(() => useView.getState().openTopic(topicId(KEN_TALK)));
  await screen.findByRole("heading", { name: "No messages right now" });
  expect(screen.getByText(/^Messages here disappear after 1.week\.$/)).toBeVisible();
  expect(screen.queryByRole("button", { name: en.writeFirst })).toBeNull();
});

it("a message goes with the timer that was shown, and stays if that has changed", async () => {
  const { mock, user } = await openFamily();
  changeTopic(mock, FAMILY, { timer: timer(1) });
  expect(button(/Disappears after 1.day/)).toBeVisible();
  const post = vi.fn(() => fail("conflict", "the timer has changed"));
  answerWith(mock, { post });
  await user.type(composer(), "4711{Enter}");
  await screen.findByText("4711", { selector: ".refused-text" });
  expect(post).toHaveBeenCalledWith(expect.objectContaining({ timer_ms: DAY_MS }));
  changeTopic(mock, FAMILY, { timer: timer(7) });
  answerWith(mock, {});
  await user.click(button(en.conversation.tryAgain));
  await waitFor(() => expect(argsOf(mock, "post")).toMatchObject([{ timer_ms: 7 * DAY_MS }]));
});

it("a message that a late clock would destroy keeps its text, and can be sent anyway", async () => {
  const { mock, user } = await openFamily();
  changeTopic(mock, FAMILY, { timer: timer(1) });
  const refusal = mockError("late_clock", "this device's clock says 2025-11-30");
  answerWith(mock, { post: vi.fn().mockRejectedValue(refusal) });
  await user.type(composer(), "4711{Enter}");
  await screen.findByText("4711", { selector: ".refused-text" });
  const trust = vi.fn(() => null);
  answerWith(mock, { "topic.trust_clock": trust });
  await user.click(button(en.timer.sendAnyway));
  await screen.findByText("4711", { selector: ".post-text" });
  expect(trust).toHaveBeenCalledOnce();
});

it("a quote shows the timer of its target, goes with it, and stays if that has changed", async () => {
  const { mock, user } = await openFamily("kamakura", {}, (world) => {
    arrive(world, "kamakura", KEN, "The hydrangeas are out");
  });
  changeTopic(mock, FAMILY, { timer: timer(7) });
  fireEvent.contextMenu(screen.getByRole("article"));
  await chooseRare(user, en.quote.title);
  expect(dialog().queryByText(/Disappears/)).toBeNull();
  await user.selectOptions(dialog().getByRole("combobox"), topicId(FAMILY));
  expect(dialog().getByText(/Disappears after 1.week/)).toBeVisible();
  changeTopic(mock, FAMILY, { timer: timer(1) });
  expect(dialog().getByText(/Disappears after 1.day/)).toBeVisible();
  const quote = vi.fn(() => fail("conflict", "the timer has changed"));
  answerWith(mock, { quote });
  await user.type(dialog().getByRole("textbox"), "4711{Control>}{Enter}{/Control}");
  await screen.findByText(en.quote.notSent);
  expect(quote).toHaveBeenCalledWith(expect.objectContaining({ timer_ms: DAY_MS }));
  expect(dialog().getByRole("textbox")).toHaveValue("4711");
});

it("a forward shows the timer of its target, which may be the notes, and goes with it", async () => {
  const { mock, user } = await openFamily();
  const talk = { with: mock.world.own, has_come: true, is_over: false, words: null };
  changeTopic(mock, FAMILY, { timer: timer(1) });
  changeTopic(mock, "book circle", { timer: timer(7) });
  changeTopic(mock, KEN_TALK, { talk, timer: timer(28) });
  fireEvent.contextMenu(catText());
  await user.click(await screen.findByRole("menuitem", { name: en.messages.forward.item }));
  expect(dialog().queryByText(/Disappears/)).toBeNull();
  await user.click(dialog().getByRole("button", { name: /Book Circle/ }));
  expect(dialog().getByText(/Disappears after 1.week/)).toBeVisible();
  await user.click(dialog().getByRole("button", { name: en.messages.notes.title }));
  expect(dialog().getByText(/Disappears after 4.weeks/)).toBeVisible();
  await user.click(dialog().getByRole("button", { name: /Kamakura/ }));
  expect(dialog().queryByText(/Disappears/)).toBeNull();
  const forward = vi.fn(() => fail("conflict", "the timer has changed"));
  answerWith(mock, { forward });
  await user.click(dialog().getByRole("button", { name: /Book Circle/ }));
  await user.click(dialog().getByRole("button", { name: en.messages.forward.item }));
  await screen.findByText(en.messages.forward.failed);
  expect(forward).toHaveBeenCalledWith(expect.objectContaining({ timer_ms: 7 * DAY_MS }));
});

it("a post that has missed the timer is marked when the timer is heard of, and its writer can delete it", async () => {
  const { mock, user } = await openFamily();
  const posts = mock.world.posts.get(FAMILY) ?? [];
  const own = posts.findLast(({ event }) => event.pubkey === mock.world.own.pubkey) as PostView;
  own.has_missed_timer = true;
  const change = { ...timer(7), missed_posts: [own.event.id] };
  changeTopic(mock, FAMILY, { timer: timer(7), timer_change: change });
  expect(screen.getByText(/1 of your messages was written without the timer/)).toBeVisible();
  await screen.findByText(en.timer.missed);

  act(() => {
    arrive(mock.world, FAMILY, KEN, "from an old version");
  });
  const his = await screen.findByText("from an old version", { selector: ".post-text" });
  (posts.at(-1) as PostView).has_missed_timer = true;
  await within(his.closest("article") as HTMLElement).findByText(en.timer.missed);

  await user.click(button(en.deletePost));
  await act(() => vi.advanceTimersByTimeAsync(15_000));
  expect(argsOf(mock, "delete")).toMatchObject([{ id: own.event.id }]);
});

it("each notice dismisses only what it shows", async () => {
  const { mock, user } = await openFamily();
  const dismiss = vi.fn(() => null);
  answerWith(mock, { "topic.dismiss_timer_notices": dismiss });
  changeTopic(mock, FAMILY, { timer_change: timer(0), expired_unconfirmed: 3 });
  expect(screen.getByText(/Kenji.* turned off disappearing messages/)).toBeVisible();
  expect(screen.getByText(/3 messages disappeared before everybody/)).toBeVisible();
  for (const ok of screen.getAllByRole("button", { name: "OK" })) await user.click(ok);
  expect(dismiss.mock.calls).toMatchObject([
    [{ change: null, unconfirmed: 3 }],
    [{ change: "cd", unconfirmed: 0 }],
  ]);
});

it("a draft is saved on the node, and leaves the page's storage", async () => {
  const { mock, user } = await openFamily();
  await user.type(composer(), "door");
  await act(saveDrafts);
  changeTopic(mock, FAMILY, { timer: timer(7) });
  await user.type(composer(), "key");
  // After a crash, the page must not take the missing text for a cleared one.
  expect(localStorage.getItem("kukuri.unsaved-drafts")).toBe("[]");
  await act(saveDrafts);
  expect(argsOf(mock, "draft.set").at(-1)).toMatchObject({ text: "doorkey" });
  expect(JSON.stringify({ ...localStorage })).not.toContain("door");
});

it("a post with an end has a mark, and cannot be copied or held back", async () => {
  const { user } = await openFamily(FAMILY, {}, withEnd);
  expect(screen.getAllByRole("img", { name: /Disappears/ })).toHaveLength(1);
  fireEvent.contextMenu(catText());
  expect(screen.queryByRole("menuitem", { name: en.messages.forward.item })).toBeNull();
  await chooseRare(user, en.bookmarks.add);
  await screen.findByText(/will still disappear/);
});

it("it leaves the page and the reply that is being written, without a word from the node", async () => {
  const { user } = await openFamily(FAMILY, {}, withEnd);
  fireEvent.contextMenu(catText());
  await user.click(await screen.findByRole("menuitem", { name: en.replyTo }));
  await act(() => vi.advanceTimersByTimeAsync(2000));
  expect(screen.getAllByText(/keep the cat/)).toHaveLength(2);
  vi.setSystemTime(FAMILY_NOW + 3_600_000);
  await act(() => vi.advanceTimersByTimeAsync(10_000));
  expect(document.body).not.toHaveTextContent("keep the cat");
  expect(screen.getByText(/I arrive on Sunday/, { selector: ".post-text" })).toBeVisible();
});
