// The room that files take on this device.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { FileUsage } from "../../ipc/bindings";
import { standingQuery, type Followed } from "../app/queries";

/** The node reads the record of every file for an answer. */
const REFRESH_MS = 30_000;

export const useRoom = create<Followed & { usage: FileUsage | null }>((set) => ({
  usage: null,
  ...standingQuery(ipc.fileUsage, {
    start: "later",
    on: ["file", "post"],
    when: (event) => event.type !== "post" || event.files !== undefined,
    paceMs: REFRESH_MS,
    show: (usage) => set({ usage }),
  }),
}));
