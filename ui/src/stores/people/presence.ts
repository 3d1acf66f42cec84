// Who is online, who is typing and who has read in the private topics. The node decides and keeps the timers; this
// store reads its answer again after each change.
import { replaceEqualDeep } from "@tanstack/react-query";
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AuthorView, PersonPresence, PresenceView, ReadView } from "../../ipc/bindings";
import { useTopics } from "../topics/topics";
import { standingQuery } from "../app/queries";

const REFRESH_MS = 200;
/** Least time between two reports of keys. Typing may end this much before its 6 s are over. */
const REPORT_MS = 500;

const NOBODY: readonly AuthorView[] = [];
const UNREAD: readonly ReadView[] = [];

type PresenceStore = {
  /** By public key. */
  people: ReadonlyMap<string, PersonPresence>;
  /** Those with a device that is connected. It may be a server that nobody looks at. */
  connected: ReadonlySet<string>;
  /** Those who use kukuri now. */
  online: ReadonlySet<string>;
  /** The endpoint ids of all devices that are online, also one's own other ones. */
  devices: ReadonlySet<string>;
  /** By topic id. */
  typing: Readonly<Record<string, readonly AuthorView[]>>;
  /** Null until the node has answered. */
  sharesTyping: boolean | null;
  /** How far the others have read the user's posts, by topic id. */
  read: Readonly<Record<string, readonly ReadView[]>>;
  sharesReading: boolean | null;
  /** The last key that was reported to the node. */
  reported: { topic: string; at: number } | null;
  refresh: () => void;
  /** Throws if the node does not store the choice. */
  setSharesTyping: (isOn: boolean) => Promise<void>;
  setSharesReading: (isOn: boolean) => Promise<void>;
};

const UNKNOWN = {
  people: new Map<string, PersonPresence>(),
  connected: new Set<string>(),
  online: new Set<string>(),
  devices: new Set<string>(),
  typing: {},
  sharesTyping: null,
  read: {},
  sharesReading: null,
};

export const usePresence = create<PresenceStore>((set, get) => {
  const take = (view: PresenceView) => {
    const before = get();
    const those = (held: ReadonlySet<string>, isSo: (one: PersonPresence) => boolean) => {
      const now = view.people.filter(isSo).map((one) => one.person);
      return now.length === held.size && now.every((one) => held.has(one)) ? held : new Set(now);
    };
    const read: Record<string, ReadView[]> = {};
    for (const one of view.read) (read[one.topic_id] ??= []).push(one);
    const typing: Record<string, AuthorView[]> = {};
    for (const one of view.typing) (typing[one.topic_id] ??= []).push(one.author);
    set({
      people: new Map(view.people.map((one) => [one.person, one])),
      connected: those(before.connected, (one) => one.is_online),
      online: those(before.online, (one) => one.is_active),
      devices: new Set([...view.own_devices, ...view.people.flatMap((one) => one.online_devices)]),
      typing: replaceEqualDeep(before.typing, typing),
      sharesTyping: view.shares_typing,
      read: replaceEqualDeep(before.read, read),
      sharesReading: view.shares_reading,
    });
  };
  const { load, refresh } = standingQuery(ipc.presence, {
    start: "first",
    on: ["presence"],
    paceMs: REFRESH_MS,
    isLive: true,
    show: take,
    fail: () => set(UNKNOWN),
  });
  return {
    ...UNKNOWN,
    reported: null,
    refresh,
    setSharesTyping: async (isOn) => {
      await ipc.shareTyping(isOn);
      await load();
    },
    setSharesReading: async (isOn) => {
      await ipc.shareReading(isOn);
      await load();
    },
  };
});

/** Whether this person uses kukuri now. False for oneself and for strangers. */
export const useIsOnline = (pubkey: string): boolean =>
  usePresence((store) => store.online.has(pubkey));

/** `online` while a person uses kukuri, and `away` while it only runs. Oneself and strangers are `offline`. */
export const useWhereabouts = (pubkey: string): "online" | "away" | "offline" =>
  usePresence(({ online, connected }) =>
    online.has(pubkey) ? "online" : connected.has(pubkey) ? "away" : "offline",
  );

/** False until the node has answered. */
export const useKnowsPresence = (): boolean => usePresence((store) => store.sharesTyping !== null);

/** The public keys of all who are online. */
export const useOnline = (): ReadonlySet<string> => usePresence((store) => store.online);

/** The public keys of all who have a device that is connected. */
export const useConnected = (): ReadonlySet<string> => usePresence((store) => store.connected);

/** How far the others have read the user's posts in a topic. */
export const useReadMarks = (topic: string): readonly ReadView[] =>
  usePresence((store) => store.read[topic] ?? UNREAD);

/** When a device of an offline person was last connected, in milliseconds; null if this device never saw one. */
export const useLastSeen = (pubkey: string): number | null =>
  usePresence((store) => {
    const at = store.people.get(pubkey)?.last_seen ?? null;
    return at === null ? null : Date.parse(at);
  });

/** The others who are typing in a topic. */
export const useTyping = (topic: string): readonly AuthorView[] =>
  usePresence((store) => store.typing[topic] ?? NOBODY);

/** The reports that the node has not answered. On a slow link, further keys add none. */
let unanswered = 0;

/** Reports that the user changed the composer's text. An empty text ends the typing at once. */
export function reportTyping(topic: string, text: string): void {
  const { sharesTyping, reported } = usePresence.getState();
  const view = useTopics.getState().topics.find((one) => one.id === topic);
  if (sharesTyping !== true || view?.visibility !== "private") return;
  const isTyping = text.trim() !== "";
  const now = Date.now();
  const isReported = reported?.topic === topic;
  const isFresh = isReported && (unanswered > 0 || Math.abs(now - reported.at) < REPORT_MS);
  if (isTyping ? isFresh : !isReported) return;
  usePresence.setState({ reported: isTyping ? { topic, at: now } : null });
  unanswered += 1;
  const settle = () => (unanswered -= 1);
  // A failure loses only the hint.
  void ipc.typing(topic, isTyping).then(settle, settle);
}
