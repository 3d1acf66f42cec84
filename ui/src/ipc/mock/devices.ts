// The devices of the invented person, and backups: files that are remembered by their names.
import type {
  AppError,
  AutoBackupView,
  ChecklistLine,
  Cure,
  EarlierDeviceView,
  Loss,
  OperationKind,
  OperationResult,
  OwnDeviceView,
  ProgressView,
} from "../bindings";
import type { Calls } from "../transport";
import { AYA, KEN, LEA, MINATO, OWN_DEVICE } from "./people";
import { privateAnswers } from "./private";
import { fail, MockFailure, statusOf, type World } from "./world";
import { topicId } from "./ids";
import { mockError } from "./errors";

const PHONE = "b".repeat(64);

export const OTHER_DEVICE: OwnDeviceView = {
  peer_id: PHONE,
  device: "2".repeat(64),
  is_this: false,
  since: "2026-03-09T01:00:00.000Z",
  last_seen: "2026-05-14T00:31:00.000Z",
  topics: ["kobo homelab", "編集部"],
  lacks: 0,
  name: "phone",
  kind: "full",
  has_no_owner_keys: false,
};

export const DEVICES: readonly OwnDeviceView[] = [
  {
    peer_id: OWN_DEVICE,
    device: "1".repeat(64),
    is_this: true,
    since: "2026-03-04T01:00:00.000Z",
    last_seen: null,
    topics: ["kobo homelab", "編集部", "北村家"],
    lacks: null,
    name: "laptop",
    kind: "full",
    has_no_owner_keys: false,
  },
  OTHER_DEVICE,
];

const EARLIER: readonly EarlierDeviceView[] = DEVICES.map((device) => ({
  peer_id: device.peer_id,
  device: device.device,
  name: device.name,
  made_backup: device.is_this,
  topics: device.topics,
}));

/** What another device is shown. */
export const PAIRING_TEXT = `kukuridevice1${"m4x7c2wq5n7v3rk2".repeat(12)}`;

type DeviceCommands =
  | "device.list"
  | "pairing.show"
  | "operation.allow"
  | "operation.result"
  | "operation.cancel"
  | "accept_pairing"
  | "setup_progress"
  | "cancel_setup"
  | "device.rename"
  | "device.remove"
  | "pair_again"
  | "erase_profile"
  | "backups"
  | "backup.lacks"
  | "backup.unsaved"
  | "backup.decline"
  | "backup.auto"
  | "backup.auto_on"
  | "backup.auto_off"
  | "owner_keys"
  | "move_owner_key"
  | "use_owner_key"
  | "choose_file"
  | "backup.check"
  | "backup.start"
  | "export.start"
  | "open_backup"
  | "restore_backup";

type Outcome = OperationResult | AppError;

const WAITING: ProgressView = { step: "waiting", done: 0, total: 0 };

type Answers = {
  [K in DeviceCommands]: (
    args: Calls[K]["args"],
  ) => Calls[K]["result"] | Promise<Calls[K]["result"]>;
};

/** Removes a device, and fills the checklist as the answers about it demand. */
function remove(world: World, peer_id: string, loss: Loss): OwnDeviceView {
  const gone = world.devices.find((one) => one.peer_id === peer_id);
  if (gone === undefined) fail("not_found", "you have no such device");
  world.devices = world.devices.filter((one) => one !== gone);
  world.isClosed ||= gone.kind !== "limited";
  const cureIn = (topic: string): Cure => {
    if (loss.is_wiped) return { what: "shut_out" };
    const isOwner = world.rosters.get(topic)?.members[0]?.author.pubkey === world.own.pubkey;
    if (!isOwner) return { what: "ask_owner" };
    return { what: loss.had_owner_keys ? "found_anew" : "return_as_owner" };
  };
  const { removed, open_requests } = world.checklist;
  world.checklist = {
    removed: [
      ...removed,
      { peer_id, name: gone.name, is_wiped: loss.is_wiped, has_no_owner_keys: false },
    ],
    unpaired: world.devices
      .filter((one) => world.isClosed && !one.is_this)
      .map((one) => one.peer_id),
    lines: [...world.rosters.keys()].map((topic) => ({
      topic,
      topic_id: topicId(topic),
      cure: cureIn(topic),
      heard: [],
      unheard: [],
      is_quiet: false,
    })),
    open_requests,
    elsewhere: [],
    still_in: [],
  };
  return gone;
}

/** The phone was stolen, and the server is still to be paired again. */
export function losePhone(world: World): void {
  const peer_id = "5".repeat(64);
  world.devices.push({ ...OTHER_DEVICE, peer_id, name: "shelf", kind: "limited" });
  remove(world, PHONE, { is_wiped: false, had_owner_keys: false });
  const [, second] = world.checklist.lines;
  if (second !== undefined) second.cure = { what: "shut_out" };
}

export function deviceAnswers(world: World): Answers {
  /** The files of owner keys, by their topics. */
  const moved = new Map<string, { file: string; at: number }>();
  const first = world.backup;
  let pairedAt: string | null = null;
  let auto: AutoBackupView | null = null;
  /** How each operation ended, by its id; null while it runs. */
  const outcomes: (Outcome | null)[] = [];
  const start = (kind: OperationKind) => {
    const id = outcomes.push(null) - 1;
    return { id, kind, progress: WAITING, is_finished: false };
  };
  const finish = (id: number, kind: OperationKind, outcome: Outcome) => {
    outcomes[id] = outcome;
    const operation = { id, kind, progress: WAITING, is_finished: true };
    world.emit({ topic: null, type: "operation", operation });
  };
  return {
    "device.list": () => ({
      devices: [...world.devices],
      topics: world.topics.size,
      can_add: world.devices.find((one) => one.is_this)?.kind !== "limited",
      is_closed: world.isClosed,
      is_removed: world.isRemoved,
      paired_at: pairedAt,
      checklist: structuredClone(world.checklist),
    }),
    "device.rename": ({ peer_id, name }) => {
      if (name === "") fail("empty", "the name is empty");
      world.devices = world.devices.map((one) =>
        one.peer_id === peer_id ? { ...one, name } : one,
      );
      return null;
    },
    "device.remove": ({ peer_id, loss }) => {
      if (peer_id === OWN_DEVICE) fail("refused", "this device cannot be removed");
      const topics = [...remove(world, peer_id, loss).topics];
      return { peer_id, topics, kept: [], has_key_of: [], is_closed: world.isClosed };
    },
    pair_again: ({ ticket }) => {
      if (ticket !== PAIRING_TEXT) fail("network", "your other device does not answer");
      world.devices = world.devices.map((one) => (one.is_this ? { ...one, kind: "full" } : one));
      world.isClosed = false;
      return null;
    },
    erase_profile: () => ["~/.config/kukuri/default/config.toml"],
    "pairing.show": () => {
      const { id } = start("pairing");
      const end = (outcome: Outcome) => {
        world.pairing = null;
        finish(id, "pairing", outcome);
      };
      world.pairing = {
        asks: (words) => {
          const progress = { ...WAITING, step: "asking", words } as const;
          const operation = { id, kind: "pairing", progress, is_finished: false } as const;
          world.emit({ topic: null, type: "operation", operation });
        },
        comes: (peer_id) => {
          pairedAt = new Date().toISOString();
          end({ kind: "pairing", peer_id });
        },
        fails: end,
      };
      const expires_at = new Date(Date.now() + 600_000).toISOString();
      return { operation: id, ticket: PAIRING_TEXT, expires_at };
    },
    "operation.result": ({ id }) => {
      const outcome = outcomes[id] ?? null;
      if (outcome !== null && "code" in outcome) throw new MockFailure(outcome);
      return outcome;
    },
    "operation.allow": () => null,
    "operation.cancel": () => {
      world.pairing?.fails(mockError("interrupted", "interrupted"));
      return null;
    },
    accept_pairing: ({ ticket }) => {
      if (ticket === "") fail("ticket", "this is no ticket");
      if (ticket !== PAIRING_TEXT) fail("network", "your other device does not answer");
      world.stage = "ready";
      return { stage: "ready", status: statusOf(world), attached_to: null, topic: null };
    },
    setup_progress: () => WAITING,
    cancel_setup: () => null,
    backups: () => ({ last: world.backup, suggested: "~/Documents/kukuri.backup" }),
    "backup.lacks": () => {
      const isOld = world.backup === first;
      const hasGuest = (world.rosters.get("北村家")?.members.length ?? 0) > 1;
      return {
        topics: isOld && world.scene.hasPrivate && !hasGuest ? ["北村家"] : [],
        posts: isOld ? 2310 : 0,
        first_newcomers: [],
        has_new_device: isOld && pairedAt !== null,
      };
    },
    "backup.unsaved": () => [],
    "backup.decline": () => null,
    "backup.auto": () => auto,
    "backup.auto_on": ({ folder }) =>
      (auto = { folder, made_at: null, is_complete: false, overdue_days: null, failure: null }),
    "backup.auto_off": () => (auto = null),
    owner_keys: () =>
      [...world.rosters]
        .filter(([, { members }]) => members[0]?.author.pubkey === world.own.pubkey)
        .map(([topic]) => ({
          topic,
          topic_id: topicId(topic),
          is_left: world.left.has(topic),
          is_here: !moved.has(topic),
          moved_at: moved.get(topic)?.at ?? null,
        })),
    move_owner_key: ({ topic, file }) => {
      moved.set(topic, { file, at: Date.now() });
      return null;
    },
    use_owner_key: ({ topic, file, act, person }) => {
      if (moved.get(topic)?.file !== file) fail("ticket", "this is no owner key");
      return privateAnswers(world)[act === "remove" ? "topic.remove" : "topic.admin"]({
        topic,
        person,
        since: null,
      });
    },
    choose_file: () => world.chosenFile,
    "backup.start": ({ file, passphrase }) => {
      if ([...passphrase].length < 12) fail("weak_passphrase", "the passphrase is too short");
      const missing_keys = [...moved.keys()].map((topic) => ({ topic, key: "owner" as const }));
      world.backup = {
        file,
        file_bytes: 8_400_000,
        made_at: new Date().toISOString(),
        missing_keys,
      };
      const started = start("backup");
      finish(started.id, "backup", { kind: "backup", backup: world.backup });
      return started;
    },
    "backup.check": ({ file }) => {
      const started = start("backup");
      const counts = { topics: 7, private_topics: 2, posts: 18_204 };
      const made_at = new Date().toISOString();
      const backup = { file, author: world.own, made_at, devices: [], ...counts };
      finish(started.id, "backup", { kind: "backup_check", backup });
      return started;
    },
    "export.start": ({ folder }) => {
      const started = start("export");
      const counts = { topics: 1, messages: 1_204, values: 3, files: 87 };
      const leftOut = { missing_files: 2, expiring_messages: 0, secrets: 0, incomplete_topics: 1 };
      const done = { index: `${folder}/index.html`, ...counts, ...leftOut };
      finish(started.id, "export", { kind: "export", export: done });
      return started;
    },
    open_backup: ({ file, passphrase }) => {
      if (!file.endsWith(".backup")) fail("not_found", `failed to read ${file}`);
      if (passphrase !== "correct horse") fail("wrong_passphrase", "the passphrase is wrong");
      const made_at = new Date(Date.now() - 40 * 86_400_000).toISOString();
      const devices = [...EARLIER];
      return { file, author: AYA, made_at, topics: 7, private_topics: 2, posts: 18_204, devices };
    },
    restore_backup: ({ lost, loss }) => {
      for (const peer of lost) remove(world, peer, loss);
      world.stage = "ready";
      return { stage: "ready", status: statusOf(world), attached_to: null, topic: null };
    },
  };
}

/** Fills the checklist with one line of each kind that follows the confirmation of a new key. */
export function addTheftLines(world: World): void {
  const lineOf = (topic: string, fields: Partial<ChecklistLine>): ChecklistLine => ({
    topic,
    topic_id: topicId(topic),
    cure: { what: "shut_out" },
    heard: [KEN],
    unheard: [],
    is_quiet: false,
    ...fields,
  });
  const named = [
    { person: LEA, invited_by: KEN },
    { person: MINATO, invited_by: world.own },
  ];
  const newcomers = named.map(({ person }) => person);
  world.checklist.unpaired = [];
  world.checklist.lines = [
    lineOf("北村家", { cure: { what: "keep_running" }, newcomers, named, all_clear: "3f3f" }),
    lineOf("編集部", { unheard: [LEA, world.own], can_end: true }),
    lineOf("kobo homelab", { unheard: [MINATO], is_ended: true }),
    lineOf("choir", { cure: { what: "ask_admin" }, is_left: true, can_end: true }),
  ];
  world.checklist.renewed_talks = [{ with: KEN, words: "leaf shout journey oak asphalt" }];
}
