// A family's conversation: bubbles, who has a post, replies in the flow, reactions and typing.
import { act, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { PostView } from "../ipc/bindings";
import type { Mock } from "../ipc/mock";
import { confirm } from "../ipc/mock/conversation";
import { FAMILY, FAMILY_NOW, familyOf, KEN_TALK } from "../ipc/mock/family";
import { made } from "../ipc/mock/posts";
import { setOnline, setTyping } from "../ipc/mock/presence";
import { arrive } from "../ipc/mock/world";
import { useView } from "../stores/app/view";
import { argsOf, composer, holdBack, openFamily } from "../testing/app";

beforeEach(() => {
  vi.useFakeTimers({ now: FAMILY_NOW, shouldAdvanceTime: true });
});
afterEach(() => {
  vi.useRealTimers();
});

/** The post that says this itself, and not a reply that quotes it. */
function post(text: RegExp | string): HTMLElement {
  const article = screen.getByText(text, { selector: ".post-text" }).closest("article");
  if (article === null) throw new Error("the text is in no post");
  return article;
}
const findPost = (text: RegExp | string) => waitFor(() => post(text));

function stored({ world }: Mock, key: string, text: string): PostView {
  const found = world.posts.get(key)?.find(({ event }) => event.content.includes(text));
  if (found === undefined) throw new Error(`no post says ${text}`);
  return found;
}

function deliver(mock: Mock, key: string, arrived: PostView): void {
  mock.world.posts.get(key)?.push(arrived);
  act(() => {
    mock.tell({ topic: key, type: "post", arrival: "live", ...arrived });
  });
}

const markOf = (text: RegExp) => post(text).querySelector(".reach")?.getAttribute("aria-label");
const said = (element: Element | null) =>
  element?.textContent.replace(/[\u2068\u2069]/g, "").replace(/\u00a0/g, " ");
const statusLine = () => said(document.querySelector(".status-line"));

describe("a group of bubbles", () => {
  it("has the face and the name on its first post, and the time on its last", async () => {
    await openFamily();
    const [first, last] = [post(/I arrive on Sunday/), post(/keep the cat/)];
    expect(first.querySelector(".post-head")).toHaveTextContent(/^Grandpa$/);
    expect(first.querySelector(".avatar")).not.toBeNull();
    expect(first.querySelector(".stamp")).toBeNull();
    expect(last.querySelector(".post-head, .avatar")).toBeNull();
    expect(last.querySelector(".bubble .stamp time")).not.toBeNull();
    expect(post(/Well done/)).toHaveClass("post-bubble", "post-own");
  });

  it("has neither faces nor a link to the thread in a talk", async () => {
    await openFamily(KEN_TALK);
    expect(screen.getByRole("feed").querySelector(".post-head, .avatar, .replies")).toBeNull();
  });

  it("shows one mark, and another where the state differs", async () => {
    const { mock } = await openFamily();
    expect([markOf(/Well done/), markOf(/Come home/)]).toEqual([undefined, "3 of 4 have it"]);
    confirm(mock.world, FAMILY, stored(mock, FAMILY, "Well done").event.id, 4);
    await waitFor(() => {
      expect(markOf(/Well done/)).toBe("Everybody has it");
    });
    expect(markOf(/Come home/)).toBe("3 of 4 have it");
  });
});

describe("the mark", () => {
  it("lists who has the post, and follows a confirmation", async () => {
    const { user, mock } = await openFamily();
    await user.click(within(post(/Come home/)).getByRole("button", { name: /3 of 4 have it/ }));
    const list = screen.getByRole("dialog", { name: "Who has it" });
    await waitFor(() => {
      expect(said(list)).toContain("Yui gets it later, from any member who is online.");
    });
    expect(within(list).getAllByRole("img", { name: "has it" })).toHaveLength(3);
    confirm(mock.world, FAMILY, stored(mock, FAMILY, "Come home").event.id, 4);
    await waitFor(() => {
      expect(within(list).getAllByRole("img", { name: "has it" })).toHaveLength(4);
    });
    expect(list).toHaveTextContent("Everybody has it");
  });

  it("opens with I on a chosen post, also on one that shows no mark", async () => {
    const { user } = await openFamily();
    await user.click(composer());
    await user.keyboard("{Escape}kkki");
    expect(await screen.findByRole("dialog", { name: "Who has it" })).toHaveFocus();
    await user.keyboard("{Escape}i");
    expect(composer()).toHaveValue("i");
  });

  it("says so when the node cannot list the people", async () => {
    const { user, mock } = await openFamily();
    mock.failNext("receipts", "unexpected");
    await user.click(within(post(/Come home/)).getByRole("button", { name: /have it/ }));
    expect(await screen.findByText("Could not load who has it.")).toBeVisible();
  });

  it("has words in a talk until the other answers", async () => {
    const { mock } = await openFamily(KEN_TALK);
    const notes = () => [...document.querySelectorAll(".delivery-remark")].map(said);
    await waitFor(() => {
      expect(notes()).toEqual(["Ken has it", "waiting for Ken"]);
    });
    confirm(mock.world, KEN_TALK, stored(mock, KEN_TALK, "milk").event.id, 1);
    await waitFor(() => {
      expect(notes()).toEqual(["Ken has it"]);
    });
    expect(post(/milk/).querySelector(".delivery-remark")).not.toBeNull();
    arrive(mock.world, KEN_TALK, familyOf(mock.world).ken, "Will do");
    await findPost("Will do");
    expect(notes()).toEqual([]);
  });

  it("is explained after a minute of waiting, while the other is away", async () => {
    const { user, mock } = await openFamily(KEN_TALK);
    const { ken } = familyOf(mock.world);
    arrive(mock.world, KEN_TALK, ken, "Will do");
    await findPost("Will do");
    // The mock confirms a post if its topic has neighbours.
    const talk = mock.world.topics.get(KEN_TALK);
    if (talk !== undefined) mock.world.topics.set(KEN_TALK, { ...talk, neighbours: 0 });
    await user.type(composer(), "And eggs{Enter}");
    await waitFor(() => {
      expect(markOf(/And eggs/)).toBe("Waiting");
    });
    expect(statusLine()).toBe("");
    await act(() => vi.advanceTimersByTimeAsync(60_000));
    await waitFor(() => {
      expect(statusLine()).toBe(
        "It arrives when you are both online. Keep kukuri running. Set up a mailbox",
      );
    });
    setOnline(mock.world, ken);
    await waitFor(() => {
      expect(statusLine()).toBe("");
    });
  });
});

describe("a reply", () => {
  it("stands at the end, names what it answers, and leads there", async () => {
    const { user, mock } = await openFamily();
    const root = stored(mock, FAMILY, "First kite").event.id;
    const { yui } = familyOf(mock.world);
    deliver(mock, FAMILY, made(yui, Date.now(), "So high", { reply: { root, parent: root } }));
    expect(await findPost("So high")).toBe(screen.getAllByRole("article").at(-1));
    await user.click(
      within(post("So high")).getByRole("button", { name: /In reply to Ken.*kite/ }),
    );
    expect(post(/First kite/)).toHaveClass("post-found");
  });

  it("follows its parent from missing to here to deleted", async () => {
    const { mock } = await openFamily();
    const { yui, ken } = familyOf(mock.world);
    const late = made(ken, Date.now() - 1000, "**Soup** or rice?");
    const root = late.event.id;
    deliver(mock, FAMILY, made(yui, Date.now(), "Rice", { reply: { root, parent: root } }));
    await screen.findByText("The message is not here.");
    deliver(mock, FAMILY, late);
    await within(post("Rice")).findByText("Soup or rice?");
    mock.world.posts.get(FAMILY)?.splice(-1, 1, { ...late, deleted_at: late.received_at });
    act(() => {
      mock.tell({ topic: FAMILY, type: "post_changed", id: root });
    });
    expect(await within(post("Rice")).findByText("This message was deleted.")).toBeVisible();
  });

  it("is written with R, and the post typed right after it is none", async () => {
    const { user, mock } = await openFamily();
    const release = holdBack(mock, "post");
    await user.click(composer());
    await user.keyboard("{Escape}jr");
    expect(screen.getByRole("textbox", { name: /Reply to.*Grandpa/ })).toHaveFocus();
    await user.keyboard("We will{Enter}See you{Enter}");
    release();
    await findPost("See you");
    expect(argsOf(mock, "post")).toMatchObject([
      { text: "We will", reply_to: stored(mock, FAMILY, "keep the cat").event.id },
      { text: "See you", reply_to: null },
    ]);
    expect(useView.getState().isThreadOpen).toBe(false);
  });

  it("is given up with Escape, which keeps the text", async () => {
    const { user } = await openFamily();
    await user.click(composer());
    await user.keyboard("{Escape}jrWe{Escape} will");
    expect(composer()).toHaveValue("We will");
  });

  it("is still a reply after the node refused it", async () => {
    const { user, mock } = await openFamily();
    await user.click(composer());
    mock.failNext("post", "disk_full");
    await user.keyboard("{Escape}jrWe will{Enter}");
    mock.failNext("post", "disk_full");
    await user.click(await screen.findByRole("button", { name: "Try again" }));
    await user.click(await screen.findByRole("button", { name: "Edit" }));
    expect(screen.getByRole("textbox", { name: /Reply to/ })).toHaveValue("We will");
    await user.keyboard("{Enter}");
    await findPost("We will");
    const reply_to = stored(mock, FAMILY, "keep the cat").event.id;
    expect(argsOf(mock, "post")).toMatchObject([{ reply_to }, { reply_to }, { reply_to }]);
  });

  it("is counted under the answered post, which opens the thread", async () => {
    const { user } = await openFamily();
    await user.click(within(post(/Who comes when/)).getByRole("button", { name: "1 reply" }));
    const thread = within(await screen.findByRole("region", { name: "Thread" }));
    expect((await thread.findByText(/I arrive/)).closest("article")).not.toHaveClass("post-bubble");
  });
});

describe("a reaction", () => {
  it("names its people, and a second press takes the own one back", async () => {
    const { user } = await openFamily();
    const heart = within(post(/First kite/)).getByRole("button", { name: /^❤️, 3/ });
    expect(heart.dataset.people?.replace(/[\u2068\u2069]/g, "")).toBe("you, Grandpa and Yui");
    expect(heart).toHaveAttribute("aria-pressed", "true");
    await user.click(heart);
    expect(await screen.findByRole("button", { name: /^❤️, 2/, pressed: false })).toBeVisible();
  });

  it("is one press away in the tools of a bubble", async () => {
    const { user } = await openFamily();
    await user.hover(post(/keep the cat/));
    await user.click(screen.getByRole("button", { name: "React with 🙏" }));
    expect(await screen.findByRole("button", { name: /^🙏, 1/, pressed: true })).toBeVisible();
  });

  it("is any emoji, by keys alone, and the picker remembers it and the skin tone", async () => {
    const { user } = await openFamily();
    await user.click(composer());
    await user.keyboard("{Escape}je");
    await user.click(screen.getByRole("button", { name: "Skin tone: none" }));
    await user.keyboard("vulcan{Enter}");
    await screen.findByRole("button", { name: /^🖖🏻, 1/, pressed: true });
    await user.keyboard("{Control>}e{/Control}{Enter}");
    expect(composer()).toHaveValue("🖖🏻");
  });

  it("is found by walking from group to group", async () => {
    const { user } = await openFamily();
    await user.click(composer());
    await user.keyboard("{Control>}e{/Control}qqq");
    await screen.findByText("No emoji found.");
    await user.keyboard("{PageDown}{PageDown}{PageDown}{ArrowRight}{Enter}");
    expect(composer()).toHaveValue("🐒");
  });
});

describe("typing", () => {
  it("is shown, and hidden from readers", async () => {
    const { mock } = await openFamily();
    const { minato, grandpa } = familyOf(mock.world);
    await waitFor(() => {
      expect(statusLine()).toBe("Minato is typing");
    });
    expect(document.querySelector(".typing")).toHaveAttribute("aria-hidden", "true");
    setTyping(mock.world, FAMILY, [minato, grandpa]);
    await waitFor(() => {
      expect(statusLine()).toBe("Minato and Grandpa are typing");
    });
  });

  it("is reported from the first key until the post", async () => {
    const { user, mock } = await openFamily();
    await screen.findByText(/is typing/);
    await user.type(composer(), "a{Enter}");
    expect(argsOf(mock, "typing")).toMatchObject([{ is_typing: true }, { is_typing: false }]);
  });
});

it("shows the address of a link with a text before it opens", async () => {
  const { user, mock } = await openFamily();
  const text = "~~six~~ [the timetable](https://trains.example/sunday)";
  arrive(mock.world, FAMILY, familyOf(mock.world).yui, text);
  await user.click(await screen.findByRole("link", { name: "the timetable" }));
  expect(screen.getByText("six").tagName).toBe("S");
  expect(screen.getByRole("dialog")).toHaveTextContent("https://trains.example/sunday");
  expect(argsOf(mock, "open_link")).toEqual([]);
});

it("marks only the stranger who uses a known name in a public topic", async () => {
  const { mock, user } = await openFamily();
  const { yui } = familyOf(mock.world);
  const stranger = (name: string, digit: string) => ({
    name,
    npub: `npub1${digit.repeat(12)}`,
    pubkey: digit.repeat(64),
  });
  arrive(mock.world, "kamakura", stranger("yui", "7"), "first");
  arrive(mock.world, "kamakura", yui, "second");
  arrive(mock.world, "kamakura", stranger("Taro", "8"), "third");
  await user.click(screen.getByRole("button", { name: /Kamakura/ }));
  await screen.findByText(/you know/);
  const heads = ["first", "second", "third"].map((text) =>
    said(post(text).querySelector(".post-head"))?.replace(/\d\d:\d\d$/, ""),
  );
  expect(heads).toEqual(["yuinot the yui you know…7777", "Yui", "Taro…8888"]);
});
