// What the user sets off in the Connection view: a new search for members, and the check of this device.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AppError, ChecksView } from "../../ipc/bindings";
import { useMembers } from "../people/members";
import { onGap } from "../app/news";

/** What was found out longer ago is looked at again when somebody comes to read it. */
export const OLD_MS = 60_000;

type ConnectionStore = {
  /** Why the new search did not start. */
  error: AppError | null;
  isLooking: boolean;
  checks: ChecksView | null;
  checkedAt: number | null;
  /** When the last check began, and since when there was no network then. */
  begun: { at: number; offlineSince: number | null } | null;
  isChecking: boolean;
  checkError: AppError | null;
  lookAgain: () => Promise<void>;
  check: () => Promise<void>;
  /** Checks anew if the network went or came since, or if it was a while ago. */
  checkIfOld: () => void;
};

export const useConnection = create<ConnectionStore>((set, get) => ({
  error: null,
  isLooking: false,
  checks: null,
  checkedAt: null,
  begun: null,
  isChecking: false,
  checkError: null,
  lookAgain: async () => {
    set({ isLooking: true });
    try {
      await ipc.lookAgain();
      set({ error: null });
    } catch (thrown) {
      set({ error: ipc.errorOf(thrown) });
    }
    set({ isLooking: false });
  },
  check: async () => {
    if (get().isChecking) return;
    const begun = { at: Date.now(), offlineSince: useMembers.getState().offlineSince };
    set({ isChecking: true, checkError: null, begun });
    try {
      set({ checks: await ipc.checkDevice(), checkedAt: Date.now() });
    } catch (thrown) {
      set({ checkError: ipc.errorOf(thrown) });
    }
    set({ isChecking: false });
  },
  checkIfOld: () => {
    const { begun } = get();
    const isSame = begun?.offlineSince === useMembers.getState().offlineSince;
    if (begun === null || !isSame || Date.now() - begun.at > OLD_MS) void get().check();
  },
}));

onGap(() => {
  useConnection.setState({ error: null });
  return useConnection.getState().checkError && useConnection.getState().check();
});
