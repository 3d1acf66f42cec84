// The list of topics and talks, as a family uses it.
import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { isolated } from "../../domain/names";
import { topicId } from "../../ipc/mock";
import { confirm } from "../../ipc/mock/conversation";
import { FAMILY, FAMILY_NOW, familyOf, KEN_TALK } from "../../ipc/mock/family";
import { setOnline, setTyping } from "../../ipc/mock/presence";
import { arrive, type World } from "../../ipc/mock/world";
import { applyBatch } from "../../stores/app/start";
import { muteTopic } from "../../stores/topics/preferences";
import { keep } from "../../stores/app/storage";
import { useView } from "../../stores/app/view";
import { openFamily, topics } from "../../testing/app";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date"], now: FAMILY_NOW });
});
afterEach(() => {
  vi.useRealTimers();
});

const group = (name: string) => topics().getByRole("region", { name });
const titlesIn = (name: string) =>
  [...group(name).querySelectorAll("bdi[title]")].map((one) => one.textContent);

async function row(title: string): Promise<HTMLElement> {
  const [name] = await topics().findAllByTitle(title);
  return name?.closest("button") as HTMLElement;
}

async function expectText(element: HTMLElement, text: string | RegExp) {
  await waitFor(() => {
    expect(element).toHaveTextContent(text);
  });
}

/** Minato writes in his talk, which stands last. */
function minatoWrites(world: World) {
  const post = arrive(world, "@minato", familyOf(world).minato, "**Nine**\nthen?");
  const topic = world.topics.get("@minato");
  if (topic !== undefined)
    world.topics.set("@minato", { ...topic, last_post_at: post.received_at });
}

describe("a row", () => {
  it("has the spelling, the last line with its author, and the count", async () => {
    await openFamily();
    await expectText(await row("Book Circle"), `${isolated("Yui")}: Chapter 9 for January?`);
    within(await row("Book Circle")).getByText("3 unread");
    expect(titlesIn("Private topics")).toEqual(["Kitamura Family", "Book Circle"]);
    expect(titlesIn("Public topics")).toEqual(["announcements", "Film Photography", "Kamakura"]);
  });

  it("of a talk is a person, whose dot and mark follow what happens", async () => {
    const { mock } = await openFamily();
    const ken = await row("Ken");
    await expectText(ken, "You: And milk on your way home");
    within(ken).getByRole("img", { name: "Waiting" });
    await within(await row("Minato")).findByRole("img", { name: "online" });
    expect(within(ken).queryByRole("img", { name: "online" })).toBeNull();
    confirm(mock.world, KEN_TALK, mock.world.posts.get(KEN_TALK)?.at(-1)?.event.id ?? "", 1);
    await within(ken).findByRole("img", { name: "Everybody has it" });
    setOnline(mock.world, familyOf(mock.world).ken);
    await within(ken).findByRole("img", { name: "online" });
  });

  it("shows typing, but not to a screen reader", async () => {
    const { mock } = await openFamily();
    const minato = await row("Minato");
    await expectText(minato, "Can I stay until eight?");
    setTyping(mock.world, "@minato", [familyOf(mock.world).minato]);
    await expectText(minato, "typing…");
    expect(minato).toHaveAccessibleName(/Can I stay/);
    expect(minato).not.toHaveAccessibleName(/typing/);
  });

  it("shows the key only of people who share a name", async () => {
    await openFamily();
    await waitFor(() => {
      const keys = [...group("Direct messages").querySelectorAll(".key")].map(
        (one) => one.textContent,
      );
      expect(keys).toEqual(["…0m4k", "…8r2c"]);
    });
  });
});

describe("the order", () => {
  it("follows the newest post, but not under the pointer", async () => {
    const { mock, user } = await openFamily();
    await user.hover(await row("Ken"));
    minatoWrites(mock.world);
    await expectText(await row("Minato"), "Nine then?");
    expect(titlesIn("Direct messages")).toEqual(["Ken", "Mika", "Mika", "Minato"]);
    await user.hover(screen.getByRole("main"));
    expect(titlesIn("Direct messages")).toEqual(["Minato", "Ken", "Mika", "Mika"]);
  });

  it("has pinned rows first, and only those can be moved", async () => {
    const { user } = await openFamily();
    fireEvent.contextMenu(await row("Book Circle"));
    expect(screen.queryByRole("menuitem", { name: "Move up" })).toBeNull();
    await user.click(screen.getByRole("menuitem", { name: "Pin to the top" }));
    expect(titlesIn("Private topics")).toEqual(["Book Circle", "Kitamura Family"]);
    fireEvent.contextMenu(await row("Book Circle"));
    screen.getByRole("menuitem", { name: "Move up" });
  });
});

it("counts unread posts elsewhere on the button of a hidden list", async () => {
  await openFamily();
  const button = screen.getByRole("button", { name: "Topic list, 4 unread elsewhere" });
  const badge = button.querySelector(".list-badge");
  expect(badge).toHaveAttribute("data-count", "4");
  await act(() => muteTopic(topicId("book circle"), true));
  expect(badge).toHaveAttribute("data-count", "1");
  await act(() => muteTopic(topicId("@mika-2"), true));
  expect(button).toHaveAccessibleName("Topic list, 12 unread elsewhere");
  expect(badge).not.toHaveAttribute("data-count");
});

it("says in one word that it is connected, which opens Connection", async () => {
  const { user } = await openFamily();
  await user.click(await topics().findByRole("button", { name: "Connected" }));
  await screen.findByRole("region", { name: "Connection" });
  await user.keyboard("{Escape}");
  await screen.findByText(/keep the cat/, { selector: "article *" });
});

it("titles the window by the view on screen", async () => {
  const { user } = await openFamily();
  expect(document.title).toMatch(/Kitamura Family – kukuri$/);
  await user.keyboard("{Alt>}{Home}{/Alt}");
  expect(document.title).toMatch(/Home – kukuri$/);
  await user.keyboard("{Control>},{/Control}");
  expect(document.title).toMatch(/Settings – kukuri$/);
});

it("opens the post of a notification", async () => {
  const { mock } = await openFamily(KEN_TALK);
  const id = mock.world.posts.get(FAMILY)?.[1]?.event.id ?? "";
  act(() => {
    useView.getState().openSettings();
    applyBatch({ events: [], opens_post: { topic_id: topicId(FAMILY), id } });
  });
  const kite = await screen.findByText(/First kite/);
  await waitFor(() => {
    expect(kite.closest("article")).toHaveClass("post-found");
  });
});

it("stops counting a reply in the inbox once another device has read it", async () => {
  // Else the first start marks all that is there as read.
  keep("handed-over", true);
  const { mock } = await openFamily(KEN_TALK);
  const inbox = await topics().findByRole("button", { name: /^Inbox.*1 new/ });
  mock.world.inboxMarks.until = FAMILY_NOW;
  mock.tell({ topic: FAMILY, type: "read" });
  await expectText(inbox, /^Inbox$/);
});

it("shows the reaction in the inbox", async () => {
  const { mock, user } = await openFamily();
  mock.world.posts.get(FAMILY)?.[0]?.reactions.push({ content: "+", count: 1, own: null });
  await user.keyboard("{Control>}j{/Control}");
  await screen.findByRole("button", { name: new RegExp(`reacted with ${isolated("👍")}`, "u") });
});
