// How a browser stands with its node. The folder browser/ fills this
// store; in the window it stays as it begins.
import { create } from "zustand";
import type { Window } from "../../domain/window";
import type { PostView } from "../../ipc/bindings";
import type { TunnelFailure } from "../../tunnel/messages";

type LinkStore = {
  /** The name of the device that runs the node. */
  nodeName: string | null;
  /** The origin of the app's host, if there is one. */
  appUrl: string | null;
  /** The size above which a video plays only after a question. Null without relays, or without a limit. */
  relayBytesMax: number | null;
  /** The node's last try to answer failed. */
  isLost: boolean;
  /** When the node last answered, once it has been lost for some seconds or a start is slow. Otherwise null. */
  awayAsOf: number | null;
  /** Why the tunnel does not reach the node, if it knows. */
  failure: Exclude<TunnelFailure, "other_node"> | null;
  tryNow: () => void;
  /** The posts that the browser has kept of a topic, while the node is away. */
  keptWindow: (topic: string) => Window | null;
  keptPins: (topic: string) => readonly PostView[];
};

export const useLink = create<LinkStore>(() => ({
  nodeName: null,
  appUrl: null,
  relayBytesMax: null,
  isLost: false,
  awayAsOf: null,
  failure: null,
  tryNow: () => undefined,
  keptWindow: () => null,
  keptPins: () => [],
}));
