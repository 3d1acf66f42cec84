// The state of the mock: topics, posts, settings, and who listens. Posts, reactions, deletions and
// joining change it and tell the listeners, as Rust does.
import type {
  KeyStep,
  AppError,
  AuthorView,
  BackupView,
  BookmarkView,
  ChecklistView,
  EntryView,
  Language,
  NodeEvent,
  OwnDeviceView,
  PostView,
  RequestView,
  SettingsView,
  StatusView,
  Theme,
  TopicPreferences,
  TicketPreview,
  TopicView,
  UndeliveredView,
} from "../bindings";
import { DEVICES } from "./devices";
import { meshLabWrites } from "./entries";
import { newFileWorld, type FileWorld } from "./files";
import { topicId } from "./ids";
import { AYA, MIKA, OWN_DEVICE } from "./people";
import { generated, HUGE, made, meshLab } from "./posts";
import { addPrivate, type Roster } from "./private";
import { mockError } from "./errors";

export type Scene = {
  language: Language;
  theme: Theme;
  stage: "ready" | "first_start" | "blocked";
  /** What can be done about the keys while it is blocked. */
  keys: KeyStep | null;
  /** Every post fails, because the disk is full. */
  isDiskFull: boolean;
  isOffline: boolean;
  attachedTo: number | null;
  /** The profile holds no topics. */
  isEmpty: boolean;
  /** It has private topics, too. */
  hasPrivate: boolean;
  /** A copy of its folder runs elsewhere. */
  isCopied: boolean;
};

export const SCENE: Scene = {
  language: "en",
  theme: "light",
  stage: "ready",
  keys: { kind: "keep_in_file", passphrase_file: "~/.config/kukuri/default/passphrase" },
  isDiskFull: false,
  isOffline: false,
  attachedTo: null,
  isEmpty: false,
  hasPrivate: false,
  isCopied: false,
};

const COUNTERS = {
  foreign: 0,
  other_version: 0,
  malformed: 0,
  forged: 0,
  refused: 0,
  outdated: 0,
  duplicates: 0,
  delayed: 0,
  dropped: 0,
  lagged: 0,
  deaf: 0,
  stored: 0,
  not_stored: 0,
};

/** An event of the world, which knows a topic by its key. The transport adds the id. */
export type WorldEvent = { topic: string | null } & (NodeEvent extends infer Event
  ? Event extends NodeEvent
    ? Omit<Event, "topic" | "topic_id">
    : never
  : never);

export const withIds = (events: readonly WorldEvent[]): NodeEvent[] =>
  events.map((event) => ({
    ...event,
    topic_id: event.topic === null ? null : topicId(event.topic),
  }));

export function topicOf(name: string, change: Partial<TopicView> = {}): TopicView {
  return {
    name,
    id: topicId(name),
    visibility: "public",
    epoch: 0,
    state: "joined",
    neighbours: 0,
    posts: 0,
    unread: 0,
    last_post_at: null,
    complete_since: null,
    stored_bytes: 0,
    spared_bytes: 0,
    current_bytes: 0,
    ceiling_bytes: 1_073_741_824,
    fingerprint: null,
    complete_with: null,
    in_step: [],
    stalled: null,
    clock: { members: 0, dispute: null, is_synchronised: null },
    counters: COUNTERS,
    flow: {
      delivered: 0,
      delivery_ms: null,
      delivery_slow_ms: null,
      incoming: 0,
      missing: 0,
    },
    ...change,
  };
}

export type World = {
  scene: Scene;
  own: AuthorView;
  /** By key: the name that a topic had first, unless that was taken. */
  topics: Map<string, TopicView>;
  /** The keys of the private topics that were left, with how they were. */
  left: Map<string, TopicView>;
  /** The keys of the topics in which no member has heard of the latest change, with an own device that has. */
  unheard: Map<string, string | null>;
  /** The writes that no other device has. */
  undelivered: UndeliveredView[];
  /** The text of the file that was dropped on the window, until the page has it. */
  dropped: string | null;
  /** Posts by topic, oldest first; the generated ones of `global` are not among them. */
  posts: Map<string, PostView[]>;
  /** Writes to entries by topic; the generated ones of `global` are not among them. */
  writes: Map<string, EntryView[]>;
  /** Bookmarks whose posts this device does not have. */
  lackingBookmarks: BookmarkView[];
  muted: Map<string, AuthorView>;
  /** By the key of a topic, a space, and the thread if any. */
  drafts: Map<string, string>;
  /** By the key of a topic. */
  preferences: Map<string, TopicPreferences>;
  /** By the key of a person or the id of a topic. */
  nicknames: Map<string, string>;
  inboxMarks: { until: number; ids: string[] };
  /** Who belongs to the private topics. */
  rosters: Map<string, Roster>;
  /** What every invite says of itself. */
  invitedTo: Pick<TicketPreview, "topic" | "inviter" | "relays" | "is_kept">;
  safetyWords: string;
  /** One's own devices. */
  devices: OwnDeviceView[];
  checklist: ChecklistView;
  /** Whether the devices no longer sync, and whether this one was removed. */
  isClosed: boolean;
  isRemoved: boolean;
  /** The page waits for another device, which may come. */
  pairing: {
    asks: (words: string) => void;
    comes: (peer: string) => void;
    fails: (error: AppError) => void;
  } | null;
  /** Those of others that wait for an answer. */
  requests: RequestView[];
  backup: BackupView | null;
  /** What somebody chooses in the dialog for files; nothing if they close it. */
  chosenFile: string | null;
  files: FileWorld;
  about: string | null;
  settings: SettingsView;
  stage: Scene["stage"];
  /** What the program was opened by, until the window has it. */
  link: string | null;
  /** No interface of the device is up. */
  isOffline: boolean;
  emit: (...events: WorldEvent[]) => void;
};

/** These devices hold the same as this one. */
const inStep = (digits: string) =>
  [...digits].map((digit) => ({
    peer: digit.repeat(64),
    since: "2026-05-14T00:30:00.000Z",
    last: "2026-05-14T00:42:00.000Z",
  }));

export function newWorld(scene: Scene, emit: World["emit"]): World {
  const isAlone = scene.isOffline;
  const topics = scene.isEmpty
    ? []
    : [
        topicOf("mesh-lab", {
          neighbours: isAlone ? 0 : 5,
          posts: 1204,
          unread: 2,
          in_step: isAlone ? [] : inStep("abc"),
          stored_bytes: 12_480_000,
        }),
        topicOf("自作キーボード", {
          neighbours: isAlone ? 0 : 9,
          posts: 860,
          unread: 12,
          stored_bytes: 1_020_000_000,
          ceiling_bytes: 1_073_741_824,
          complete_since: "2026-03-01T03:00:00.000Z",
        }),
        topicOf("global", {
          neighbours: isAlone ? 0 : 23,
          posts: HUGE,
          unread: 148,
          last_post_at: "2026-05-14T00:30:00.000Z",
        }),
        topicOf("announcements", { neighbours: isAlone ? 0 : 17, posts: 12 }),
        topicOf("rust-jp", { state: "discovering", posts: 31 }),
        topicOf("写真フィルム", { state: "alone" }),
      ];
  const posts = new Map<string, PostView[]>(topics.map((topic) => [topic.name, []]));
  if (!scene.isEmpty) {
    posts.set("mesh-lab", meshLab(scene.language === "ja"));
    posts.set(
      "自作キーボード",
      Array.from({ length: 40 }, (_, n) => generated(HUGE - 100 + n)),
    );
  }
  const world: World = {
    scene,
    own: scene.stage === "first_start" ? { ...AYA, name: null } : AYA,
    topics: new Map(topics.map((topic) => [topic.name, topic])),
    left: new Map(),
    unheard: new Map(),
    undelivered: [],
    dropped: null,
    posts,
    writes: new Map(scene.isEmpty ? [] : [["mesh-lab", meshLabWrites()]]),
    lackingBookmarks: [],
    muted: new Map(),
    drafts: new Map(),
    preferences: new Map(),
    nicknames: new Map(),
    inboxMarks: { until: 0, ids: [] },
    rosters: new Map(),
    invitedTo: { topic: "boat-share", inviter: MIKA },
    safetyWords: "harbour maple ticket seven lantern",
    devices: scene.hasPrivate ? [...DEVICES] : [],
    checklist: {
      removed: [],
      unpaired: [],
      lines: [],
      open_requests: [],
      elsewhere: [],
      still_in: [],
    },
    isClosed: false,
    isRemoved: false,
    pairing: null,
    requests: [],
    chosenFile: null,
    backup: {
      file: "/media/usb/kukuri.backup",
      file_bytes: 8_400_000,
      made_at: "2026-04-04T03:20:00.000Z",
      missing_keys: [],
    },
    files: newFileWorld(),
    about: null,
    stage: scene.stage,
    link: null,
    isOffline: scene.isOffline,
    emit,
    settings: {
      theme: scene.theme,
      language: scene.language,
      notifications: true,
      enter_posts: true,
      text_size: 100,
      single_keys: true,
      notification_text: false,
      show_entries: false,
      was_asked_before_closing: false,
      keep_running: false,
      is_started: true,
      network_mode: "internet",
      dht: true,
      mdns: true,
      known_peers: true,
      bootstrap: [`${"5".repeat(64)}@kyoto.example.net:41820`],
      peers: [],
      files_fetch: "auto",
      files_carry: true,
      files_bytes_max: 5e9,
      files_quota_is_default: false,
      app_url: "",
      fixed: [],
      needs_restart: false,
      has_tray: true,
      start_at_login: false,
      config_path: "~/.config/kukuri/default/config.toml",
      log_dir: "~/.local/state/kukuri/default/logs",
      data_dir: "~/.local/share/kukuri/default",
      version: "0.1.0",
    },
  };
  if (scene.hasPrivate) addPrivate(world);
  return world;
}

export function statusOf(world: World): StatusView {
  return {
    version: "0.1.0",
    profile: "default",
    author: world.own,
    peer_id: OWN_DEVICE,
    key_store: "os",
    pid: 4120,
    uptime_ms: 2_900_000,
    listen: ["0.0.0.0:24001"],
    addresses: [world.isOffline ? "127.0.0.1:24001" : "192.168.1.20:24001"],
    topics: [...world.topics.values()],
    discovery: {
      dht: {
        enabled: true,
        bootstrapped: true,
        table_nodes: 183,
        traffic: { sent_bytes: 410_000, received_bytes: 930_000 },
      },
      mdns: { enabled: true },
      relay: { enabled: true, connected: true, limited: false },
    },
    clock: { members: 0, dispute: null, is_synchronised: null },
    other_copy: world.scene.isCopied
      ? { address: "192.168.1.31:24001", seen_at: "2026-05-14T00:20:00.000Z" }
      : null,
    traffic: { sent_bytes: 0, received_bytes: 0 },
    process: { memory_bytes: null, cpu_ms: null },
  };
}

export class MockFailure extends Error {
  constructor(readonly error: AppError) {
    super(error.message);
  }
}

export function fail(code: string, message: string): never {
  throw new MockFailure(mockError(code, message));
}

/** Adds an unread post as if its author, somebody else, had sent it just now. */
export function arrive(
  world: World,
  topic: string,
  author: AuthorView,
  content: string,
  at: number = Date.now(),
): PostView {
  const post = made(author, at, content);
  world.posts.get(topic)?.push(post);
  const known = world.topics.get(topic);
  if (known !== undefined) {
    world.topics.set(topic, { ...known, posts: known.posts + 1, unread: known.unread + 1 });
  }
  world.emit({ topic, type: "post", arrival: "live", ...post });
  return post;
}
