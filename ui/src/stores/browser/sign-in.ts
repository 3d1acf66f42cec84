// Signing a browser in and out. Signing out leaves nothing of the person in the browser's storage.
import { create } from "zustand";
import { agentOf } from "../../domain/agent";
import { errorOf } from "../../ipc";
import type { AppError, SignIn } from "../../ipc/bindings";
import { isUnreachable } from "../../ipc/browser/errors";
import { awaitSignIn, request, signIn } from "../../ipc/browser/http";
import { isTunnel } from "../../ipc/browser/node";
import { dropToken, keptToken, session, setToken } from "../../ipc/browser/token";
import { askWorker } from "../../ipc/browser/tunnel";
import { useLink } from "../app/link";
import { forgetAll, setKeeping } from "../app/storage";
import { unsubscribe } from "./push";
import { dropShare } from "./share";

/** How often a wait for the answer may fail in a row, and the pause after each failure. */
const WAIT_FAILURES_MAX = 5;
const WAIT_PAUSE_MS = 1000;
/** How long signing out waits for the node to confirm it. */
const SIGN_OUT_MS = 5000;

type SignInStore = {
  /** The page showed somebody's posts until their session ended. */
  wasSignedOut: boolean;
  /** The user has signed out, and the node has not confirmed it. */
  isStillListed: boolean;
  isBusy: boolean;
  /** The node's side must allow this browser. */
  asking: Extract<SignIn, { state: "asking" }> | null;
  error: AppError | null;
};

export const useSignIn = create<SignInStore>(() => ({
  wasSignedOut: false,
  isStillListed: false,
  isBusy: false,
  asking: null,
  error: null,
}));

/** The code in the page's address. It is taken out, so that neither history nor bookmarks keep it. */
export function takeCode(): string | null {
  const code = /^#code=(.*)$/i.exec(location.hash)?.[1] ?? null;
  if (code !== null) history.replaceState(history.state, "", location.pathname);
  return code;
}

export async function signInWith(code: string): Promise<void> {
  if (useSignIn.getState().isBusy) return;
  useSignIn.setState({ isBusy: true, error: null });
  try {
    let step = await signIn(code, agentOf(navigator));
    while (step.state === "asking") {
      useSignIn.setState({ asking: step });
      step = await answerTo(step.claim);
    }
    // What waited for another node must not leave through this one.
    if (session.getState().token !== null) dropToken();
    setKeeping(true);
    setToken(step.token);
  } catch (thrown) {
    useSignIn.setState({ error: errorOf(thrown) });
  }
  useSignIn.setState({ isBusy: false, asking: null });
}

/** A phone may lose the connection while its user looks at the computer. */
async function answerTo(claim: string): Promise<SignIn> {
  for (let failures = 1; ; failures += 1) {
    try {
      return await awaitSignIn(claim);
    } catch (thrown) {
      if (!isUnreachable(thrown) || failures === WAIT_FAILURES_MAX) throw thrown;
    }
    await new Promise((done) => setTimeout(done, WAIT_PAUSE_MS));
  }
}

/**
 * Forgets the session whether or not the node answers, so that no node can hold on to the browser. The cookie
 * cannot be erased by a script, but opens no post without the token.
 */
export async function signOut(): Promise<void> {
  // The request takes the token with it before it waits for anything.
  const asked = request("sign_out", {});
  const { isLost, awayAsOf } = useLink.getState();
  // Forgetting closes the tunnel, so a node that is there must get the request first.
  const waits = isTunnel && !isLost && awayAsOf === null;
  // Once the token is dropped, a request without an answer fails in the same way, which proves nothing.
  const hasEnded = (thrown: unknown) => waits && errorOf(thrown).problem.kind === "signed_out";
  const late = new Promise<boolean>((done) => setTimeout(done, SIGN_OUT_MS, false));
  if (!waits) dropToken();
  const isConfirmed = await Promise.race([asked.then(() => true, hasEnded), late]);
  useSignIn.setState({ isStillListed: !isConfirmed });
  if (waits) dropToken();
}

let erasing: Promise<unknown> = Promise.resolve();

/** Ends once all of the last session is erased. */
export const erased = (): Promise<unknown> => erasing;

/** Erases all that the session with this token has left. The stores of this page keep nothing from here on. */
export function forgetSession(token: string | null): void {
  setKeeping(false);
  useSignIn.setState({ wasSignedOut: true });
  // A forgotten tab must not erase the session that came after its own.
  if (![null, token].includes(keptToken())) return location.reload();
  dropShare();
  erasing = Promise.all([forgetAll(), isTunnel ? askWorker("DELETE") : unsubscribe()]);
}
