// The only page on the static host. It installs the worker, which then serves the app at the same address.
// It never dials, and leaves the link's code where it is.
import { LOADING_CHANNEL } from "../tunnel/messages";

const en = {
  loading: "Loading…",
  unsupported:
    "This browser cannot run kukuri here. Open the link in Safari, Chrome or Firefox, outside a private window, and allow it to store data.",
  insecure: "kukuri needs an address that begins with https.",
  failed:
    "Could not load kukuri. Check your connection. If this stays, run kukuri doctor on your computer.",
  again: "Try again",
};

const ja: typeof en = {
  loading: "読み込み中…",
  unsupported:
    "このブラウザーでは kukuri を使えません。Safari、Chrome、Firefox の通常のウィンドウでリンクを開き、データの保存を許可してください。",
  insecure: "kukuri には、https で始まるアドレスが必要です。",
  failed:
    "kukuri を読み込めませんでした。接続を確認してください。直らない場合は、パソコンで kukuri doctor を実行してください。",
  again: "もう一度試す",
};

const t = navigator.language.startsWith("ja") ? ja : en;

function show(text: string): void {
  document.documentElement.lang = t === ja ? "ja" : "en";
  document.querySelector("p")?.replaceChildren(text);
}

/** The app takes minutes on a slow link. */
function showProgress(): void {
  const bar = document.querySelector("progress");
  if (bar === null) return;
  new BroadcastChannel(LOADING_CHANNEL).onmessage = ({ data }: MessageEvent<number>) => {
    Object.assign(bar, { hidden: false, value: data });
  };
}

function fail(text: string): void {
  show(text);
  document.querySelector("progress")?.remove();
  const button = document.querySelector("button");
  if (button === null) return;
  Object.assign(button, { hidden: false, textContent: t.again, onclick: () => reload(false) });
}

/** The app takes this mark out of the history's entry. So if it is here, the reload did not lead there. */
const wasReloaded = (history.state as { wasReloaded?: boolean } | null)?.wasReloaded === true;

function reload(isInstalled: boolean): void {
  history.replaceState({ ...history.state, wasReloaded: isInstalled }, "", `/${location.hash}`);
  location.reload();
}

/** Fails if a file is missing on the host, or is of another build. */
async function installWorker(): Promise<void> {
  const { active, waiting, installing } = await navigator.serviceWorker.register("/sw.js");
  const worker = active ?? waiting ?? installing;
  while (worker?.state !== "activated") {
    if (worker === null || worker.state === "redundant") throw new Error("it was not installed");
    await new Promise((changed) => (worker.onstatechange = changed));
  }
}

async function start(): Promise<void> {
  // Browsers do not separate the paths of one host.
  if (!["/", "/index.html"].includes(location.pathname)) {
    return document.querySelector(".below-path")?.removeAttribute("class");
  }
  if (!window.isSecureContext) return show(t.insecure);
  if (!("serviceWorker" in navigator)) return show(t.unsupported);
  show(t.loading);
  showProgress();
  try {
    // A forced reload passes an installed worker by, and ends here too.
    await installWorker();
  } catch (thrown) {
    const isRefused = thrown instanceof DOMException && thrown.name === "NotSupportedError";
    return fail(isRefused ? t.unsupported : t.failed);
  }
  if (wasReloaded) fail(t.unsupported);
  else reload(true);
}

// A `meta` tag cannot forbid frames.
if (window.top === window) void start();
