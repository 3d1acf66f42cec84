// Who is connected: in the topic on screen, and anywhere; and whether there is a network at all.
// Asked again at most once a second. Only what the node says counts.
import { create } from "zustand";
import { isolated, nameOf, shortId } from "../../domain/names";
import { isWithoutNetwork } from "../../domain/network";
import * as ipc from "../../ipc";
import type { PeerView } from "../../ipc/bindings";
import { leftTopic } from "../topics/left";
import { useToasts, whileIn } from "../app/toasts";
import { useView } from "../app/view";
import { PEERS, standingQuery } from "../app/queries";
import { onNews } from "../app/news";
import { useTopics } from "../topics/topics";

/** Within this time a device has proved whose it is. */
const PROVED_AFTER_MS = 1000;

type MembersStore = {
  /** Connected in the topic on screen. */
  here: readonly PeerView[];
  /** The topic on screen once its people are known, null before. */
  hereIn: string | null;
  everywhere: readonly PeerView[];
  /** Since when the node has no network; null while it has one. */
  offlineSince: number | null;
  refresh: () => void;
  /** Asks only whether there is a network. Unlike `refresh`, it names no topic. */
  checkNetwork: () => void;
  /** Another topic is on screen: those of the last one are not in it. */
  enter: (topic: string | null) => void;
  load: () => Promise<void>;
};

const NOBODY = { here: [], hereIn: null, everywhere: [], offlineSince: null };

async function read() {
  const { topic } = useView.getState();
  const [everywhere, here] = await Promise.all([
    ipc.peers(null),
    topic === null || leftTopic(topic) !== undefined ? [] : ipc.peers(topic).catch(orNobody),
  ]);
  return { everywhere, here, hereIn: topic, isCutOff: await isCutOff(everywhere.length) };
}

/** The topic on screen may have been left just now. Any other failure comes for all peers too. */
const orNobody = (): PeerView[] => [];

const isCutOff = async (connected: number) =>
  connected === 0 && isWithoutNetwork(await ipc.status(), connected);

export const useMembers = create<MembersStore>((set, get) => {
  /** Since when it looks as if there were no network; said once a second answer agrees. */
  let suspectedSince: number | null = null;
  const judge = (isWithout: boolean) => {
    if (!isWithout) {
      suspectedSince = null;
      if (get().offlineSince !== null) set({ offlineSince: null });
    } else if (suspectedSince === null) {
      suspectedSince = Date.now();
      refresh();
    } else if (get().offlineSince === null) set({ offlineSince: suspectedSince });
  };
  const { load, refresh } = standingQuery(read, {
    start: "first",
    on: [...PEERS, "peer_author", "profile", "community"],
    isLive: true,
    show: ({ everywhere, isCutOff, ...inTopic }) => {
      set({ everywhere, ...(inTopic.hereIn === useView.getState().topic && inTopic) });
      judge(isCutOff);
    },
    fail: () => set(NOBODY),
  });
  return {
    ...NOBODY,
    load,
    refresh,
    checkNetwork: () => {
      // The last answer stays on screen.
      isCutOff(get().everywhere.length).then(judge, () => undefined);
    },
    enter: (topic) => {
      if (get().hereIn === topic) return;
      set({ here: [], hereIn: null });
      void load();
    },
  };
});

/** Says who came, unless it is another device of oneself. */
async function announce(topic: string, peer: string, own: string): Promise<void> {
  const look = async () => {
    await useMembers.getState().load();
    return useMembers.getState().here.find((one) => one.id === peer);
  };
  const first = await look();
  // Whose device it is, it proves a moment later.
  if (first?.author === null) await new Promise((end) => setTimeout(end, PROVED_AFTER_MS));
  const found = first?.author === null ? await look() : first;
  if (found?.author?.pubkey === own) return;
  const name = isolated(found?.author ? nameOf(found.author) : shortId(peer));
  useToasts
    .getState()
    .show({ kind: "done", text: (t) => t.cameHere(name), key: "arrival", lasts: whileIn(topic) });
}

/** Tells once when the first person comes to the public topic on screen. Others have the dot. */
export const watchArrivals = (own: string) =>
  onNews((_news, events) => {
    const topic = useTopics.getState().topics.find(({ id }) => id === useView.getState().topic);
    if (topic?.visibility !== "public" || topic.neighbours > 0) return;
    const arrival = events.find((one) => one.type === "peer_joined" && one.topic_id === topic.id);
    if (arrival?.type === "peer_joined") void announce(topic.id, arrival.peer, own);
  });
