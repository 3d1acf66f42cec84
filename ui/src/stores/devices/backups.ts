// The keys that no backup has, and the form that the checklist leads to.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { TopicName } from "../../ipc/bindings";
import { useDevices } from "./devices";

type BackupsStore = {
  /** The private topics whose keys are on this device only. */
  unsaved: readonly TopicName[];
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
  isChoosing: false,
  setChoosing: (isChoosing) => {
    set({ isChoosing });
  },
  loadUnsaved: async () => {
    // A node of an earlier release cannot tell.
    set({ unsaved: await ipc.unsavedTopics().catch(() => []) });
  },
  load: async () => {
    await get().loadUnsaved();
    await useDevices.getState().load();
  },
  decline: async () => {
    await ipc.declineBackups();
    await get().load();
  },
}));
