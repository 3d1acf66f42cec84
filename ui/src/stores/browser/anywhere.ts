// Links from anywhere, and the page's care for the tunnel. Anybody can make such a link, so it never signs out,
// and the page dials only after its user has agreed.
import { create } from "zustand";
import { inviteInFragment } from "../../domain/invite-link";
import { fragmentOf, parseLink, type SignInLink } from "../../domain/sign-in-link";
import { tunnelNode } from "../../ipc/browser/node";
import { changeSettings } from "../../ipc/browser/settings";
import { isLeading } from "../../ipc/browser/tabs";
import { dropToken, isSignedIn, keptToken } from "../../ipc/browser/token";
import { askWorker, tunnelFailure } from "../../ipc/browser/tunnel";
import { useLink } from "../app/link";
import { useSettings } from "../app/settings";
import { forgetOtherNodes } from "../app/storage";
import { openInvite } from "../private/secrets";
import { loadSession } from "./session";
import { erased, signInWith } from "./sign-in";
import { followNewWorker, install, lookForNewVersion } from "./worker";

/** Firefox ends a worker after 30 s without a request, even during an event stream. */
const KEEP_ALIVE_MS = 10_000;
/** How often a page that is too old looks for a newer one on the host. */
const LOOK_MS = 60_000;
/** In the tab's storage, across the reload that makes the page its node's. */
const ACCEPTED = "kukuri.accepted";

type AnywhereStore = {
  /** A link that waits for the user's answer, or that was refused because the browser is signed in. */
  link: SignInLink | null;
  /** The code of the link that the user has accepted. */
  code: string | null;
  /** The invite of a link that was opened while signed out. */
  invite: string | null;
};

export const useAnywhere = create<AnywhereStore>(() => ({ link: null, code: null, invite: null }));

/** Call it once, before anything else reads the address. */
export function enterTunnel(reconnect: () => void): void {
  const takeLink = () => {
    if (!/^#(?:node|code|relay|invite)=/.test(location.hash)) return;
    const link = parseLink(location.hash);
    const invite = inviteInFragment(location.hash);
    // Neither history nor bookmarks keep the secret.
    history.replaceState(history.state, "", location.pathname);
    if (link !== null) void offerLink(link);
    else if (invite !== null && isSignedIn()) void openInvite(invite);
    else useAnywhere.setState({ invite });
  };
  takeLink();
  window.addEventListener("hashchange", takeLink);
  void signInIfAccepted();
  // An iPhone installs the page before it signs in.
  install();
  followNewWorker();

  const redial = () => {
    void askWorker("POST").then(reconnect);
    if (useLink.getState().failure === "page_too_old") void lookForNewVersion();
  };
  useLink.setState({ tryNow: redial });
  window.addEventListener("online", redial);
  window.addEventListener("offline", reconnect);
  const { connection } = navigator as { connection?: EventTarget & { type?: string } };
  let type = connection?.type;
  // It also fires for each new estimate of the speed.
  connection?.addEventListener("change", () => {
    if (connection.type !== type) redial();
    type = connection.type;
  });

  setInterval(() => void keepAlive(), KEEP_ALIVE_MS);
  document.addEventListener("visibilitychange", () => void keepAlive());
  let looking: ReturnType<typeof setInterval> | undefined;
  tunnelFailure.subscribe((failure) => {
    clearInterval(looking);
    useLink.setState({ failure: failure === "other_node" ? null : failure });
    if (failure === "other_node") {
      dropToken();
      void keepAlive();
    } else if (failure === "page_too_old") {
      void lookForNewVersion();
      looking = setInterval(() => void lookForNewVersion(), LOOK_MS);
    }
  });
}

/** Also finds out whether another tab has signed in to another node, and then shows that one. */
async function keepAlive(): Promise<void> {
  if (document.hidden && !isLeading.getState()) return;
  const state = await askWorker("GET");
  const hasOtherNode = state?.isSignedIn === true && state.node !== tunnelNode;
  if (hasOtherNode && !document.hidden) location.reload();
}

export async function offerLink(link: SignInLink): Promise<void> {
  if (isSignedIn() && link.node === tunnelNode) {
    await askWorker("PUT", link.node, link.relays);
    useLink.getState().tryNow();
    // The node may have removed this browser, which the link then signs in again.
    await loadSession();
    if (isSignedIn()) return;
  }
  useAnywhere.setState({ link });
}

export const dismissLink = () => useAnywhere.setState({ link: null });

/** Erases what is left of the last node, and loads the page of the link's node. */
export async function acceptLink(link: SignInLink): Promise<void> {
  await erased();
  const isFree = keptToken() === null && (await askWorker("DELETE")) !== null;
  if (isFree && (await askWorker("PUT", link.node, link.relays)) !== null) {
    const { language, theme } = useSettings.getState().settings;
    sessionStorage.setItem(ACCEPTED, JSON.stringify({ ...link, chosen: { language, theme } }));
  } else {
    // Another tab was faster. The next page asks again, or refuses.
    history.replaceState(null, "", `/${fragmentOf(link)}`);
  }
  location.reload();
}

async function signInIfAccepted(): Promise<void> {
  const text = sessionStorage.getItem(ACCEPTED);
  sessionStorage.removeItem(ACCEPTED);
  // A tab may have been closed while it signed out.
  const cleared = forgetOtherNodes();
  if (text === null || isSignedIn()) return;
  const { node, code, chosen } = JSON.parse(text) as SignInLink & { chosen: object };
  if (node !== tunnelNode) return;
  changeSettings(chosen);
  useAnywhere.setState({ code });
  await cleared;
  await signInWith(code);
}
