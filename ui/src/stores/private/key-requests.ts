// The members who have lost a device, and wait for the user to confirm their new key.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import { keptIfSame } from "../../domain/same";
import * as ipc from "../../ipc";
import type { KeyRequestView } from "../../ipc/bindings";

const REFRESH_MS = 1000;

type KeyRequestsStore = { requests: readonly KeyRequestView[]; refresh: Paced };

export const useKeyRequests = create<KeyRequestsStore>((set, get) => {
  const load = async () => {
    try {
      const now = await ipc.keyRequests();
      const requests = keptIfSame(get().requests, now);
      if (requests !== get().requests) set({ requests });
    } catch {
      // The last answer stays until the next refresh.
    }
  };
  return { requests: [], refresh: paced(REFRESH_MS, load) };
});
