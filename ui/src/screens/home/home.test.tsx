// Home and the inbox, in the window as a whole.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { LEA, MINATO, PRIYA } from "../../ipc/mock/people";
import { made } from "../../ipc/mock/posts";
import { REQUESTS } from "../../ipc/mock/talks";
import { arrive } from "../../ipc/mock/world";
import { applyBatch } from "../../stores/app/start";
import { useTopics } from "../../stores/topics/topics";
import { useRequests } from "../../stores/private/requests";
import { useView } from "../../stores/app/view";
import { composer, openApp, openMeshLab, topics } from "../../testing/app";
import { topicId } from "../../ipc/mock/ids";

/** The post itself, which the inbox or a reply may name, too. */
const postWith = (text: RegExp): HTMLElement => {
  const found = screen
    .getAllByRole("article")
    .find((post) => text.test(post.querySelector(".post-text")?.textContent ?? ""));
  if (found === undefined) throw new Error(`no post says ${String(text)}`);
  return found;
};
const place = (name: RegExp) => topics().getByRole("button", { name });
const panel = () => within(screen.getByRole("complementary"));
const item = (text: RegExp) => panel().findByRole("button", { name: text });

describe("the inbox", () => {
  it("shows what is for me from all topics, counts what is new, and updates by itself", async () => {
    const { user, mock } = await openMeshLab();
    await user.click(place(/^Inbox/));
    // Items that are older than the first window are not new.
    await item(/Jonas Weber mentioned you.*mesh-lab.*PoE injector/);
    expect(panel().getByRole("status")).toHaveTextContent("");
    act(() => {
      arrive(mock.world, "announcements", LEA, "@Aya Kitamura the new version is out");
    });
    const news = await item(/Léa Fournier mentioned you.*announcements.*new$/);
    await waitFor(() => {
      expect(place(/^Inbox/)).toHaveTextContent("1 new");
    });
    // The newest comes first.
    const all = panel().getAllByRole("button", { name: /you/ });
    expect(all[0]).toBe(news);
  });

  it("leads to the place of a post, which is then read, and stays open", async () => {
    const { user, mock } = await openMeshLab();
    await user.click(place(/^Inbox/));
    await item(/Jonas Weber/);
    act(() => {
      arrive(mock.world, "announcements", LEA, "@Aya Kitamura the new version is out");
    });
    await user.click(await item(/Léa Fournier/));
    await waitFor(() => {
      expect(postWith(/the new version is out/)).toHaveClass("post-found");
    });
    expect(useView.getState().topic).toBe(topicId("announcements"));
    expect(place(/^Inbox/)).not.toHaveTextContent("new");
    await item(/Léa Fournier mentioned you/);
  });

  it("counts mentions and requests, and is opened from the tray", async () => {
    const { mock } = await openMeshLab();
    act(() => {
      arrive(mock.world, "announcements", LEA, "@Aya Kitamura the new version is out");
    });
    await waitFor(() => {
      expect(place(/^Inbox/)).toHaveTextContent("1 new");
    });
    mock.world.requests = REQUESTS.filter((one) => one.is_known).slice(0, 1);
    useRequests.getState().refresh();
    await waitFor(() => {
      expect(place(/^Inbox/)).toHaveTextContent("2 new");
    });
    act(() => {
      applyBatch({ events: [], opens_inbox: true });
    });
    await panel().findByRole("heading", { name: "Inbox" });
  });

  it("leads to a reply in the timeline", async () => {
    const { user, mock } = await openMeshLab();
    const own = mock.world.posts
      .get("mesh-lab")
      ?.find((post) => /測りました/.test(post.event.content));
    if (own?.reply == null) throw new Error("there is no such post");
    const reply = { root: own.reply.root, parent: own.event.id };
    const answer = made(PRIYA, Date.now(), "Thank you, 42 it is", { reply });
    answer.event.tags.push(["p", own.event.pubkey]);
    mock.world.posts.get("mesh-lab")?.push(answer);
    act(() => {
      mock.tell({ topic: "mesh-lab", type: "post", arrival: "live", ...answer });
    });
    await user.keyboard("{Control>}j{/Control}");
    await user.click(await item(/Priya Raman replied to you/));
    await waitFor(() => {
      expect(postWith(/42 it is/)).toHaveClass("post-found");
    });
    expect(useView.getState().isThreadOpen).toBe(false);
  });

  it("can be gone through by keys, and leaves out whom one muted", async () => {
    const { user, mock } = await openMeshLab();
    act(() => {
      arrive(mock.world, "announcements", LEA, "@Aya Kitamura first");
    });
    await waitFor(() => {
      expect(place(/^Inbox/)).toHaveTextContent("1 new");
    });
    act(() => {
      arrive(mock.world, "announcements", MINATO, "@Aya Kitamura second");
    });
    await waitFor(() => {
      expect(place(/^Inbox/)).toHaveTextContent("2 new");
    });
    await user.keyboard("{Control>}j{/Control}");
    const second = await item(/みなと mentioned you.*new$/);
    await waitFor(() => {
      expect(second).toHaveFocus();
    });
    await user.keyboard("{ArrowDown}");
    expect(await item(/Léa Fournier/)).toHaveFocus();
    await user.keyboard(" ");
    await waitFor(() => {
      expect(place(/^Inbox/)).toHaveTextContent("1 new");
    });
    expect(useView.getState().topic).toBe(topicId("mesh-lab"));
    mock.world.muted.set(MINATO.pubkey, MINATO);
    act(() => {
      mock.tell({ topic: null, type: "resync" });
    });
    await waitFor(() => {
      expect(panel().queryByRole("button", { name: /みなと/ })).toBeNull();
    });
  });

  it("can be read at once, and shows one kind at a time", async () => {
    const { user, mock } = await openMeshLab();
    act(() => {
      arrive(mock.world, "announcements", LEA, "@Aya Kitamura first");
    });
    await user.click(place(/^Inbox/));
    await item(/Léa Fournier.*new$/);
    await user.click(panel().getByRole("button", { name: "Mark all as read" }));
    expect(place(/^Inbox/)).not.toHaveTextContent("new");
    await user.click(panel().getByRole("button", { name: "Replies" }));
    expect(panel().queryByRole("button", { name: /Léa Fournier/ })).toBeNull();
  });
});

describe("home", () => {
  it("shows the posts of all topics, newest first, and a topic with many as one line", async () => {
    const { user, mock } = await openApp();
    act(() => {
      arrive(mock.world, "announcements", LEA, "the newest of all");
    });
    await user.keyboard("{Alt>}{Home}{/Alt}");
    await screen.findByRole("heading", { name: "Home" });
    await screen.findByText("the newest of all");
    const newest = postWith(/the newest of all/);
    expect(screen.getAllByRole("article")[0]).toBe(newest);
    within(newest).getByRole("button", { name: "announcements" });
    within(postWith(/13:00 works/)).getByRole("button", { name: "mesh-lab" });
    // 148 new posts would bury the others.
    screen.getByText(/148 new in/);
    const fromGlobal = screen.queryAllByRole("button", { name: "global" });
    expect(fromGlobal.filter((button) => button.closest("article") !== null)).toEqual([]);
    act(() => {
      arrive(mock.world, "rust-jp", MINATO, "and another one");
    });
    await screen.findByText("and another one");
    expect(screen.getAllByRole("article")[0]).toBe(postWith(/and another one/));
  });

  it("pages back through time", async () => {
    const { user, mock } = await openApp();
    for (let n = 0; n < 80; n += 1) {
      const post = arrive(
        mock.world,
        n % 2 === 0 ? "rust-jp" : "announcements",
        LEA,
        `post ${String(n)}.`,
      );
      post.event.created_at += n - 100;
    }
    const read = [...mock.world.topics.values()].map((topic) => ({ ...topic, unread: 0 }));
    for (const topic of read) mock.world.topics.set(topic.name, topic);
    act(() => {
      useTopics.getState().set(read.filter((topic) => topic.name !== "global"));
    });
    await user.keyboard("{Alt>}{Home}{/Alt}");
    await screen.findByText("post 79.");
    const shown = () => screen.getAllByRole("article").length;
    expect(shown()).toBe(30);
    expect(screen.queryByText("post 49.")).toBeNull();
    await user.click(screen.getByRole("button", { name: "Show more" }));
    await screen.findByText("post 49.");
    expect(shown()).toBe(60);
    const texts = screen.getAllByText(/^post \d+\.$/).map((one) => one.textContent);
    expect(texts).toEqual(texts.map((_, at) => `post ${String(79 - at)}.`));
  });

  it("answers below the post, in its topic, and names who reads it", async () => {
    const { user, mock } = await openApp();
    await user.click(place(/^Home/));
    await screen.findByText(/13:00 works/);
    const post = postWith(/13:00 works/);
    await user.hover(post);
    await user.click(within(post).getByRole("button", { name: "Reply" }));
    const field = screen.getByRole("textbox", { name: /Léa Fournier/ });
    expect(field).toHaveFocus();
    screen.getByText(/mesh-lab.*Public/);
    await user.type(field, "See you then{Enter}");
    expect(field).toHaveValue("");
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("textbox", { name: /Léa Fournier/ })).toBeNull();
    const sent = mock.calls.find((call) => call.name === "post")?.args;
    expect(sent).toMatchObject({ topic: "mesh-lab", text: "See you then" });
    await within(postWith(/13:00 works/)).findByText("1 reply");
    await within(postWith(/See you then/)).findByRole("button", { name: /In reply to Léa/ });
  });

  it("reacts, and goes to the place of a post", async () => {
    const { user } = await openApp();
    await user.click(place(/^Home/));
    const like = await within(
      await screen.findByText(/出町柳/).then(() => postWith(/出町柳/)),
    ).findByRole("button", { name: /同感/ });
    await user.click(like);
    await waitFor(() => {
      expect(within(postWith(/出町柳/)).getByRole("button", { name: /同感/ })).toHaveTextContent(
        "3",
      );
    });
    await user.click(within(postWith(/出町柳/)).getByRole("button", { name: "mesh-lab" }));
    await waitFor(() => {
      expect(composer()).toBeVisible();
    });
    await waitFor(() => {
      expect(postWith(/出町柳/)).toHaveClass("post-found");
    });
  });
});
