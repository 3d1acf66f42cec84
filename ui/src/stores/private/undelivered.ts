// The user's requests and personal invites that the node does not send: they have failed, or wait for a safe topic.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { SentRequestView } from "../../ipc/bindings";
import { standingQuery, type Followed } from "../app/queries";

/** A request takes weeks to fail. */
const REFRESH_MS = 60_000;

type UndeliveredStore = Followed & { requests: readonly SentRequestView[] };

const read = async () => (await ipc.sentRequests()).filter((one) => one.is_undelivered);

export const useUndelivered = create<UndeliveredStore>((set) => ({
  requests: [],
  ...standingQuery(read, {
    start: "later",
    paceMs: REFRESH_MS,
    show: (requests) => set({ requests }),
  }),
}));
