// When the node last saw a copy of this profile run elsewhere. No event tells of that.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import * as ipc from "../../ipc";

const REFRESH_MS = 30_000;

export const useOtherCopy = create<{ seenAt: string | null; refresh: Paced }>((set) => {
  const load = async () => {
    try {
      set({ seenAt: (await ipc.status()).other_copy?.seen_at ?? null });
    } catch {
      // What was known last stays on screen.
    }
  };
  return { seenAt: null, refresh: paced(REFRESH_MS, load) };
});
