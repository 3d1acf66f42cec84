// The page's side of the tunnel: its requests name their node, and it tells the worker which node to dial.
import { createStore } from "zustand";
import {
  FAILURE_HEADER,
  NODE_HEADER,
  type TunnelFailure,
  type TunnelState,
} from "../../tunnel/messages";
import { tunnelNode } from "./node";

/** Why the last request did not reach the node. Null if it did. */
export const tunnelFailure = createStore<TunnelFailure | null>(() => null);

/** The worker answers a download well within this time. */
const DOWNLOAD_MS = 30_000;
/** Requests wait this long for a new worker. If it takes longer, the old one answers them. */
const HANDOVER_MS = 3000;

const handovers = new WeakMap<ServiceWorker, Promise<unknown>>();

type Options = RequestInit & { headers: Record<string, string> };

/**
 * Lets a waiting worker take over. For a request that comes as the old one stops, Chromium starts it again and keeps
 * it for five minutes.
 */
async function handover(): Promise<void> {
  const next = (await navigator.serviceWorker.ready).waiting;
  if (next === null) return;
  if (!handovers.has(next)) {
    const over = new Promise((resolve) => {
      next.addEventListener("statechange", resolve);
      setTimeout(resolve, HANDOVER_MS);
    });
    handovers.set(next, over);
  }
  await handovers.get(next);
}

/** `fetch` for a request to the node, with or without the tunnel. */
export async function fetchNode(path: string, options: Options): Promise<Response> {
  if (tunnelNode === null) return fetch(path, options);
  await handover();
  const headers = { ...options.headers, [NODE_HEADER]: tunnelNode };
  const answer = await fetch(path, { ...options, headers });
  tunnelFailure.setState(answer.headers.get(FAILURE_HEADER) as TunnelFailure | null, true);
  return answer;
}

/** Null if the worker refuses, or is gone. */
export async function askWorker(
  method: "GET" | "PUT" | "POST" | "DELETE",
  node = tunnelNode ?? "",
  relays?: string[],
): Promise<TunnelState | null> {
  try {
    const body = relays === undefined ? null : JSON.stringify({ relays });
    const answer = await fetch("/tunnel", { method, headers: { [NODE_HEADER]: node }, body });
    return answer.ok ? ((await answer.json()) as TunnelState) : null;
  } catch {
    return null;
  }
}

/**
 * In Chromium, `<a download>` passes the worker by. Ends once the worker has answered: until then, the next
 * navigation would cancel this one.
 */
export function navigateToDownload(address: string): Promise<void> {
  return new Promise((answered) => {
    const done = () => {
      clearTimeout(timer);
      navigator.serviceWorker.removeEventListener("message", onMessage);
      answered();
    };
    const onMessage = ({ data }: MessageEvent<{ answered?: string }>) => {
      if (data.answered === address.split("?")[0]) done();
    };
    const timer = setTimeout(done, DOWNLOAD_MS);
    navigator.serviceWorker.addEventListener("message", onMessage);
    location.assign(address);
  });
}
