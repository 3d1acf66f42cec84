// Signing a browser in and out. Signing out leaves nothing of the person in the browser's storage.
import { create } from "zustand";
import { agentOf } from "../../domain/agent";
import { errorOf } from "../../ipc";
import type { AppError, SignIn } from "../../ipc/bindings";
import { isUnreachable } from "../../ipc/browser/errors";
import { awaitSignIn, request, signIn } from "../../ipc/browser/http";
import { dropToken, session, setToken } from "../../ipc/browser/token";
import { forgetAll, setKeeping } from "../storage";

/** How often a wait for the answer may fail in a row, and the pause after each failure. */
const WAIT_FAILURES_MAX = 5;
const WAIT_PAUSE_MS = 1000;

type SignInStore = {
  /** The page showed somebody's posts until their session ended. */
  wasSignedOut: boolean;
  isBusy: boolean;
  /** The node's side must allow this browser. */
  asking: Extract<SignIn, { state: "asking" }> | null;
  error: AppError | null;
};

export const useSignIn = create<SignInStore>(() => ({
  wasSignedOut: false,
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

/** Throws if the node was not reached: its session would stay valid. */
export async function signOut(): Promise<void> {
  await request("sign_out", {});
  dropToken();
}

/** Wipes the storage. The stores of this page write nothing to it from here on. */
export function forgetSession(): void {
  setKeeping(false);
  forgetAll();
  useSignIn.setState({ wasSignedOut: true });
}
