// The service worker from the page's side: its registration, its messages, and a new version of the page.
import { useToasts } from "../toasts";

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
  link.href = "/manifest.webmanifest";
  document.head.append(link);
  // The page works without a worker, and the settings say why there are no notifications.
  registerWorker().catch(() => undefined);
}

/** Goes to the address of a notification that was clicked. */
export function followNotifications(): void {
  if (!("serviceWorker" in navigator)) return;
  navigator.serviceWorker.onmessage = ({ data }: MessageEvent<{ hash: string }>) => {
    location.hash = data.hash;
  };
}

/** Offers to reload if the node now serves another version. An installed page may stay open for weeks. */
export async function lookForNewVersion(): Promise<void> {
  const script = document.querySelector("script[type=module]")?.getAttribute("src");
  try {
    const answer = await fetch("/", { cache: "no-cache" });
    if (!answer.ok || script == null || (await answer.text()).includes(script)) return;
    useToasts.getState().show({
      kind: "done",
      key: "version",
      text: (t) => t.browsers.newVersion,
      action: { label: (t) => t.browsers.reload, run: () => location.reload() },
    });
    await (await registration)?.update();
  } catch {
    // The next look finds it.
  }
}
