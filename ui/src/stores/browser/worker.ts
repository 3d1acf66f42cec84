// The service worker from the page's side: its registration, and a new version of the page.
import { isTunnel } from "../../ipc/browser/node";
import { useLink } from "../app/link";
import { useToasts } from "../app/toasts";

let registration: Promise<ServiceWorkerRegistration> | undefined;

/** Fails where the browser has no workers, or does not trust the certificate. */
export function registerWorker(): Promise<ServiceWorkerRegistration> {
  const register = async () => navigator.serviceWorker.register("/sw.js");
  return (registration ??= register().catch((thrown: unknown) => {
    // The node may have been away.
    registration = undefined;
    throw thrown;
  }));
}

/** Makes the page installable, and lets it open without its node. */
export function install(): void {
  const link = document.createElement("link");
  link.rel = "manifest";
  // A proxy may ask for a password.
  link.crossOrigin = "use-credentials";
  link.href = "/manifest.webmanifest";
  document.head.append(link);
  // The page works without a worker, and the settings say why there are no notifications.
  registerWorker().catch(() => undefined);
}

function offerReload(): void {
  useToasts.getState().show({
    kind: "done",
    key: "version",
    text: (t) => t.browsers.newVersion,
    action: { label: (t) => t.browsers.reload, run: () => location.reload() },
  });
}

/** Offers to reload if there is another version now. An installed page may stay open for weeks. */
export async function lookForNewVersion(): Promise<void> {
  const script = document.querySelector("script[type=module]")?.getAttribute("src");
  try {
    // The tunnel's page comes with its worker, which installs only if it fits the node.
    if (isTunnel) return void (await (await registerWorker()).update());
    const answer = await fetch("/", { cache: "no-cache" });
    if (!answer.ok || script == null || (await answer.text()).includes(script)) return;
    offerReload();
    await (await registration)?.update();
  } catch {
    // The next look finds it.
  }
}

/** Follows a new worker of the tunnel. A page that is too old for its node has no reason to stay. */
export function followNewWorker(): void {
  navigator.serviceWorker.addEventListener("controllerchange", () => {
    if (useLink.getState().failure === "page_too_old") location.reload();
    else offerReload();
  });
}
