// How a browser stands with its node, and the posts that wait for it. The folder browser/ fills this
// store; in the window it stays as it begins.
import { create } from "zustand";
import type { TopicId } from "../ipc/bindings";
import type { Attachment } from "./attachments";

/** A post that left the composer, and that the node has not confirmed. */
export type WaitingPost = {
  /** Its key in the storage. Posts leave in the order of their keys. */
  key: string;
  /** The id of its request, by which the node knows a repetition. */
  id: string;
  at: number;
  topic: TopicId;
  root: string | null;
  replyTo: string | null;
  text: string;
  files: readonly Attachment[];
  /** The secret that the user agreed to have in it. */
  allowed: string;
};

type LinkStore = {
  /** The name of the device that runs the node. */
  nodeName: string | null;
  /** The node's last try to answer failed. */
  isLost: boolean;
  /** When the node last answered, once it has been lost for some seconds. Otherwise null. */
  awayAsOf: number | null;
  /** Oldest first. */
  waiting: readonly WaitingPost[];
  tryNow: () => void;
};

export const useLink = create<LinkStore>(() => ({
  nodeName: null,
  isLost: false,
  awayAsOf: null,
  waiting: [],
  tryNow: () => undefined,
}));
