// The token of this browser's session. With the cookie, which no script can read, it opens the API.
import { createStore } from "zustand";
import { keep, kept, storageKey } from "../../stores/app/storage";

const KEY = "token";

const isToken = (value: unknown): value is string => typeof value === "string";
export const keptToken = () => kept<string | null>(KEY, isToken, null);

/** Null before signing in, and once the node has ended the session. */
export const session = createStore<{ token: string | null }>(() => ({ token: keptToken() }));

export const isSignedIn = (): boolean => session.getState().token !== null;

export function setToken(token: string): void {
  keep(KEY, token);
  session.setState({ token });
}

export function dropToken(): void {
  session.setState({ token: null });
}

/** `Authorization` is left to a proxy that asks for a password. */
export const sessionHeaders = () => ({ "Kukuri-Token": session.getState().token ?? "" });

/** Calls back when another tab has signed in or out. */
export function onTokenOfOtherTab(act: (token: string | null) => void): void {
  window.addEventListener("storage", ({ key }) => {
    const isAboutToken = key === null || key === storageKey(KEY);
    if (isAboutToken && keptToken() !== session.getState().token) act(keptToken());
  });
}
