// This person's devices, and the checklist after one was removed. No event tells of most changes.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import * as ipc from "../../ipc";
import type { AppError, OwnDevicesView } from "../../ipc/bindings";

/** The node reads the log of every private topic for the answer. */
const REFRESH_MS = 10_000;

type DevicesStore = {
  view: OwnDevicesView | null;
  /** Why the last request failed. */
  error: AppError | null;
  load: () => Promise<void>;
  refresh: Paced;
  /** Ends the warning that has this code. */
  giveAllClear: (topic: string, code: string) => Promise<void>;
  /** Ends a line that waits only for devices, or whose topic was left. */
  endLine: (topic: string) => Promise<void>;
};

export const useDevices = create<DevicesStore>((set, get) => {
  const load = async () => {
    try {
      const view = await ipc.ownDevices();
      const isSame = JSON.stringify(view) === JSON.stringify(get().view);
      if (!isSame || get().error !== null) set({ view, error: null });
    } catch (thrown) {
      set({ error: ipc.errorOf(thrown) });
    }
  };
  const loadAfter = async (request: Promise<unknown>) => {
    try {
      await request;
    } finally {
      // The node refuses if more has come in, which the user must then see.
      await load();
    }
  };
  return {
    view: null,
    error: null,
    load,
    refresh: paced(REFRESH_MS, load),
    giveAllClear: (topic, code) => loadAfter(ipc.giveAllClear(topic, code)),
    endLine: (topic) => loadAfter(ipc.endLine(topic)),
  };
});

/** Whether this device is a limited one. */
export const useIsLimited = (): boolean =>
  useDevices(({ view }) => view?.devices.find((one) => one.is_this)?.kind === "limited");
