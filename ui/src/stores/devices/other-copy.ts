// When the node last saw a copy of this profile run elsewhere. No event tells of that.
import { create } from "zustand";
import * as ipc from "../../ipc";
import { standingQuery, type Followed } from "../app/queries";

const REFRESH_MS = 30_000;

export const useOtherCopy = create<Followed & { seenAt: string | null }>((set) => ({
  seenAt: null,
  ...standingQuery(ipc.status, {
    start: "later",
    paceMs: REFRESH_MS,
    show: (status) => set({ seenAt: status.other_copy?.seen_at ?? null }),
  }),
}));
