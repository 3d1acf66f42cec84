// The Japanese window, screen by screen: nothing that the window says itself is English.
import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { topicId, type Scene } from "../ipc/mock";
import { losePhone } from "../ipc/mock/devices";
import { FAMILY, KEN_TALK } from "../ipc/mock/family";
import { addLeft } from "../ipc/mock/leaving";
import { useDevices } from "../stores/devices/devices";
import { useLeft } from "../stores/topics/left";
import { useToasts } from "../stores/app/toasts";
import { useView, type Overlay } from "../stores/app/view";
import { openApp, openFamily } from "../testing/app";
import { wordsOf } from "./errors";
import { mockError } from "../ipc/mock/errors";

type User = Awaited<ReturnType<typeof openApp>>["user"];

/** Names and units that Japanese writes with Latin letters. */
const LATIN = new Set(
  "kukuri OK Nostr NIP Mainline ID QR DHT LAN UDP TCP IP mDNS Wi Fi base64 nsec ncryptsec kB MB GB ms Ctrl Alt Shift Enter English".split(
    " ",
  ),
);

/** What people wrote and are called, keys of the keyboard, folders, the names of licences. */
const FOREIGN =
  "bdi[lang], bdi[title], kbd, code, mark, .name, .key, .post-text, .found-text, .inbox-text, .entry-value, .input, .facts dd, .safety-words, .mailbox-host";

const texts = (element: Element): string[] => {
  const all: string[] = [];
  for (const one of [element, ...element.querySelectorAll("*")]) {
    if (one.closest(FOREIGN) !== null) continue;
    for (const name of ["aria-label", "title", "placeholder", "alt"]) {
      all.push(one.getAttribute(name) ?? "");
    }
    for (const node of one.childNodes) if (node instanceof Text) all.push(node.data);
  }
  return all;
};

/** A command, the invented topics, beginnings of keys, and the digits by which a device is called. */
const INVENTED =
  /kukuri device add|^(mesh-lab|global|announcements|rust-jp|\w+\/)$|\b[0-9a-f]{8}\b/gu;

/** Isolated parts are names; what begins with `~` is a path. */
const isEnglish = (text: string) => {
  const own = text.replace(INVENTED, "").replace(/\u2068[^\u2069]*\u2069|~\/\S+/gu, "");
  return (own.match(/[A-Za-z][A-Za-z0-9]+/gu) ?? []).some((word) => !LATIN.has(word));
};

const english = () => [...new Set(texts(document.body).filter(isEnglish))];

type Step = (user: User) => Promise<void>;
const press =
  (...keys: string[]): Step =>
  async (user) => {
    await screen.findAllByRole("article");
    for (const key of keys) await user.keyboard(key);
  };
const settings =
  (group: number): Step =>
  async (user) => {
    await press("{Control>},{/Control}")(user);
    const groups = document.querySelectorAll(".settings-groups .row");
    fireEvent.click(groups[group] ?? document.body);
  };
const rightClick =
  (selector: string): Step =>
  async () => {
    await screen.findAllByRole("article");
    fireEvent.contextMenu(document.querySelector(selector) ?? document.body);
    await screen.findByRole("menu");
  };
const alone: Step = async (user) => {
  await press("{Control>}k{/Control}", "写真{Enter}", "{Alt>}3{/Alt}")(user);
  await user.click(await screen.findByText("詳細", { selector: ".folded .link" }));
  await screen.findByText(/手動のアドレスの設定/);
};

/** In the private topic of most pictures. */
const homelab =
  (...keys: string[]): Step =>
  async (user) => {
    await press("{Control>}k{/Control}", "kobo{Enter}")(user);
    await screen.findByText(/spare key/);
    await screen.findByText(/非公開トピック・4/);
    for (const key of keys) await user.keyboard(key);
  };
const ofMember =
  (item: RegExp): Step =>
  async (user) => {
    await homelab()(user);
    fireEvent.click(screen.getByText("みなと", { selector: "[data-person] bdi" }));
    await user.click(screen.getByRole("menuitem", { name: item }));
  };
const ofTopic =
  (item: RegExp): Step =>
  async (user) => {
    await homelab()(user);
    await user.click(screen.getByRole("button", { name: "その他" }));
    await user.click(screen.getByRole("menuitem", { name: item }));
  };
/** A way to begin, with these texts in its fields, until it answers. */
const way =
  (index: number, answer: "alert" | "checkbox", ...typed: string[]): Step =>
  async (user) => {
    await user.click(document.querySelectorAll(".way")[index] ?? document.body);
    for (const [at, text] of typed.entries()) {
      await user.type(document.querySelectorAll(".way-form input")[at] ?? document.body, text);
    }
    await user.keyboard("{Enter}");
    await screen.findAllByRole(answer);
  };
const FIRST: Partial<Scene> = { stage: "first_start", isEmpty: true };
const SEALED = { kind: "type_passphrase", vault: "~/vault", passphrase_file: "~/words" } as const;
const PRIVATE: Partial<Scene> = { hasPrivate: true };

const SCREENS: [string, Partial<Scene>, Step?][] = [
  ["the timeline", {}],
  ["a thread", {}, press("{Escape}{ArrowUp}{ArrowUp}{ArrowUp}{ArrowUp}{ArrowUp}t")],
  ["the connection", {}, press("{Alt>}3{/Alt}")],
  ["the connection of a topic where nobody is", {}, alone],
  ["the entries", {}, press("{Alt>}2{/Alt}")],
  ["a search", {}, press("{Control>}f{/Control}", "アンテナ")],
  ["home", {}, press("{Alt>}{Home}{/Alt}")],
  ["the inbox", {}, press("{Control>}j{/Control}")],
  ["the palette", {}, press("{Control>}k{/Control}")],
  ["the dialog to join", {}, press("{Control>}n{/Control}")],
  ["the sheet of keys", {}, press("{F1}")],
  ["the emoji", {}, press("{Control>}e{/Control}")],
  ["the menu of a post", {}, rightClick("article")],
  ["the menu of a topic", {}, rightClick(".list-scroll .row")],
  ["a full disk", { isDiskFull: true }, press("a{Enter}")],
  ["no network", { isOffline: true }],
  ["the first start", { stage: "first_start", isEmpty: true }],
  ["a keyring that refuses", { stage: "blocked" }],
  ["a profile that does not open", { stage: "blocked", keys: null }],
  ["a sealed file", { stage: "blocked", keys: SEALED }],
  ["an own key that is refused", FIRST, way(1, "alert", "ncryptsec1", "x")],
  ["a backup that is missing", FIRST, way(2, "alert", "x")],
  ["a backup that is open", FIRST, way(2, "checkbox", "x.backup", "correct horse")],
  ["a pairing that fails", FIRST, way(3, "alert", "x")],
  [
    "devices and owner keys",
    PRIVATE,
    async (user) => {
      await settings(1)(user);
      await user.click(await screen.findByRole("button", { name: "ファイルに移す" }));
    },
  ],
  ["a private topic", PRIVATE, homelab()],
  ["an invite", PRIVATE, homelab("{Control>}i{/Control}", "{Enter}")],
  ["a removal", PRIVATE, ofMember(/外す/)],
  ["a new admin", PRIVATE, ofMember(/管理者/)],
  ["the changes of a topic", PRIVATE, ofTopic(/履歴/)],
  ["a new key", PRIVATE, ofTopic(/暗号化/)],
  [
    "a mailbox",
    PRIVATE,
    async (user) => {
      await ofTopic(/メールボックス/)(user);
      await screen.findByText("one.example");
    },
  ],
  ["leaving a private topic", PRIVATE, ofTopic(/から退出/)],
  ["a window without topics", { isEmpty: true }],
  ...[0, 1, 2, 3, 4, 5, 6, 7, 8, 9].map((group): [string, Partial<Scene>, Step] => [
    `group ${String(group)} of the settings`,
    {},
    settings(group),
  ]),
];

it.each(SCREENS)("%s: all Japanese", async (_name, scene, steps) => {
  const { user } = await openApp({ ...scene, language: "ja" });
  await steps?.(user);
  await waitFor(() => {
    expect(texts(document.body).join("")).toMatch(/\p{Script=Hiragana}/u);
  });
  expect(english()).toEqual([]);
});

it.each([FAMILY, KEN_TALK])("the conversation %s and its rename: all Japanese", async (key) => {
  const { user } = await openFamily(key, { language: "ja" });
  await screen.findByText(/^(元の名前|本人の表示名)/, { selector: ".panel-identity p" });
  await screen.findByText("1月は第9章から？", { ignore: false });
  await user.click(document.querySelector(".head-topic [aria-haspopup=menu]") as HTMLElement);
  await user.click(screen.getByRole("menuitem", { name: "自分用の呼び名を変更" }));
  expect(english()).toEqual([]);
});

it("the checklist, a left topic and their dialogs: all Japanese", async () => {
  const { user, mock } = await openApp({ ...PRIVATE, language: "ja" });
  losePhone(mock.world);
  addLeft(mock.world);
  await act(useDevices.getState().load);
  await act(useLeft.getState().load);
  await settings(1)(user);
  await screen.findByText("チェックリスト");
  const [topic, peer] = [topicId("book club"), "5".repeat(64)];
  const overlays: Overlay[] = [
    { kind: "remove-device", peer },
    { kind: "rename-device", peer },
    { kind: "pair-again" },
    { kind: "erase-profile" },
    { kind: "return", topic },
    { kind: "return-alone", topic },
    { kind: "erase", topic },
    { kind: "undo-move", topic },
  ];
  for (const overlay of overlays) {
    act(() => {
      useView.getState().setOverlay(overlay);
    });
    await screen.findByRole("dialog");
    expect(english()).toEqual([]);
  }
  act(() => {
    useView.getState().openTopic(topic);
  });
  await screen.findByRole("button", { name: "所有者として戻る" });
  expect(english()).toEqual([]);
});

it("an error shows its meaning and its path, and copies its English", async () => {
  const { user, mock } = await openApp({ language: "ja" });
  const error = { ...mockError("read_only", "not written"), details: ["~/a.key: denied"] };
  act(() => {
    useToasts.getState().show({ kind: "error", text: (t) => t.devices.notMade, error });
  });
  expect(screen.getByRole("alert")).toHaveTextContent("書き込めません。~/a.key");
  await user.click(screen.getByRole("button", { name: /詳細をコピー/ }));
  expect(await navigator.clipboard.readText()).toContain(error.message);
  mock.failNext("device.list", "busy");
  await settings(1)(user);
  await screen.findByText(/接続が多すぎます/);
  expect(english()).toEqual([]);
});

it.each([
  ["failed to write /media/My Disk/a.key: denied", "/media/My Disk/a.key"],
  ["the file /a/b (mode 0644); chmod 600 /a/b closes it", "/a/b"],
  ["/a/b is not ~/c", "/a/b、~/c"],
  ["an I/O error", ""],
])("of “%s” the paths stay", (message, paths) => {
  expect(wordsOf({ ...mockError("usage", ""), details: [message] }, "ja")).toBe(paths);
});
