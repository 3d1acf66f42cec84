// What the page and the tunnel's service worker say to each other. Both are of one build, or the page of the one
// before.

/** The header in which a request names its node. Where there are no headers, `?node=ID` does. */
export const NODE_HEADER = "Kukuri-Node";

/** The header of an answer that the worker gives in place of the node's. */
export const FAILURE_HEADER = "Kukuri-Failure";

/** The `BroadcastChannel` on which the start page hears what share of the app has come, from 0 to 1. */
export const LOADING_CHANNEL = "kukuri-loading";

export type TunnelFailure =
  | "offline"
  | "no_relay"
  | "no_answer"
  | "node_too_old"
  | "page_too_old"
  /** The request names another node than the one that the worker has. */
  | "other_node";

/** The answer to `GET /tunnel`. `PUT` chooses a node, `POST` dials anew, and `DELETE` signs out. */
export type TunnelState = { node: string | null; isSignedIn: boolean };
