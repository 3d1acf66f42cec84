// Where the app stands: starting, blocked, first start, ready or erased. Opens the profile and begins to
// listen for news; owns nothing of what is shown afterwards.
import { create } from "zustand";
import { isMeantFor } from "../../domain/post";
import * as ipc from "../../ipc";
import type { AppError, AppState, AuthorView, Loss, PostView, TopicView } from "../../ipc/bindings";
import { useChangeSender } from "../writing/changes";
import { resumeDeletions } from "../writing/deletions";
import { normalized, openByName } from "../topics/joining";
import { onGap, onNews, readAllAgain } from "./news";
import { begin, listenAnew } from "./start";
import { showWaitingInvite } from "../private/secrets";
import { sendOutbox } from "../writing/sending";
import { forgetAll } from "./storage";
import { useView, type Adding } from "./view";

type Stage = { stage: "starting" } | { stage: "erased"; kept: readonly string[] } | AppState;

type AppStore = {
  state: Stage;
  /** A browser shows what it has kept, and has not started yet. */
  isKept: boolean;
  /** A step of the start is under way. */
  isBusy: boolean;
  /** Why the last step of the first start failed. */
  failure: AppError | null;
  start: () => Promise<void>;
  /** Keeps the keys in a sealed file; without a passphrase kukuri makes one. */
  keepInFile: (passphrase: string | null) => Promise<void>;
  unlock: (passphrase: string) => Promise<void>;
  /** Makes a key that somebody has already the own one. Tells whether it is. */
  importKey: (key: string, passphrase: string | null) => Promise<boolean>;
  /** Brings back the profile of the opened backup, without these devices. */
  restore: (lost: string[], loss: Loss) => Promise<boolean>;
  /** Makes this device the person who made the ticket. */
  pair: (ticket: string) => Promise<boolean>;
  /** Pairs this used profile with the device that made the ticket. Throws why it failed. */
  pairAgain: (ticket: string) => Promise<void>;
  /** Deletes the profile from this device. Throws why it failed. */
  erase: () => Promise<void>;
  /** Begins in the topic `named`, if it is one of them, or with the pencil's dialog as `wanted`. */
  finish: (
    name: string,
    topics: string[],
    named: string | null,
    wanted: Adding | null,
  ) => Promise<void>;
  setOwnName: (author: AuthorView) => void;
};

export const useApp = create<AppStore>((set, get) => {
  /** The node has ended: attaches to the next one, or starts one. */
  const openAgain = async () => {
    if (get().state.stage !== "ready") return;
    listenAnew();
    try {
      await take(await ipc.initP2p());
      await readAllAgain();
    } catch (thrown) {
      blocked(ipc.errorOf(thrown));
    }
  };
  const take = async (state: AppState, wanted: Adding | null = null) => {
    if (state.stage === "ready") {
      const isForMe = (post: PostView) => {
        const own = ownAuthor(get().state);
        return own !== null && isMeantFor(post, own);
      };
      await begin(state.status.topics, state.status.author.pubkey, isForMe, () => void openAgain());
      if (state.topic !== null) await openByName(state.topic);
    }
    set({ state, isKept: false, isBusy: false, failure: null });
    if (state.stage === "ready") {
      useChangeSender.setState({ author: state.status.author.pubkey });
      sendOutbox();
      resumeDeletions(state.status.author.pubkey);
      void showWaitingInvite(wanted);
    }
  };
  const blocked = (error: AppError) => {
    if (get().isKept && error.code === "closed") set({ isBusy: false });
    else set({ state: { stage: "blocked", error, keys: null }, isKept: false, isBusy: false });
  };
  /** A step before the window is ready. What it refuses is told beside its field. */
  const step = async (act: () => Promise<AppState>, wanted?: Adding | null): Promise<boolean> => {
    if (get().isBusy) return false;
    set({ isBusy: true, failure: null });
    try {
      await take(await act(), wanted);
      return true;
    } catch (thrown) {
      const failure = ipc.errorOf(thrown);
      // The user gave it up, and needs no message.
      set({ isBusy: false, failure: failure.code === "interrupted" ? null : failure });
      return false;
    }
  };
  return {
    state: { stage: "starting" },
    isKept: false,
    isBusy: false,
    failure: null,
    start: async () => {
      const { isBusy, isKept, state } = get();
      if (isBusy || !(isKept || state.stage === "starting" || state.stage === "blocked")) return;
      set({ isBusy: true });
      try {
        await take(await ipc.initP2p());
      } catch (thrown) {
        blocked(ipc.errorOf(thrown));
      }
    },
    keepInFile: async (passphrase) => {
      await step(() => ipc.keepKeysInFile(passphrase));
    },
    unlock: async (passphrase) => {
      await step(() => ipc.unlock(passphrase));
    },
    importKey: (key, passphrase) => step(() => ipc.importKey(key, passphrase)),
    restore: async (lost, loss) => {
      const isRestored = await step(() => ipc.restoreBackup(lost, loss));
      // The checklist is there.
      if (isRestored && lost.length > 0) useView.getState().openSettings("devices");
      return isRestored;
    },
    pair: (ticket) => step(() => ipc.acceptPairing(ticket)),
    pairAgain: async (ticket) => {
      // The node ends meanwhile, which is no reason to start another one.
      listenAnew();
      try {
        await ipc.pairAgain(ticket);
      } finally {
        await openAgain();
      }
    },
    erase: async () => {
      listenAnew();
      try {
        set({ state: { stage: "erased", kept: await ipc.eraseProfile() } });
      } catch (thrown) {
        await openAgain();
        throw thrown;
      }
      void forgetAll();
    },
    finish: async (name, topics, named, wanted) => {
      await step(async () => {
        const state = await ipc.finishFirstStart(name, topics);
        if (state.stage === "ready" && named !== null) openNamed(state.status.topics, named);
        return state;
      }, wanted);
    },
    setOwnName: (author) => {
      const { state } = get();
      if (state.stage !== "ready" || state.status.author.pubkey !== author.pubkey) return;
      set({ state: { ...state, status: { ...state.status, author } } });
    },
  };
});

onNews((news) => {
  for (const { authors } of news.values()) authors.forEach(useApp.getState().setOwnName);
});

onGap(async (topic) => {
  const own = ownAuthor(useApp.getState().state);
  if (topic !== null || own === null) return;
  // After a failure the name stays until the next connection.
  const profile = await ipc.profile(own.pubkey).catch(() => null);
  if (profile !== null) useApp.getState().setOwnName(profile.author);
});

function openNamed(topics: readonly TopicView[], named: string): void {
  const topic = topics.find(({ name }) => normalized(name) === normalized(named));
  if (topic !== undefined) useView.getState().openTopic(topic.id);
}

/** Oneself, once the keys are there. */
export function ownAuthor(state: Stage): AuthorView | null {
  if (state.stage === "ready") return state.status.author;
  return state.stage === "first_start" ? state.author : null;
}

export function useOwn(): AuthorView | null {
  return useApp((store) => ownAuthor(store.state));
}
