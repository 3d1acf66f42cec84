import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import axe from "axe-core";
import { describe, expect, it, vi } from "vitest";
import { MINATO, PEERS } from "../ipc/mock/people";
import { made } from "../ipc/mock/posts";
import { arrive } from "../ipc/mock/world";
import { useSettings } from "../stores/app/settings";
import { useThread } from "../stores/posts/thread";
import { useTimeline } from "../stores/posts/timeline";
import { useTopics } from "../stores/topics/topics";
import { useView } from "../stores/app/view";
import {
  byPencil,
  chooseRare,
  changeTopic,
  composer,
  openApp,
  openMeshLab,
  postWith,
  topics,
} from "../testing/app";
import { peopleOf } from "./timeline/people";
import { topicId } from "../ipc/mock/ids";

const row = (name: string | RegExp) => topics().getByRole("button", { name });

describe("the timeline", () => {
  it("says at its start what is not kept on this device", async () => {
    const { user, mock } = await openApp();
    await user.click(row(/mesh-lab/));
    await screen.findByText(/13:00 works/);
    expect(screen.queryByText(/not kept on this device/)).toBeNull();
    changeTopic(mock, "mesh-lab", { complete_since: "2026-03-01T12:00:00.000Z" });
    expect(await screen.findByText(/This device keeps no messages from before/)).toBeVisible();
  });

  it("says above the composer why nothing is fetched", async () => {
    const { mock } = await openMeshLab();
    const full = { reason: "disk_full", since: "2026-03-01T12:00:00.000Z" } as const;
    changeTopic(mock, "mesh-lab", { stalled: full });
    expect(await screen.findByText(/The disk is full: new messages cannot arrive/)).toBeVisible();
    changeTopic(mock, "mesh-lab", { stalled: null });
    expect(screen.queryByText(/The disk is full/)).toBeNull();
  });

  it("says above the composer that members refuse posts for their time", async () => {
    const { mock } = await openMeshLab();
    const dispute = {
      members: 3,
      ahead_ms: 3_480_000,
      suspect: "ours",
      effect: "refused",
    } as const;
    const clock = { members: 3, dispute, is_synchronised: null };
    changeTopic(mock, "mesh-lab", { clock });
    const said = "3 people say that your clock is 58 min ahead; they reject your messages";
    expect(await screen.findByText(said)).toBeVisible();
  });

  it("shows the unread line, the thread's summary and the own post's way", async () => {
    await openMeshLab();
    expect(screen.getByText(/^2 new since/)).toBeVisible();
    expect(await screen.findByRole("button", { name: /6 replies/ })).toBeVisible();
    expect(within(postWith(/mounting plates/)).getByRole("img")).toHaveAccessibleName(
      "Somebody has it",
    );
    expect(postWith(/could you bring the spare/)).toHaveClass("post-mention");
  });

  it("posts with Ctrl Enter, and never while a word is composed", async () => {
    const { user, mock } = await openMeshLab();
    await user.type(composer(), "かな");
    fireEvent.keyDown(composer(), { key: "Enter", ctrlKey: true, isComposing: true });
    fireEvent.keyDown(composer(), { key: "Enter", ctrlKey: true, keyCode: 229 });
    expect(mock.calls.some((call) => call.name === "post")).toBe(false);
    await user.keyboard("{Control>}{Enter}{/Control}");
    await screen.findByText("かな", { selector: ".post-text" });
    expect(composer()).toHaveValue("");
  });

  it("posts with Enter, makes a line with Shift Enter, and the other way if that is set", async () => {
    const { user, mock } = await openMeshLab();
    await user.type(composer(), "one{Shift>}{Enter}{/Shift}two");
    expect(composer()).toHaveValue("one\ntwo");
    await act(() => useSettings.getState().change({ enter_posts: false }));
    await user.type(composer(), "{Enter}three");
    expect(composer()).toHaveValue("one\ntwo\nthree");
    expect(mock.calls.some((call) => call.name === "post")).toBe(false);
    await act(() => useSettings.getState().change({ enter_posts: true }));
    await user.type(composer(), "{Enter}");
    await waitFor(() => {
      expect(mock.calls.filter((call) => call.name === "post")).toHaveLength(1);
    });
  });

  it("keeps the text when the disk is full", async () => {
    const { user, mock } = await openMeshLab();
    mock.failNext("post", "disk_full");
    await user.type(composer(), "土曜の件");
    await user.click(screen.getByRole("button", { name: "Send" }));
    expect(await screen.findByRole("alert")).toHaveTextContent("Not sent: the disk is full");
    expect(screen.getByText("土曜の件")).toHaveClass("refused-text");
    await user.click(screen.getByRole("button", { name: "Try again" }));
    await screen.findByText("土曜の件", { selector: ".post-text" });
    expect(screen.queryByRole("alert")).toBeNull();
  });

  it("says when the folder of a full disk cannot be opened", async () => {
    const { user, mock } = await openMeshLab();
    mock.failNext("post", "disk_full");
    await user.type(composer(), "土曜の件{Enter}");
    mock.failNext("open_data_folder", "unexpected");
    await user.click(await screen.findByRole("button", { name: "Open data folder" }));
    expect(await screen.findByText(/Could not open the folder/)).toBeVisible();
  });

  it("takes a reaction back, and shows a word that somebody sent", async () => {
    const { user } = await openMeshLab();
    await user.hover(postWith(/出町柳/));
    const post = within(postWith(/出町柳/));
    await user.click(post.getByRole("button", { name: /^👍, 3/ }));
    expect(await post.findByRole("button", { name: /^👍, 4/ })).toHaveAttribute(
      "aria-pressed",
      "true",
    );
    await user.click(post.getByRole("button", { name: /^👍, 4/ }));
    expect(await post.findByRole("button", { name: /^👍, 3/ })).toHaveAttribute(
      "aria-pressed",
      "false",
    );
    expect(post.getByRole("button", { name: /^同感, 2/ })).toBeVisible();
  });

  it("shows a post's tools when the pointer enters it without leaving anything", async () => {
    await openMeshLab();
    const post = postWith(/出町柳/);
    expect(within(post).queryByRole("button", { name: "More" })).toBeNull();
    fireEvent.mouseOver(post, { relatedTarget: composer() });
    expect(within(post).getByRole("button", { name: "More" })).toBeInTheDocument();
  });

  it("mutes an author and gives them back", async () => {
    const { user } = await openMeshLab();
    await user.hover(postWith(/出町柳/));
    await user.click(within(postWith(/出町柳/)).getByRole("button", { name: "More" }));
    await chooseRare(user, /Mute/);
    await waitFor(() => {
      expect(screen.queryByText(/出町柳/)).toBeNull();
    });
    await user.click(screen.getByRole("button", { name: "Undo" }));
    expect(await screen.findByText(/出町柳/)).toBeVisible();
  });

  it("shows what arrives, and who it is from", async () => {
    const { mock } = await openMeshLab();
    act(() => {
      arrive(mock.world, "mesh-lab", MINATO, "<b>just now</b>");
    });
    expect(await screen.findByText("<b>just now</b>")).toBeVisible();
  });

  it("moves with J and K and opens a thread with T, but not while typing", async () => {
    const { user } = await openMeshLab();
    await user.type(composer(), "jkt");
    expect(useView.getState().isThreadOpen).toBe(false);
    await user.keyboard("{Escape}");
    await waitFor(() => {
      expect(document.activeElement?.tagName).toBe("ARTICLE");
    });
    const last = document.activeElement;
    await user.keyboard("k");
    await waitFor(() => {
      expect(document.activeElement).not.toBe(last);
    });
    await user.keyboard("t");
    expect(useView.getState().isThreadOpen).toBe(true);
    expect(useThread.getState().topic).toBe(topicId("mesh-lab"));
  });

  it("answers and reacts in a thread by the keyboard", async () => {
    const { user } = await openMeshLab();
    composer().focus();
    await user.keyboard("{Escape}");
    await waitFor(() => {
      expect(document.activeElement?.tagName).toBe("ARTICLE");
    });
    await user.keyboard("jt");
    const thread = within(await screen.findByRole("region", { name: "Thread" }));
    const answer = (await thread.findAllByRole("article")).at(-1);
    answer?.focus();
    await user.keyboard("{ArrowDown}e");
    expect(screen.getByRole("dialog", { name: "React" })).toBeVisible();
    await user.keyboard("{Escape}");
    answer?.focus();
    await user.keyboard("{ArrowDown}r");
    expect(thread.getByRole("textbox")).toHaveFocus();
  });

  it("marks the topic as read when the newest is seen", async () => {
    vi.spyOn(document, "hasFocus").mockReturnValue(true);
    const { user, mock } = await openApp();
    await user.click(row(/announcements/));
    act(() => {
      arrive(mock.world, "announcements", MINATO, "version 0.1.1");
    });
    await screen.findByText("version 0.1.1");
    await waitFor(() => {
      expect(mock.calls.some((call) => call.name === "mark_read")).toBe(true);
    });
    vi.restoreAllMocks();
  });

  it("offers the first step where nothing is", async () => {
    const { user } = await openApp();
    await user.click(row(/写真フィルム/));
    expect(await screen.findByText(/Only you are in/)).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Write the first message" }));
    expect(composer()).toHaveFocus();
  });

  it("holds at most 200 rows of 100,000 posts", async () => {
    const { user, view } = await openApp();
    await user.click(row(/global/));
    await waitFor(() => {
      expect(view.container.querySelectorAll("article").length).toBeGreaterThan(5);
    });
    expect(view.container.querySelectorAll("article").length).toBeLessThanOrEqual(200);
    expect(
      useTimeline.getState().timelines[topicId("global")]?.window.posts.length,
    ).toBeGreaterThan(100);
  });
});

describe("two people of one name", () => {
  const stranger = (name: string, digit: string) => ({
    name,
    npub: `npub1${digit.repeat(12)}8r2c`,
    pubkey: digit.repeat(64),
  });

  it("are told apart by the ends of their keys", async () => {
    const { mock } = await openMeshLab();
    act(() => {
      arrive(mock.world, "mesh-lab", stranger("みなと", "a"), "a copy of the name");
      arrive(mock.world, "mesh-lab", MINATO, "the one who was here before");
    });
    await screen.findByText("the one who was here before");
    expect(postWith(/a copy of the name/)).toHaveTextContent("みなと…8r2c");
    expect(postWith(/who was here before/)).toHaveTextContent("みなと…s9ln");
  });

  it("are told apart when the name is one's own, however it is written", async () => {
    const { mock } = await openMeshLab();
    act(() => {
      arrive(mock.world, "mesh-lab", stranger("Aya Kitamura", "b"), "the very name");
      arrive(mock.world, "mesh-lab", stranger("ＡＹＡ kitamura", "c"), "nearly the name");
    });
    await screen.findByText("nearly the name");
    expect(postWith(/the very name/)).toHaveTextContent("you know…8r2c");
    expect(postWith(/nearly the name/)).toHaveTextContent("you know…8r2c");
    expect(postWith(/mounting plates/)).not.toHaveTextContent("you know");
  });

  it("are known by what came first to this device, not by who is connected or dates back", () => {
    const name = { name: "tomo" };
    const known = { ...MINATO, ...name };
    const copy = { ...stranger("tomo", "e") };
    const at = Date.parse("2026-05-14T00:00:00Z");
    const first = { ...made(known, at, "first"), received_at: "2026-05-14T00:00:01Z" };
    const dated = { ...made(copy, at - 9e6, "dated"), received_at: "2026-05-14T00:09:00Z" };
    const [peer] = PEERS;
    if (peer === undefined) throw new Error("there are peers");
    const people = peopleOf([dated, first], [{ ...peer, author: copy }], {
      pubkey: "f".repeat(64),
      name: null,
    });
    expect([...people.namesakes]).toEqual([copy.pubkey]);
    expect(people.names).toEqual(["tomo"]);
  });
});

describe("topics and overlays", () => {
  it("joins from the palette, leaves after asking", async () => {
    const { user } = await openMeshLab();
    await user.keyboard("{Control>}k{/Control}");
    await user.keyboard("weather");
    await user.click(screen.getByRole("option", { name: /Join/ }));
    expect(await screen.findByRole("heading", { level: 1, name: "weather" })).toBeVisible();
    await user.click(screen.getAllByRole("button", { name: "More" })[0] as HTMLElement);
    await user.click(screen.getByRole("menuitem", { name: "Leave this topic" }));
    expect(screen.getByRole("dialog")).toHaveTextContent("stay on this device");
    await user.click(screen.getByRole("button", { name: "Leave the topic" }));
    await waitFor(() => {
      expect(screen.queryByRole("button", { name: /weather/ })).toBeNull();
    });
  });

  it.each([true, false])("erases a public topic that is left only if asked: %s", async (erases) => {
    const { user, mock } = await openMeshLab();
    const before = mock.world.posts.size;
    await user.click(screen.getAllByRole("button", { name: "More" })[0] as HTMLElement);
    await user.click(screen.getByRole("menuitem", { name: "Leave this topic" }));
    if (erases) await user.click(screen.getByRole("checkbox", { name: /Also erase/ }));
    await user.click(screen.getByRole("button", { name: "Leave the topic" }));
    await waitFor(() => {
      expect(screen.queryByRole("dialog")).toBeNull();
    });
    if (erases) await screen.findByText(/is erased from this device/);
    expect(mock.world.posts.size).toBe(erases ? before - 1 : before);
  });

  it("keeps the focus in a dialog and gives it back", async () => {
    const { user } = await openMeshLab();
    composer().focus();
    await user.keyboard("{Control>}n{/Control}");
    const dialog = screen.getByRole("dialog");
    for (let tabs = 0; tabs < 6; tabs += 1) {
      await user.tab();
      expect(dialog).toContainElement(document.activeElement as HTMLElement);
    }
    await user.keyboard("{Escape}");
    expect(composer()).toHaveFocus();
  });

  it("says a wrong name in place", async () => {
    const { user, mock } = await openMeshLab();
    mock.failNext("topic.create", "usage");
    await byPencil(user, "New private topic");
    await user.keyboard("x{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("It failed: usage");
  });
});

describe("search", () => {
  it("marks what matches and opens the conversation there", async () => {
    const { user, view } = await openMeshLab();
    await user.keyboard("{Control>}{Shift>}f{/Shift}{/Control}");
    await user.type(screen.getByRole("textbox", { name: "Words to search for" }), "アンテナ");
    await waitFor(() => {
      expect(view.container.querySelectorAll("mark").length).toBeGreaterThan(1);
      for (const mark of view.container.querySelectorAll("mark"))
        expect(mark).toHaveTextContent("アンテナ");
    });
    expect(screen.getByText(/^\d+ messages?$/, { selector: ".search-count" })).toBeVisible();
    await user.click(screen.getAllByRole("button", { name: /アンテナの根元/ })[0] as HTMLElement);
    await waitFor(() => {
      expect(view.container.querySelector(".feed .post-found")).toHaveTextContent("アンテナの根元");
    });
  });
});

describe("connection", () => {
  it("says in sentences what was tried, and links to the settings", async () => {
    const { user } = await openApp();
    await user.click(row(/写真フィルム/));
    await user.click(screen.getByRole("button", { name: "Connection" }));
    expect(await screen.findByText("You are alone here so far")).toBeVisible();
    expect(screen.queryByText(/nobody has published a record/)).toBeNull();
    const view = within(screen.getByRole("region", { name: "Connection" }));
    await user.click(await view.findByRole("button", { name: "Details" }));
    expect(await screen.findByText(/nobody has published a record/)).toBeVisible();
    expect(screen.getByText("1 unreachable")).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Edit bootstrap nodes" }));
    expect(screen.getByRole("textbox", { name: "Bootstrap nodes" })).toHaveDisplayValue(/kyoto/);
  });
});

describe("what a topic takes on the disk", () => {
  it.each([
    ["en", "mesh-lab", "This topic takes 12 MB of at most 1 GB. kukuri has removed nothing"],
    ["en", "自作キーボード", "It is complete since 1 Mar. This device keeps nothing from before."],
    ["ja", "自作キーボード", "3月1日以降はすべて揃っています。"],
    ["ja", "mesh-lab", "このトピックは 12 MB を使っています（上限 1 GB）。"],
  ] as const)("is said in the connection view, %s, %s", async (language, topic, said) => {
    vi.spyOn(Date, "now").mockReturnValue(Date.parse("2026-05-14T09:42:09+09:00"));
    await openApp({ language });
    act(() => {
      useView.getState().openTopic(topicId(topic));
      useView.getState().openTab("connection");
    });
    await waitFor(() => {
      expect(document.querySelector(".kept")).toHaveTextContent(said);
    });
    vi.restoreAllMocks();
  });

  it.each([
    [null, /This topic takes 2 B\. There is no limit\./],
    [1, /Messages of the last ten minutes are kept even above the limit\./],
  ])("is said also with a ceiling of %s", async (ceiling, said) => {
    const { mock } = await openApp();
    const topic = mock.world.topics.get("mesh-lab");
    if (topic === undefined) throw new Error("there is no such topic");
    mock.world.topics.set("mesh-lab", { ...topic, ceiling_bytes: ceiling, stored_bytes: 2 });
    act(() => {
      useTopics.getState().refresh();
      useView.getState().openTopic(topicId("mesh-lab"));
      useView.getState().openTab("connection");
    });
    expect(await screen.findByText(said)).toBeVisible();
  });
});

it("says in Connection that another process runs the node", async () => {
  const { user } = await openApp({ attachedTo: 4121 });
  await user.keyboard("{Alt>}3{/Alt}");
  expect(screen.getByText(/runs in the background \(process 4121\)/)).toBeVisible();
});

describe("the network", () => {
  it("is said to be gone in one word and above the composer, and only by the node", async () => {
    vi.spyOn(navigator, "onLine", "get").mockReturnValue(false);
    const { mock } = await openMeshLab();
    act(() => {
      window.dispatchEvent(new Event("offline"));
    });
    expect(screen.queryByText(/^No network since/)).toBeNull();
    mock.world.isOffline = true;
    for (const [name, topic] of mock.world.topics) {
      mock.world.topics.set(name, { ...topic, neighbours: 0 });
    }
    act(() => {
      mock.tell({ topic: "mesh-lab", type: "peer_left", peer: "a".repeat(64) });
    });
    expect(await screen.findByText(/^No network since/)).toBeVisible();
    expect(row("Offline")).toBeVisible();
    vi.restoreAllMocks();
  });
});

describe("settings", () => {
  it("change the node's configuration and say that it must start again", async () => {
    const { user, mock } = await openMeshLab();
    await user.keyboard("{Control>},{/Control}");
    await user.click(screen.getByRole("button", { name: "Finding people" }));
    await user.click(screen.getByRole("switch", { name: "DHT" }));
    expect(mock.world.settings.dht).toBe(false);
    expect(await screen.findByText(/Restart kukuri to apply/)).toBeVisible();
  });

  it("give back what could not be saved", async () => {
    const { user, mock } = await openMeshLab();
    await user.keyboard("{Control>},{/Control}");
    await user.click(screen.getByRole("button", { name: "Appearance and language" }));
    mock.failNext("change_settings", "read_only");
    await user.click(screen.getByRole("radio", { name: "Dark" }));
    expect(await screen.findByRole("alert")).toHaveTextContent("Could not save");
    expect(screen.getByRole("radio", { name: "Light" })).toBeChecked();
  });
});

describe("every screen", () => {
  const screens: Record<string, () => void> = {
    timeline: () => undefined,
    connection: () => {
      useView.getState().openTab("connection");
    },
    search: () => {
      useView.getState().openSearch();
    },
    home: () => {
      useView.getState().openHome();
    },
    inbox: () => {
      useView.getState().setInbox(true);
    },
    settings: () => {
      useView.getState().openSettings("finding");
    },
    palette: () => {
      useView.getState().setOverlay({ kind: "palette" });
    },
    shortcuts: () => {
      useView.getState().setOverlay({ kind: "shortcuts" });
    },
  };
  for (const language of ["en", "ja"] as const) {
    for (const [name, open] of Object.entries(screens)) {
      it(`${name} in ${language} keeps nobody out`, async () => {
        const { view } = await openApp({ language });
        act(open);
        await waitFor(() => {
          expect(document.documentElement.lang).toBe(language);
        });
        const found = await axe.run(view.container, {
          resultTypes: ["violations"],
          rules: { "color-contrast": { enabled: false } },
        });
        expect(found.violations.map((one) => `${one.id} ${one.nodes[0]?.html ?? ""}`)).toEqual([]);
      });
    }
  }
});
