// The keys that no backup has, and the form that the checklist leads to.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { TopicName } from "../../ipc/bindings";
import { keep, kept } from "../app/storage";
import { useDevices } from "./devices";
import { JOINS, MEMBERS, standingQuery } from "../app/queries";

const WEEK_MS = 7 * 24 * 3_600_000;
const PUT_OFF = "backup-put-off";

const isTime = (value: unknown): value is number => typeof value === "number";

/** Whether the user has put the reminder off within a week. A time in the future comes from a wrong clock. */
function isPutOff(): boolean {
  const age = Date.now() - kept(PUT_OFF, isTime, 0);
  return age >= 0 && age < WEEK_MS;
}

type BackupsStore = {
  /** The private topics whose keys are on this device only. */
  unsaved: readonly TopicName[];
  /** Whether this window or browser hides the reminder for now. */
  isPutOff: boolean;
  putOff: () => void;
  /** Whether the form that switches automatic backups on is open. */
  isChoosing: boolean;
  setChoosing: (isChoosing: boolean) => void;
  loadUnsaved: () => Promise<void>;
  /** Reads `unsaved`, and the checklist for its last line. */
  load: () => Promise<void>;
  /** Ends the warnings until the user makes a backup. Throws if that fails. */
  decline: () => Promise<void>;
};

export const useBackups = create<BackupsStore>((set, get) => ({
  unsaved: [],
  isPutOff: false,
  putOff: () => {
    keep(PUT_OFF, Date.now());
    set({ isPutOff: true });
  },
  isChoosing: false,
  setChoosing: (isChoosing) => {
    set({ isChoosing });
  },
  loadUnsaved: standingQuery(ipc.unsavedTopics, {
    start: "later",
    on: [...JOINS, ...MEMBERS],
    show: (unsaved) => set({ unsaved, isPutOff: isPutOff() }),
    fail: () => set({ isPutOff: isPutOff() }),
  }).load,
  load: async () => {
    await get().loadUnsaved();
    await useDevices.getState().load();
  },
  decline: async () => {
    await ipc.declineBackups();
    await get().load();
  },
}));
