// The start in a browser: signing in, and then the app over HTTP. The window never reads this script.
import { connect } from "./ipc";
import { openEventStream } from "./ipc/browser/events";
import { isTunnel } from "./ipc/browser/node";
import { otherNode } from "./ipc/browser/reach";
import { competeForLead } from "./ipc/browser/tabs";
import { dropToken, isSignedIn, onTokenOfOtherTab, session } from "./ipc/browser/token";
import { httpTransport } from "./ipc/browser/transport";
import { mount, startApp } from "./mount";
import { BrowserApp } from "./screens/browsers/BrowserApp";
import { enterBrowser } from "./screens/shell/browser";
import { watchAbsence } from "./stores/browser/absence";
import { enterTunnel } from "./stores/browser/anywhere";
import { showNotices } from "./stores/browser/background";
import { watchDrops } from "./stores/browser/drops";
import { keepPosts } from "./stores/browser/kept";
import { followTaps, watchNotifications } from "./stores/browser/notifications";
import { makeOffers, watchInstalling } from "./stores/browser/offers";
import { keepSubscription } from "./stores/browser/push";
import { loadSession } from "./stores/browser/session";
import { loadShare } from "./stores/browser/share";
import { forgetSession, signInWith, takeCode, useSignIn } from "./stores/browser/sign-in";
import { install, lookForNewVersion } from "./stores/browser/worker";
import { flushDeletions } from "./stores/writing/deletions";
import { saveDrafts } from "./stores/writing/drafts";
import { useLink } from "./stores/app/link";
import { isOutboxKey, readChanges, readOutbox } from "./stores/writing/outbox";
import { sendOutbox } from "./stores/writing/sending";
import { useSettings } from "./stores/app/settings";
import { useView } from "./stores/app/view";
import { useTimeline } from "./stores/posts/timeline";

/** The worker's downloads wait until the first posts and their pictures have come. */
const INSTALL_AFTER_MS = 2000;

export function startInBrowser(): void {
  const events = openEventStream(showNotices);
  competeForLead();
  connect(httpTransport(events));
  // Before the listener for addresses within the app.
  if (isTunnel) enterTunnel(events.reconnect);
  else {
    useLink.setState({ tryNow: events.reconnect });
    window.addEventListener("hashchange", () => void takeUp(takeCode()));
    void takeUp(takeCode());
  }
  enterBrowser();
  watchAbsence();
  watchDrops();
  watchSession();
  followTaps();
  watchInstalling();
  useSettings.subscribe(({ settings }) => {
    document.documentElement.style.fontSize = `${String(settings.text_size)}%`;
  });
  const started = isSignedIn() ? begin() : Promise.resolve();
  mount(<BrowserApp />, started);
}

/** Signs in with the code of a link, unless the session is valid. */
async function takeUp(code: string | null): Promise<void> {
  if (code === null) return;
  if (isSignedIn()) await loadSession();
  if (!isSignedIn() || otherNode.getState()) await signInWith(code);
}

function watchSession(): void {
  session.subscribe(({ token }, before) => {
    if (token === before.token) return;
    if (token === null) forgetSession(before.token);
    else if (useSignIn.getState().wasSignedOut) {
      // The stores hold what the last session showed.
      location.reload();
    } else void begin();
  });
  onTokenOfOtherTab((token) => {
    if (token === null) dropToken();
    else location.reload();
  });
}

async function begin(): Promise<void> {
  // On a slow line, this saves the first posts a round trip.
  const { topic } = useView.getState();
  if (topic !== null) useTimeline.getState().askEarly(topic);
  const started = startApp();
  void loadSession();
  void loadShare();
  // Another tab may have queued or sent a message. A hidden tab leaves the uploads to that one.
  window.addEventListener("storage", ({ key }) => {
    if (!isOutboxKey(key)) return;
    if (!document.hidden) return sendOutbox();
    readOutbox();
    readChanges();
  });
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) {
      // A hidden page may be closed without another event.
      flushDeletions();
      void saveDrafts();
    } else {
      sendOutbox();
      void lookForNewVersion();
    }
  });
  await started;
  watchNotifications();
  keepPosts();
  setTimeout(() => {
    if (!isTunnel) install();
    // Otherwise a browser that is short of room may drop the outbox. Its refusal changes nothing here.
    (navigator.storage as Partial<StorageManager> | undefined)?.persist?.().catch(() => undefined);
    keepSubscription();
    void makeOffers();
  }, INSTALL_AFTER_MS);
}
