// A back end in memory with invented people, for pictures, measurements and tests. Must never be
// part of what is built for the window; a test looks for it there.
//
// It is frozen, with the folder `mock`: it follows changes of the bindings, and learns no new logic.
// Test new logic against real nodes, in `tests/web`.
import type { NewsBatch } from "./bindings";
import { answersOf } from "./mock/commands";
import { drawingOf } from "./mock/drawings";
import { topicId } from "./mock/ids";
import {
  MockFailure,
  newWorld,
  SCENE,
  withIds,
  type Scene,
  type World,
  type WorldEvent,
} from "./mock/world";
import type { CommandName, Transport } from "./transport";
import { DISK_FULL, mockError } from "./mock/errors";

export { SCENE, topicId, type Scene, type World };

export type Mock = {
  transport: Transport;
  world: World;
  /** Tells the window something at once. */
  tell: (...events: WorldEvent[]) => void;
  /** A link is opened while the program runs. */
  open: (link: string) => void;
  /** The user closes the window for the first time. */
  close: () => void;
  /** The node ends, and tells nothing more. */
  end: () => void;
  /** Commands that were called, in order, with the keys of their topics in place of ids. */
  calls: { name: CommandName; args: object }[];
  /** The next call of this command fails so. */
  failNext: (name: CommandName, code: string) => void;
};

export function newMock(change: Partial<Scene> = {}): Mock {
  const listeners = new Set<(batch: NewsBatch) => void>();
  const tell = (...told: WorldEvent[]) => {
    const events = withIds(told);
    for (const listener of listeners) listener({ events });
  };
  const world = newWorld({ ...SCENE, ...change }, (...events) => {
    // As in Rust, news come by another way than the answer, and later.
    queueMicrotask(() => {
      tell(...events);
    });
  });
  const answers = answersOf(world);
  const calls: Mock["calls"] = [];
  const failing = new Map<string, string>();
  /** Throws at a name, so that every test notices a request without an id. */
  const keyOf = (ref: string): string => {
    if (!/^id:[0-9a-f]{64}$/.test(ref)) throw new Error(`a request names the topic ${ref}`);
    const keys = [...world.topics.keys(), ...world.posts.keys()];
    return keys.find((key) => ref === `id:${topicId(key)}`) ?? ref;
  };
  const withKeys = <T extends object>(args: T): T => {
    const entries = Object.entries(args).map(([field, value]: [string, unknown]) =>
      ["topic", "into"].includes(field) && typeof value === "string"
        ? [field, keyOf(value)]
        : [field, value],
    );
    return Object.fromEntries(entries) as T;
  };
  const transport: Transport = {
    call: (name, sent) => {
      const args = name === "topic.join" ? sent : withKeys(sent);
      calls.push({ name, args });
      const code = failing.get(name);
      failing.delete(name);
      if (code !== undefined) {
        const error = code === "disk_full" ? DISK_FULL : mockError(code, `it failed: ${code}`);
        return Promise.reject(Object.assign(new Error(code), error));
      }
      try {
        return Promise.resolve(answers[name](args));
      } catch (thrown) {
        return Promise.reject(thrown instanceof MockFailure ? { ...thrown.error } : thrown);
      }
    },
    subscribe: (onBatch) => {
      listeners.add(onBatch);
      return Promise.resolve(() => listeners.delete(onBatch));
    },
    pictureUrl: (_topic, file) => drawingOf(file),
  };
  return {
    transport,
    world,
    tell,
    open: (link) => {
      world.link = link;
      for (const listener of listeners) listener({ events: [], has_link: true });
    },
    close: () => {
      for (const listener of listeners) listener({ events: [], asks_before_closing: true });
    },
    end: () => {
      const last = [...listeners];
      listeners.clear();
      for (const listener of last) listener({ events: [], is_over: true });
    },
    calls,
    failNext: (name, code) => {
      failing.set(name, code);
    },
  };
}
