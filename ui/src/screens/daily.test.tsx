// What somebody meets who uses the window every day.
import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { describe, expect, it, vi } from "vitest";
import { nowName, tickName, tookOf } from "../domain/lanes";
import { MINATO } from "../ipc/mock/people";
import { made } from "../ipc/mock/posts";
import { arrive } from "../ipc/mock/world";
import { useMembers } from "../stores/people/members";
import { useTopics } from "../stores/topics/topics";
import { useView } from "../stores/app/view";
import { chooseRare, composer, openApp, openMeshLab, postWith, topics } from "../testing/app";
import { topicId } from "../ipc/mock/ids";

const row = (name: RegExp) => topics().getByRole("button", { name });
const names = () =>
  useTopics
    .getState()
    .topics.map((topic) => topic.name)
    .slice(0, 3);

describe("a topic", () => {
  it("opens at the first unread post also when it was open before", async () => {
    const { user, mock } = await openMeshLab();
    await user.click(row(/rust-jp/));
    act(() => {
      arrive(mock.world, "mesh-lab", MINATO, "while you were away");
    });
    const topic = mock.world.topics.get("mesh-lab");
    if (topic === undefined) throw new Error("there is no such topic");
    mock.world.topics.set("mesh-lab", { ...topic, unread: 1 });
    act(() => {
      useTopics.getState().set([...mock.world.topics.values()]);
    });
    await user.click(row(/mesh-lab/));
    await screen.findByText("while you were away");
    expect(screen.getByText(/^\d+ new since/)).toBeVisible();
  });

  it("is marked where somebody is named, in the list and in the title, until it is read", async () => {
    vi.spyOn(document, "hasFocus").mockReturnValue(true);
    const { user, mock } = await openApp();
    await user.click(row(/rust-jp/));
    act(() => {
      arrive(mock.world, "announcements", MINATO, "@Aya Kitamura look at this");
      arrive(mock.world, "announcements", MINATO, "and at this");
    });
    await waitFor(() => {
      expect(row(/announcements/)).toHaveTextContent(/@([2-9])\1 unread 1 for you/);
    });
    await waitFor(() => {
      expect(document.title).toBe("(1) rust-jp – kukuri");
    });
    await user.click(row(/announcements/));
    await waitFor(() => {
      expect(document.title).toBe("announcements – kukuri");
    });
    expect(row(/announcements/)).not.toHaveTextContent("@");
    vi.restoreAllMocks();
  });

  it("that was open last is open after the start", async () => {
    localStorage.setItem("kukuri.topic", JSON.stringify("rust-jp"));
    await openApp();
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("rust-jp"));
    });
  });

  it("that a newcomer named is where they begin", async () => {
    const { user } = await openApp({ stage: "first_start", isEmpty: true });
    await user.type(screen.getByRole("textbox", { name: /people call you/ }), "Aya");
    await user.click(screen.getByRole("radio", { name: /Look around/ }));
    await user.type(screen.getByRole("textbox", { name: "Add a topic" }), "tea-club");
    await user.click(screen.getByRole("button", { name: "Open kukuri" }));
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("tea-club"));
    });
    await waitFor(() => {
      expect(composer()).toHaveFocus();
    });
  });

  it("can be pinned, moved and muted", async () => {
    const { user } = await openMeshLab();
    const choose = async (topic: RegExp, item: string) => {
      fireEvent.contextMenu(row(topic));
      await user.click(await screen.findByRole("menuitem", { name: item }));
    };
    await choose(/写真/, "Pin to the top");
    expect(names()[0]).toBe("写真フィルム");
    await choose(/global/, "Move up");
    expect(names()).toEqual(["写真フィルム", "global", "announcements"]);
    // A pinned topic stays among the pinned ones.
    await choose(/写真/, "Move down");
    expect(names()[0]).toBe("写真フィルム");
    await choose(/global/, "Mute this topic");
    await user.click(screen.getByRole("menuitem", { name: "Mute always" }));
    expect(row(/global/)).not.toHaveClass("row-unread");
  });
});

describe("a right click on a post", () => {
  it("offers to copy, to answer and to copy a link", async () => {
    const { user } = await openMeshLab();
    const copy = vi.spyOn(navigator.clipboard, "writeText");
    fireEvent.contextMenu(postWith(/13:00 works/));
    await user.click(await screen.findByRole("menuitem", { name: "Copy text" }));
    expect(copy).toHaveBeenLastCalledWith(expect.stringMatching(/^13:00 works/));
    fireEvent.contextMenu(postWith(/13:00 works/));
    await chooseRare(user, "Copy link to message");
    expect(copy).toHaveBeenLastCalledWith(
      expect.stringMatching(/^kukuri:topic\/mesh-lab\/[0-9a-f]{64}\/note1/),
    );
    fireEvent.contextMenu(postWith(/13:00 works/));
    await user.click(await screen.findByRole("menuitem", { name: "Reply" }));
    await waitFor(() => {
      expect(screen.getByRole("textbox", { name: /Reply to/ })).toHaveFocus();
    });
  });
});

describe("a link in a post", () => {
  it("is opened only after a look at the address", async () => {
    const { user, mock } = await openMeshLab();
    const opened = () => mock.calls.filter((call) => call.name === "open_link");
    act(() => {
      arrive(mock.world, "mesh-lab", MINATO, "see https://example.org/a?b=c.");
    });
    await user.click(await screen.findByRole("link", { name: "https://example.org/a?b=c" }));
    expect(opened()).toEqual([]);
    expect(screen.getByRole("dialog")).toHaveTextContent("example.org");
    await user.click(screen.getByRole("button", { name: "Open in the browser" }));
    expect(opened().map((call) => call.args)).toEqual([{ address: "https://example.org/a?b=c" }]);
    await waitFor(() => {
      expect(composer()).toHaveFocus();
    });
    const copy = vi.spyOn(navigator.clipboard, "writeText");
    fireEvent.contextMenu(screen.getByRole("link", { name: "https://example.org/a?b=c" }));
    await user.click(await screen.findByRole("menuitem", { name: "Copy the address" }));
    expect(copy).toHaveBeenLastCalledWith("https://example.org/a?b=c");
  });
});

describe("the keyboard", () => {
  it("goes from area to area with Tab, and within one with the arrows", async () => {
    const { user } = await openMeshLab();
    composer().focus();
    await user.keyboard("{Shift>}{Tab}{/Shift}");
    expect(document.activeElement?.outerHTML.slice(0, 200)).toMatch(/^<article/);
    await user.keyboard("{Shift>}{Tab}{/Shift}");
    expect(row(/mesh-lab/)).toHaveFocus();
    await user.keyboard("{ArrowDown}");
    expect(row(/rust-jp/)).toHaveFocus();
    await user.keyboard("{Shift>}{Tab}{/Shift}");
    expect(screen.getByRole("button", { name: /^Topic list/ })).toHaveFocus();
    await user.keyboard("{Tab}");
    expect(row(/rust-jp/)).toHaveFocus();
    await user.keyboard("{Tab}{Tab}");
    expect(composer()).toHaveFocus();
  });

  it("makes the text larger and smaller, and sets it back", async () => {
    const { user, mock } = await openMeshLab();
    await user.keyboard("{Control>}++{/Control}");
    expect(mock.world.settings.text_size).toBe(125);
    await user.keyboard("{Control>}-{/Control}");
    expect(mock.world.settings.text_size).toBe(110);
    await user.keyboard("{Control>}0{/Control}");
    expect(mock.world.settings.text_size).toBe(100);
  });

  it("chooses an emoji, and typing goes on behind it", async () => {
    const { user } = await openMeshLab();
    await user.type(composer(), "ok ");
    await user.keyboard("{Control>}e{/Control}");
    await screen.findByRole("option", { name: "thumbs up" });
    await user.keyboard("ありが{Enter}!");
    expect(composer()).toHaveValue("ok 🙏!");
    await user.keyboard("{Control>}e{/Control}kite{Enter}");
    expect(composer()).toHaveValue("ok 🙏!🪁");
  });

  it("goes through what was found, and to its place in the timeline", async () => {
    const { user } = await openMeshLab();
    await user.keyboard("{Control>}f{/Control}works");
    await screen.findByRole("button", { name: /13:00 ?works/ });
    await user.keyboard("{ArrowDown}{Enter}");
    await waitFor(() => {
      expect(postWith(/13:00 works/)).toHaveClass("post-found");
    });
  });
});

describe("a search", () => {
  it("says how many match in all, not how many are shown", async () => {
    const { user, mock } = await openMeshLab();
    const posts = mock.world.posts.get("announcements");
    for (let n = 0; n < 120; n += 1) {
      posts?.push(made(MINATO, Date.now() - n * 1000, `needle ${String(n)}`));
    }
    await user.keyboard("{Control>}{Shift>}f{/Shift}{/Control}needle");
    expect(await screen.findByText("120 messages")).toBeVisible();
  });
});

describe("a window that becomes narrow", () => {
  it("does not cover the posts with the members", async () => {
    await openMeshLab();
    const resize = (width: number) => {
      act(() => {
        vi.stubGlobal("innerWidth", width);
        window.dispatchEvent(new Event("resize"));
      });
    };
    resize(1280);
    act(() => {
      useView.getState().setPanel(true);
    });
    resize(900);
    expect(screen.queryByRole("complementary")).toBeNull();
    resize(1280);
    expect(screen.getByRole("complementary")).toBeVisible();
    vi.unstubAllGlobals();
  });
});

describe("the check of this device", () => {
  it("is made again when the network goes, and when it comes back", async () => {
    const { user, mock } = await openMeshLab();
    const checks = () => mock.calls.filter((call) => call.name === "check_device").length;
    await user.keyboard("{Alt>}3{/Alt}");
    expect(await screen.findByText("checked just now")).toBeVisible();
    expect(checks()).toBe(1);
    act(() => {
      useMembers.setState({ offlineSince: Date.now() });
    });
    await waitFor(() => {
      expect(checks()).toBe(2);
    });
    act(() => {
      useMembers.setState({ offlineSince: null });
    });
    await waitFor(() => {
      expect(checks()).toBe(3);
    });
  });
});

describe("times of the connection view", () => {
  it("count from when somebody was looked for, and are not called the same", () => {
    const attempt = {
      source: "mdns",
      peer: "a",
      started_at: "",
      started_after_ms: 865_000,
      took_ms: 340,
      result: "found",
      detail: "",
    } as const;
    expect(tookOf([attempt], "a")).toBe(340);
    expect(tookOf([attempt], "b")).toBeNull();
    const ticks = [45_000, 60_000, 75_000, 90_000, 105_000, 120_000].map(tickName);
    expect(ticks).toEqual(["45 s", "1 min", "1:15", "1:30", "1:45", "2 min"]);
    expect([7900, 1_200_000, 1_259_900].map(nowName)).toEqual(["7.9", "20 min", "20:59"]);
  });
});
