// Offers to install the page, and then to switch notifications on. A browser gets each offer once.
import type { Text } from "../../i18n/en";
import { errorOf } from "../../ipc";
import { useSettings } from "../app/settings";
import { isStrings, keep, kept } from "../app/storage";
import { useToasts, type Toast } from "../app/toasts";
import { pushHindrance, setPush } from "./push";

const KEY = "offered";
/** How long a browser may take to find that the page can be installed. */
const INSTALLABLE_MS = 2000;

type InstallPrompt = Event & { prompt: () => Promise<unknown> };

let installable = new Promise<InstallPrompt>(() => undefined);

/** Call it at the start: a browser tells only once that the page can be installed. */
export function watchInstalling(): void {
  installable = new Promise((resolve) => {
    window.addEventListener("beforeinstallprompt", (event) => {
      // Else Android would show a bar of its own beside the offer.
      event.preventDefault();
      resolve(event as InstallPrompt);
    });
  });
}

/** Shows an offer until the user takes or closes it. */
async function offer(name: string, text: (t: Text) => string, action: Toast["action"]) {
  const offered = () => kept<string[]>(KEY, isStrings, []);
  if (offered().includes(name)) return;
  const id = useToasts.getState().show({ kind: "offer", text, action });
  await new Promise<void>((closed) => {
    const stop = useToasts.subscribe(({ toasts }) => {
      if (toasts.some((toast) => toast.id === id)) return;
      stop();
      closed();
    });
  });
  keep(KEY, [...offered(), name]);
}

const offerInstalling = (prompt: InstallPrompt) =>
  offer("install", (t) => t.push.offer.install, {
    label: (t) => t.push.offer.installNow,
    // The browser's menu can still install it.
    run: () => void prompt.prompt().catch(() => undefined),
  });

async function offerNotifications(): Promise<void> {
  const isWanted = (await pushHindrance()) === null;
  if (!isWanted || useSettings.getState().settings.notifications) return;
  const fail = (thrown: unknown) =>
    useToasts
      .getState()
      .show({ kind: "error", text: (t) => t.browsers.push.failed, error: errorOf(thrown) });
  await offer("notifications", (t) => t.push.offer.notify, {
    label: (t) => t.push.offer.turnOn,
    run: () => void setPush(true).catch(fail),
  });
}

/** Makes the offers where the certificate is trusted. On the computer itself, the page has none. */
export async function makeOffers(): Promise<void> {
  const hindrance = await pushHindrance();
  if (location.protocol !== "https:" || hindrance === "certificate") return;
  if (hindrance === "install") return offer("install", (t) => t.push.offer.homeScreen, null);
  const late = new Promise<null>((done) => setTimeout(done, INSTALLABLE_MS, null));
  const prompt = await Promise.race([installable, late]);
  if (prompt !== null) await offerInstalling(prompt);
  await offerNotifications();
  if (prompt === null) await offerInstalling(await installable);
}
