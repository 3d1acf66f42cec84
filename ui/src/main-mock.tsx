// The entry of the page with invented people. The address says which scene is played.
import { connect } from "./ipc";
import { BROWSER_SIDE } from "./ipc/browser/transport";
import { newMock, SCENE, topicId } from "./ipc/mock";
import { addAlbum } from "./ipc/mock/album";
import { addTheftLines, losePhone } from "./ipc/mock/devices";
import { addFamily, FAMILY, KEN_TALK } from "./ipc/mock/family";
import { findServers, inviteKen, letKenIn } from "./ipc/mock/first-topic";
import { addLeft } from "./ipc/mock/leaving";
import { IN_USE, PROPOSED } from "./ipc/mock/mailbox";
import { ANEW, REQUESTS } from "./ipc/mock/talks";
import { arriveWrite, written } from "./ipc/mock/entries";
import { arrive } from "./ipc/mock/world";
import { MINATO, PRIYA } from "./ipc/mock/people";
import { enterFirst, TICKET } from "./ipc/mock/private";
import { mount } from "./mount";
import { loadScreens } from "./screens/deferred";
import { enterBrowser } from "./screens/shell/browser";
import { HOSTILE, HOSTILE_NAMES, TWISTED } from "./testing/hostile";
import { useLink } from "./stores/app/link";
import { keep } from "./stores/app/storage";
import { rememberSeen } from "./stores/posts/seen";

const NAMESAKE = { pubkey: `${"d".repeat(56)}02ba7e05`, npub: "npub1d4m8r2kq7w9z5x8r2c" };

const namesakeOf = (name: string | null) => ({ ...NAMESAKE, name });

const wanted = new URLSearchParams(window.location.search);
const stage = wanted.get("stage");

const mock = newMock({
  language: wanted.get("lang") === "ja" ? "ja" : "en",
  theme: wanted.get("theme") === "dark" ? "dark" : "light",
  stage: stage === "first_start" || stage === "blocked" ? stage : SCENE.stage,
  isDiskFull: wanted.has("disk-full"),
  isOffline: wanted.has("offline"),
  attachedTo: wanted.has("attached") ? 4121 : null,
  isEmpty: wanted.has("empty"),
  hasPrivate: wanted.has("private"),
  isCopied: wanted.has("copied"),
});

if (wanted.has("family")) {
  addFamily(mock.world);
  keep("topic", topicId(wanted.has("talk") ? KEN_TALK : FAMILY));
}
const family = mock.world.topics.get(FAMILY);
if (wanted.has("mailbox") && family !== undefined) {
  family.mailbox = wanted.get("mailbox") === "proposed" ? PROPOSED : IN_USE;
}
if (wanted.has("album")) addAlbum(mock.world);
if (wanted.has("full")) mock.world.settings.files_bytes_max = 36 * 2 ** 20;
if (wanted.has("sealed")) {
  const vault = "/home/aya/.local/share/kukuri/default/vault";
  mock.world.scene.keys = { kind: "type_passphrase", vault, passphrase_file: null };
}
if (wanted.has("first-member")) enterFirst(mock.world);
if (wanted.has("invited")) inviteKen(mock.world);
if (wanted.has("requests")) mock.world.requests = [...REQUESTS];
if (wanted.has("anew")) mock.world.requests = [ANEW];
if (wanted.has("lost")) losePhone(mock.world);
if (wanted.has("theft")) addTheftLines(mock.world);
if (wanted.has("left")) addLeft(mock.world);
const homelab = mock.world.rosters.get("kobo homelab");
if (wanted.has("departed") && homelab !== undefined) homelab.left = [PRIYA];

if (wanted.has("hostile")) {
  for (const content of HOSTILE) arrive(mock.world, "announcements", MINATO, content);
  for (const [n, name] of HOSTILE_NAMES.entries()) {
    const pubkey = `${MINATO.pubkey.slice(0, 56)}0${String(n % 4)}5a${String(40 + n)}0${String(n % 10)}`;
    const author = { pubkey, npub: `npub1${String(n).repeat(12)}`, name };
    arrive(mock.world, "announcements", author, TWISTED[n * 2] ?? "");
  }
  arrive(mock.world, "announcements", { ...NAMESAKE, name: MINATO.name }, "鍵を忘れました。");
  // Keys have at most 256 bytes.
  for (const [n, text] of [...TWISTED, ...HOSTILE.slice(0, 30)].entries()) {
    const name = HOSTILE_NAMES[n % HOSTILE_NAMES.length] ?? null;
    const key = `hostile/${[...text].slice(0, 60).join("")}`;
    const at = Date.parse("2026-05-14T09:00:00+09:00") + n * 1000;
    arriveWrite(mock.world, "mesh-lab", written(key, { ...MINATO, name }, at, text));
    arriveWrite(mock.world, "mesh-lab", written(key, namesakeOf(name), at - 500, `${text} `));
  }
}

localStorage.setItem("kukuri.theme", mock.world.settings.theme);
window.dispatchEvent(new Event("kukuri:theme"));
rememberSeen(topicId("mesh-lab"), {
  writtenAt: Date.parse("2026-05-14T09:05:00+09:00"),
  id: "",
  at: Date.parse("2026-05-14T08:55:00+09:00"),
});

keep("inbox", { until: Date.parse("2026-05-14T08:00:00+09:00"), read: [] });
keep("handed-over", false);
localStorage.setItem("kukuri.home", String(Date.parse("2026-05-14T09:05:00+09:00")));

if (wanted.has("browser")) {
  connect({ ...mock.transport, browser: BROWSER_SIDE });
  useLink.setState({ nodeName: wanted.get("lang") === "ja" ? "ノート PC" : "Aya’s laptop" });
  enterBrowser();
} else connect(mock.transport);
Object.assign(window, {
  mock,
  arrive: arrive.bind(null, mock.world),
  ticket: TICKET,
  findServers: findServers.bind(null, mock.world),
  letKenIn: letKenIn.bind(null, mock.world),
  writeElsewhere: () => {
    const at = Date.parse("2026-05-14T09:42:05+09:00");
    const value = '{"time":"13:30","place":"出町柳 改札"}';
    arriveWrite(mock.world, "mesh-lab", written("meet/saturday", MINATO, at, value));
  },
  keepSome: () => {
    const first = Date.parse("2026-05-14T09:30:00+09:00");
    const at = (minute: number) => new Date(first + minute * 60_000).toISOString();
    const posts = mock.world.posts.get("mesh-lab") ?? [];
    posts.slice(-3).forEach((post, index) => {
      post.bookmarked_at = at(index);
      if (index === 0) post.deleted_at = at(9);
    });
    const missing = {
      topic: "rust-jp",
      topic_id: topicId("rust-jp"),
      id: "ab".repeat(32),
      post: null,
    };
    mock.world.lackingBookmarks.push({ ...missing, at: "2026-05-11T12:00:00.000Z" });
  },
});
// A test types faster than anybody.
void loadScreens().then(() => {
  mount();
});
