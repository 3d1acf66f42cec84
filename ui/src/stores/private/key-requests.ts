// The members who have lost a device, and wait for the user to confirm their new key.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { KeyRequestView } from "../../ipc/bindings";
import { MEMBERS, standingQuery, type Followed } from "../app/queries";

type KeyRequestsStore = Followed & { requests: readonly KeyRequestView[] };

export const useKeyRequests = create<KeyRequestsStore>((set) => ({
  requests: [],
  ...standingQuery(ipc.keyRequests, {
    start: "later",
    on: ["key_requests", "inbox", "invited", ...MEMBERS],
    show: (requests) => set({ requests }),
  }),
}));
