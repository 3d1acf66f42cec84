// What the node says about this browser's session. The storage keeps the node's name for its absence.
import { create } from "zustand";
import type { BrowserSession } from "../../ipc/bindings";
import { request } from "../../ipc/browser/http";
import { isTunnel } from "../../ipc/browser/node";
import { useLink } from "../app/link";
import { keep, kept } from "../app/storage";

export const useSession = create<{ view: BrowserSession | null }>(() => ({ view: null }));

const isName = (value: unknown): value is string => typeof value === "string";

export async function loadSession(): Promise<void> {
  useLink.setState({ nodeName: kept<string | null>("node-name", isName, null) });
  // After a failure the last answer stays.
  const view = await request("session", {}).catch(() => null);
  if (view === null) return;
  useSession.setState({ view });
  useLink.setState({
    nodeName: view.node_name,
    appUrl: isTunnel ? location.origin : view.app_url,
    relayBytesMax: isTunnel ? view.relay_bytes_max : null,
  });
  keep("node-name", view.node_name);
}
