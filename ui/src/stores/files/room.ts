// The room that files take on this device.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import * as ipc from "../../ipc";
import type { FileUsage } from "../../ipc/bindings";

/** The node reads the record of every file for an answer. */
const REFRESH_MS = 30_000;

type RoomStore = {
  usage: FileUsage | null;
  /** Asks now, and throws if that fails. */
  load: () => Promise<void>;
  refresh: Paced;
};

export const useRoom = create<RoomStore>((set) => {
  const load = async () => {
    set({ usage: await ipc.fileUsage() });
  };
  // After a failure the last answer stays; the settings say what is wrong.
  return { usage: null, load, refresh: paced(REFRESH_MS, () => load().catch(() => null)) };
});
