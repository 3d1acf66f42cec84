// This person's devices, and the checklist after one was removed. No event tells of most changes.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AppError, OwnDevicesView } from "../../ipc/bindings";
import { JOINS, MEMBERS, PEERS, standingQuery, type Followed } from "../app/queries";

/** The node reads the log of every private topic for the answer. */
const REFRESH_MS = 10_000;

type DevicesStore = Followed & {
  view: OwnDevicesView | null;
  /** Why the last request failed. */
  error: AppError | null;
  /** Ends the warning that has this code. */
  giveAllClear: (topic: string, code: string) => Promise<void>;
  /** Ends a line that waits only for devices or an admin, or whose topic was left. */
  endLine: (topic: string) => Promise<void>;
};

export const useDevices = create<DevicesStore>((set) => {
  const query = standingQuery(ipc.ownDevices, {
    start: "later",
    on: [...PEERS, ...MEMBERS, ...JOINS],
    paceMs: REFRESH_MS,
    show: (view) => set({ view, error: null }),
    fail: (error) => set({ error }),
  });
  const loadAfter = async (request: Promise<unknown>) => {
    try {
      await request;
    } finally {
      // The node refuses if more has come in, which the user must then see.
      await query.load();
    }
  };
  return {
    view: null,
    error: null,
    ...query,
    giveAllClear: (topic, code) => loadAfter(ipc.giveAllClear(topic, code)),
    endLine: (topic) => loadAfter(ipc.endLine(topic)),
  };
});

/** Whether this device is a limited one. */
export const useIsLimited = (): boolean =>
  useDevices(({ view }) => view?.devices.find((one) => one.is_this)?.kind === "limited");
