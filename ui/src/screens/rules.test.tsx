// Three rules that hold on every screen. Each test walks all screens of the tables below.
import { act } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { connect } from "../ipc";
import type { AuthorView, PostView } from "../ipc/bindings";
import { unreachable } from "../ipc/browser/errors";
import { topicId, type Mock } from "../ipc/mock";
import { FAMILY, familyOf, KEN_TALK } from "../ipc/mock/family";
import { useLink } from "../stores/app/link";
import { readAllAgain } from "../stores/app/news";
import { client, dropLiveAnswers } from "../stores/app/queries";
import { useView, type Overlay, type SettingsGroup, type Tab } from "../stores/app/view";
import { useDevices } from "../stores/devices/devices";
import { useEntry } from "../stores/entries/entry";
import { openThread } from "../stores/posts/navigation";
import { useSearch } from "../stores/posts/search";
import { openFamily } from "../testing/app";
import { meshLabWrites } from "../ipc/mock/entries";

type Facts = { ken: AuthorView; post: PostView; peer: string; mock: Mock };
type Open = (facts: Facts) => unknown;

const view = useView.getState;
const topic = topicId(FAMILY);
const PUBLIC = "announcements";
const lobby = topicId(PUBLIC);

const tab = (id: string, name: Tab) => () => {
  view().openTopic(id);
  view().openTab(name);
};

const PAGES: Record<ReturnType<typeof view>["screen"], Open> & Record<string, Open> = {
  topic: tab(lobby, "timeline"),
  talk: tab(topicId(KEN_TALK), "timeline"),
  "private topic": tab(topic, "timeline"),
  connection: tab(lobby, "connection"),
  "private connection": tab(topic, "connection"),
  entries: tab(lobby, "entries"),
  entry: () => {
    tab(lobby, "entries")();
    void useEntry.getState().open(lobby, "channel");
  },
  thread: ({ post }) => openThread(topic, post),
  home: () => view().openHome(),
  inbox: () => view().setInbox(true),
  bookmarks: () => view().openBookmarks(),
  search: () => {
    view().openSearch();
    useSearch.getState().setText("antenna");
    void useSearch.getState().settle();
  },
  settings: () => view().openSettings(),
};

const GROUPS: Record<Exclude<SettingsGroup, "you" | "browser">, null> = {
  devices: null,
  keyring: null,
  network: null,
  finding: null,
  appearance: null,
  notifications: null,
  privacy: null,
  files: null,
  about: null,
};

/** The dialogs that read from the node, or that edit what it has stored. */
const dialogsOf = ({ ken, post, peer }: Facts): Overlay[] => [
  ...(
    [
      "leave",
      "rename",
      "title",
      "export",
      "invite",
      "changes",
      "words",
      "new-key",
      "mailbox",
      "timer",
    ] as const
  ).map((kind) => ({ kind, topic })),
  ...(["found", "founder", "about"] as const).map((kind) => ({ kind, topic: lobby })),
  { kind: "remove", topic, pubkey: ken.pubkey },
  { kind: "person", author: ken },
  { kind: "rename-person", author: ken },
  { kind: "post-details", topic, post },
  { kind: "forward", topic, post, file: null },
  { kind: "rename-device", peer },
  { kind: "remove-device", peer },
  { kind: "erase-profile" },
  { kind: "browsers" },
  { kind: "pencil" },
];

/** Waits until no query reads, and the page has drawn the answers. */
async function settle(): Promise<void> {
  for (let calm = 0; calm < 3; calm = client.isFetching() === 0 ? calm + 1 : 0) {
    await act(() => vi.advanceTimersByTimeAsync(400));
  }
}

async function start(): Promise<Facts> {
  const { mock } = await openFamily(FAMILY, { hasPrivate: true }, (world) => {
    world.writes.set(PUBLIC, meshLabWrites());
    world.about = "I keep bees.";
  });
  await settle();
  const post = mock.world.posts.get(FAMILY)?.[0];
  const peer = useDevices.getState().view?.devices.find((one) => !one.is_this)?.peer_id;
  if (post === undefined || peer === undefined) throw new Error("the scene lacks something");
  return { ken: familyOf(mock.world).ken, post, peer, mock };
}

function screensOf(facts: Facts): [string, Open][] {
  const groups = Object.keys(GROUPS) as SettingsGroup[];
  return [
    ...Object.entries(PAGES),
    ...groups.map((group): [string, Open] => [group, () => view().openSettings(group)]),
    ...dialogsOf(facts).map((one): [string, Open] => [one.kind, () => view().setOverlay(one)]),
  ];
}

/** Leaves the screen before, and opens this one. */
async function visit(open: Open, facts: Facts): Promise<void> {
  act(() => {
    useEntry.getState().close();
    view().setInbox(false);
    view().openSettings("about");
  });
  await settle();
  act(() => {
    view().openTopic(topic);
    open(facts);
  });
  await settle();
}

/** Does what a browser's page does when it has lost its node. */
function stopNode({ mock }: Facts): void {
  // The page keeps the settings itself.
  const call: Mock["transport"]["call"] = (name, args) =>
    name === "settings" ? mock.transport.call(name, args) : Promise.reject(unreachable());
  connect({ ...mock.transport, call });
  act(() => {
    useLink.setState({ isLost: true, awayAsOf: Date.now() });
    dropLiveAnswers();
  });
}

async function startNode({ mock }: Facts): Promise<void> {
  connect(mock.transport);
  await act(async () => {
    useLink.setState({ isLost: false, awayAsOf: null });
    await readAllAgain();
  });
  await settle();
}

/** The words on the page and in its fields, without the numbers, many of which are times. */
function words(): string {
  const fields = [...document.querySelectorAll("textarea, input")] as HTMLInputElement[];
  const all = [document.body.textContent, ...fields.map(({ value }) => value)];
  return all.join(" ").replace(/\d+/g, "");
}

beforeEach(() => void vi.useFakeTimers({ shouldAdvanceTime: true }));
afterEach(() => void vi.useRealTimers());

it("a screen that was opened without the node recovers by itself", async () => {
  const facts = await start();
  for (const [name, open] of screensOf(facts)) {
    stopNode(facts);
    await visit(open, facts);
    await startNode(facts);
    const recovered = words();
    expect.soft(recovered, name).not.toMatch(/cannot be reached/i);
    await visit(open, facts);
    expect.soft(recovered, name).toBe(words());
  }
});

/** What the page may say only while the node answers. */
const LIVE = /\b(?:online|offline|connected|typing|reached everybody)\b.{0,20}/gi;

it("no screen says who is there while the node is away", async () => {
  const facts = await start();
  // Help texts use these words too, so only the places that tell a state count.
  const claims = () =>
    [
      ...document.querySelectorAll(
        ".head, .list, .member, .routes, [role=status], h2, .online-dot",
      ),
    ].flatMap((one) =>
      one.matches(".online-dot") ? ["a dot"] : (one.textContent.match(LIVE) ?? []),
    );
  const claiming: string[] = [];
  for (const [name, open] of screensOf(facts)) {
    await visit(open, facts);
    if (claims().length > 0) claiming.push(name);
    stopNode(facts);
    await settle();
    expect.soft(claims(), name).toEqual([]);
    await startNode(facts);
  }
  expect(claiming).toEqual(expect.arrayContaining(["topic", "talk", "connection"]));
});

it("a form in which nothing was changed sends nothing", async () => {
  const facts = await start();
  const base = await facts.mock.transport.call("kv.get", { topic: `id:${lobby}`, key: "channel" });
  const entry: Open = () =>
    view().setOverlay({ kind: "entry", topic: lobby, key: "channel", base });
  const saved: string[] = [];
  for (const [name, open] of [...screensOf(facts), ["value", entry] as const]) {
    await visit(open, facts);
    const save = [...document.querySelectorAll<HTMLElement>(".button-main")].find((one) =>
      /^(?:Save|Rename|Write)$/.test(one.textContent),
    );
    if (save === undefined) continue;
    saved.push(name);
    facts.mock.calls.length = 0;
    act(() => save.click());
    await settle();
    const writes = facts.mock.calls.filter((call) => /set|rename|write/.test(call.name));
    expect
      .soft(
        writes.filter((call) => !["settings", "topic.writers"].includes(call.name)),
        name,
      )
      .toEqual([]);
  }
  const forms = [
    "settings",
    "rename",
    "title",
    "timer",
    "about",
    "rename-person",
    "rename-device",
    "value",
  ];
  expect(saved).toEqual(forms);
});
