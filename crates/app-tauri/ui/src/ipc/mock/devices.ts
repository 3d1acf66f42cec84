// The devices of the invented person, and backups: files that are remembered by their names.
import type {
  AppError,
  EarlierDeviceView,
  OperationKind,
  OperationResult,
  OwnDeviceView,
  ProgressView,
} from "../bindings";
import type { Calls } from "../transport";
import { AYA, OWN_DEVICE } from "./people";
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
  },
  OTHER_DEVICE,
];

const EARLIER: readonly EarlierDeviceView[] = DEVICES.map((device) => ({
  peer_id: device.peer_id,
  device: device.device,
  made_backup: device.is_this,
  topics: device.topics,
}));

/** What another device is shown. */
export const PAIRING_TEXT = `kukuridevice1${"m4x7c2wq5n7v3rk2".repeat(12)}`;

type DeviceCommands =
  | "device.list"
  | "pairing.start"
  | "operation.result"
  | "operation.cancel"
  | "accept_pairing"
  | "setup_progress"
  | "cancel_setup"
  | "device.remove"
  | "backups"
  | "backup.lacks"
  | "owner_keys"
  | "move_owner_key"
  | "use_owner_key"
  | "choose_file"
  | "backup.start"
  | "open_backup"
  | "restore_backup";

type Outcome = OperationResult | AppError;

const WAITING: ProgressView = { step: "waiting", done: 0, total: 0 };

type Answers = {
  [K in DeviceCommands]: (
    args: Calls[K]["args"],
  ) => Calls[K]["result"] | Promise<Calls[K]["result"]>;
};

export function deviceAnswers(world: World): Answers {
  /** The files of owner keys, by their topics. */
  const moved = new Map<string, { file: string; at: number }>();
  const first = world.backup;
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
      can_add: true,
    }),
    "device.remove": ({ peer_id: device }) => {
      const gone = world.devices.find((one) => one.peer_id === device);
      if (gone === undefined || gone.is_this) fail("refused", "this device cannot be removed");
      world.devices = world.devices.filter((one) => one !== gone);
      return { peer_id: device, topics: [...gone.topics], kept: [], has_key_of: [] };
    },
    "pairing.start": () => {
      const { id } = start("pairing");
      const end = (outcome: Outcome) => {
        world.pairing = null;
        finish(id, "pairing", outcome);
      };
      world.pairing = {
        comes: (peer_id) => {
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
    "backup.lacks": () =>
      world.backup === first
        ? { topics: world.scene.hasPrivate ? ["北村家"] : [], posts: 2310 }
        : { topics: [], posts: 0 },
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
      world.backup = { file, file_bytes: 8_400_000, made_at: new Date().toISOString() };
      const started = start("backup");
      finish(started.id, "backup", { kind: "backup", backup: world.backup });
      return started;
    },
    open_backup: ({ file, passphrase }) => {
      if (!file.endsWith(".backup")) fail("not_found", `failed to read ${file}`);
      if (passphrase !== "correct horse") fail("wrong_passphrase", "the passphrase is wrong");
      const made_at = new Date(Date.now() - 40 * 86_400_000).toISOString();
      const devices = [...EARLIER];
      return { author: AYA, made_at, topics: 7, private_topics: 2, posts: 18_204, devices };
    },
    restore_backup: () => {
      world.stage = "ready";
      return { stage: "ready", status: statusOf(world), attached_to: null, topic: null };
    },
  };
}
