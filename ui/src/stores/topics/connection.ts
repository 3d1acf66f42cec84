// What the Connection view shows: how the topic's members were looked for, and what the check of
// this device found. Asked once a second while somebody looks.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AppError, Cause, ChecksView, Conclusion, ExplainView } from "../../ipc/bindings";
import { useMembers } from "../people/members";

const ASK_MS = 1000;
/** What was found out longer ago is looked at again when somebody comes to read it. */
const OLD_MS = 60_000;

type ConnectionStore = {
  explain: ExplainView | null;
  error: AppError | null;
  /** When the last answer came, by this clock. */
  at: number;
  isLooking: boolean;
  /** What the disk and the network add to the cause that a topic showed. */
  behind: { shown: Cause | null; found: Conclusion } | null;
  checks: ChecksView | null;
  checkedAt: number | null;
  /** When the last check began, and since when there was no network then. */
  begun: { at: number; offlineSince: number | null } | null;
  isChecking: boolean;
  checkError: AppError | null;
  watch: (topic: string) => () => void;
  /** Looks behind this cause now, and again whenever the answer is old. */
  watchBehind: (shown: Cause | null) => () => void;
  lookAgain: () => Promise<void>;
  check: () => Promise<void>;
  /** Checks anew if the network went or came since, or if it was a while ago. */
  checkIfOld: () => void;
};

export const useConnection = create<ConnectionStore>((set, get) => ({
  explain: null,
  error: null,
  at: 0,
  isLooking: false,
  behind: null,
  checks: null,
  checkedAt: null,
  begun: null,
  isChecking: false,
  checkError: null,
  watch: (topic) => {
    let isWatched = true;
    const ask = async () => {
      try {
        const explain = await ipc.explain(topic);
        if (isWatched) set({ explain, at: Date.now(), error: null });
      } catch (thrown) {
        if (isWatched) set({ error: ipc.errorOf(thrown) });
      }
    };
    if (get().explain?.topic.id !== topic) set({ explain: null });
    void ask();
    const timer = setInterval(() => void ask(), ASK_MS);
    return () => {
      isWatched = false;
      clearInterval(timer);
    };
  },
  watchBehind: (shown) => {
    let isWatched = true;
    const ask = async () => {
      // Without an answer the topic's own cause stands. `watch` reports a node that has gone.
      const found = await ipc.checkCause(shown).catch(() => null);
      if (isWatched) set({ behind: found === null ? null : { shown, found } });
    };
    void ask();
    const timer = setInterval(() => void ask(), OLD_MS);
    return () => {
      isWatched = false;
      clearInterval(timer);
      set({ behind: null });
    };
  },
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
