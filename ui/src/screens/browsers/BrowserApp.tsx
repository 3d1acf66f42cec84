// Chooses what a browser shows: the sign-in, the page without a node, or the app.
import { useEffect } from "react";
import { useStore } from "zustand";
import { App } from "../../App";
import { deferScript } from "../../components/deferScript";
import { isTunnel } from "../../ipc/browser/node";
import { otherNode } from "../../ipc/browser/reach";
import { session } from "../../ipc/browser/token";
import { useApp } from "../../stores/app/app";
import { useAnywhere } from "../../stores/browser/anywhere";
import { useShare } from "../../stores/browser/share";
import { useSignIn } from "../../stores/browser/sign-in";
import { useLink } from "../../stores/app/link";
import { AnywhereSignIn, LinkRefused } from "./Anywhere";
import { CodeForm, Words } from "./SignIn";
import { WithoutNode } from "./WithoutNode";

// Few starts have a share. The dialog is not in secondary.ts, which the window reads too.
const { deferred } = deferScript(() => import("./ShareDialog"));
const ShareDialog = deferred((script) => script.ShareDialog);

export function BrowserApp() {
  const hasToken = useStore(session, ({ token }) => token !== null);
  const wasSignedOut = useSignIn((store) => store.wasSignedOut);
  const words = useSignIn((store) => store.asking?.words);
  const isAway = useLink((store) => store.awayAsOf !== null);
  const isWithoutNode = useApp(({ state }) =>
    state.stage === "blocked"
      ? state.error.code === "closed"
      : state.stage === "starting" && isAway,
  );
  const share = useShare((store) => store.share);
  const isReady = useApp(({ state }) => state.stage === "ready");
  // Through the tunnel only the one node answers.
  const isOtherNode = useStore(otherNode) && !isTunnel;
  const hasLink = useAnywhere((store) => store.link !== null);
  const isSignedIn = hasToken && !wasSignedOut && !isOtherNode;
  useEffect(() => {
    // The title names the open topic.
    if (!isSignedIn) document.title = "kukuri";
  }, [isSignedIn]);
  if (words !== undefined) return <Words words={words} />;
  if (!isSignedIn) return isTunnel ? <AnywhereSignIn /> : <CodeForm />;
  if (hasLink) return <LinkRefused />;
  if (isWithoutNode) return <WithoutNode />;
  return (
    <>
      <App />
      {share !== null && isReady ? <ShareDialog share={share} /> : null}
    </>
  );
}
