// Which topics have an entry. The panel leads to Entries only there.
import { create } from "zustand";
import * as ipc from "../../ipc";

type HasEntriesStore = {
  /** By topic id. */
  byTopic: Readonly<Record<string, boolean>>;
  load: (topic: string) => Promise<void>;
  /** Records that an entry was written. */
  record: (topic: string) => void;
};

export const useHasEntries = create<HasEntriesStore>((set, get) => {
  const put = (topic: string, has: boolean) => {
    if (get().byTopic[topic] !== has) set({ byTopic: { ...get().byTopic, [topic]: has } });
  };
  return {
    byTopic: {},
    load: async (topic) => {
      const before = get().byTopic[topic];
      // After a failure the panel stays as it is, and Alt 2 still works.
      const query = { topic, prefix: "", after: null, limit: 1 };
      const page = await ipc.readEntries(query).catch(() => null);
      // A write that came meanwhile is newer than the answer.
      if (page !== null && get().byTopic[topic] === before) put(topic, page.entries.length > 0);
    },
    record: (topic) => {
      put(topic, true);
    },
  };
});
