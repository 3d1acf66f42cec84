// The user's requests and personal invites that the node does not send: they have failed, or wait for a safe topic.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import { keptIfSame } from "../../domain/same";
import * as ipc from "../../ipc";
import type { SentRequestView } from "../../ipc/bindings";

/** A request takes weeks to fail. */
const REFRESH_MS = 60_000;

type UndeliveredStore = {
  requests: readonly SentRequestView[];
  load: () => Promise<void>;
  refresh: Paced;
};

export const useUndelivered = create<UndeliveredStore>((set, get) => {
  const load = async () => {
    try {
      const failed = (await ipc.sentRequests()).filter((one) => one.is_undelivered);
      set({ requests: keptIfSame(get().requests, failed) });
    } catch {
      // The last answer stays until the next refresh.
    }
  };
  return { requests: [], load, refresh: paced(REFRESH_MS, load) };
});
