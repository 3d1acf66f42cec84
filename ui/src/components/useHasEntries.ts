// Whether a topic has an entry. The panel leads to Entries only there.
import * as ipc from "../ipc";
import { useRead } from "./useRead";

/** Returns the topic if it has one, so that the answer about the topic before does not count. */
async function withEntries(topic: string): Promise<string | null> {
  const page = await ipc.readEntries({ topic, prefix: "", after: null, limit: 1 });
  return page.entries.length > 0 ? topic : null;
}

export const useHasEntries = (topic: string): boolean =>
  useRead(withEntries, [topic], { on: ["entry", "community"], topic }).value === topic;
