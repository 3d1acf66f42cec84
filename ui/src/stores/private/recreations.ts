// The topics that the user has recreated, and the invites to them. Invites are secrets, and stay in memory.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AuthorId, RemadeView, TicketView, TopicId } from "../../ipc/bindings";
import { useDevices } from "../devices/devices";
import { useSettings } from "../app/settings";
import { useTopics } from "../topics/topics";

const INVITE_MS = 14 * 24 * 3_600_000;

type RecreationsStore = {
  /** The node's latest answer, by the old topic. Only it has the words of those who have joined. */
  answers: Readonly<Record<TopicId, RemadeView>>;
  /** By the new topic, and by whom they are for. */
  invites: Readonly<Record<TopicId, Readonly<Record<AuthorId, TicketView>>>>;
  /** Recreates a topic, and makes an invite for each member from before the theft. */
  recreate: (old: TopicId) => Promise<void>;
  /** Asks about a topic that is recreated already. The node founds nothing while the new one is joined. */
  load: (old: TopicId) => Promise<RemadeView>;
  invite: (topic: TopicId, person: AuthorId) => Promise<void>;
};

export const useRecreations = create<RecreationsStore>((set, get) => ({
  answers: {},
  invites: {},
  recreate: async (old) => {
    const { topic_id, missing, newcomers } = await get().load(old);
    try {
      for (const { pubkey } of missing) {
        if (!newcomers.some((one) => one.pubkey === pubkey)) await get().invite(topic_id, pubkey);
      }
    } finally {
      useTopics.getState().refresh();
      await useDevices.getState().load();
    }
  },
  load: async (old) => {
    const recreated = await ipc.recreateTopic(old, useSettings.getState().settings.language);
    set({ answers: { ...get().answers, [old]: recreated } });
    return recreated;
  },
  invite: async (topic, person) => {
    const made = await ipc.makeInvite(topic, true, INVITE_MS, person.slice(0, 8));
    const { invites } = get();
    set({ invites: { ...invites, [topic]: { ...invites[topic], [person]: made } } });
  },
}));
