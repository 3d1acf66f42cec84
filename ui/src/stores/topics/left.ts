// The private topics that the user has left. They stay readable until they are erased.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { LeftTopicView, TopicId, TopicView } from "../../ipc/bindings";
import { JOINS, standingQuery, type Followed } from "../app/queries";

export type LeftTopic = TopicView & LeftTopicView;

type LeftStore = Followed & { topics: readonly LeftTopic[] };

const read = async () => (await ipc.leftTopics()).map((left) => ({ ...STOPPED, ...left }));

export const useLeft = create<LeftStore>((set) => ({
  topics: [],
  ...standingQuery(read, {
    start: "later",

    // The node tells of an erased topic as of a changed name.
    on: [...JOINS, "names"],
    show: (topics) => set({ topics }),
  }),
}));

export const leftTopic = (id: TopicId | null): LeftTopic | undefined =>
  useLeft.getState().topics.find((topic) => topic.id === id);

export const useLeftTopic = (id: TopicId | null): LeftTopic | undefined =>
  useLeft((store) => store.topics.find((topic) => topic.id === id));

/** Whether this device has the owner key of a private topic, joined or left. A talk's does not count. */
export async function hasOwnerKey(id: TopicId): Promise<boolean> {
  const left = leftTopic(id);
  if (left === undefined) return (await ipc.leavePreview(id)).has_owner_key;
  return left.has_owner_key && !left.is_talk;
}

/** A topic that the node does not run, as the timeline needs it. */
const STOPPED: Omit<TopicView, "id" | "name"> = {
  visibility: "private",
  standing: "left",
  epoch: 0,
  state: null,
  neighbours: 0,
  posts: 0,
  unread: 0,
  last_post_at: null,
  complete_since: null,
  stored_bytes: 0,
  spared_bytes: 0,
  current_bytes: 0,
  ceiling_bytes: null,
  fingerprint: null,
  complete_with: null,
  in_step: [],
  stalled: null,
  clock: { members: 0, dispute: null, is_synchronised: null },
  counters: {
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
  },
  flow: { delivered: 0, delivery_ms: null, delivery_slow_ms: null, incoming: 0, missing: 0 },
};
