// Web Push: this browser's subscription with its maker's service, which the node then posts to.
import { agentOf, isIos } from "../../domain/agent";
import { request } from "../../ipc/browser/http";
import { isInstalled } from "../app/device";
import { useSettings } from "../app/settings";
import { closeNotifications } from "./notifications";
import { registerWorker } from "./worker";

/** Why this browser cannot get notifications. */
export type Hindrance = "certificate" | "install" | "denied" | "unsupported";

export async function pushHindrance(): Promise<Hindrance | null> {
  try {
    await registerWorker();
  } catch (thrown) {
    const isUntrusted = thrown instanceof DOMException && thrown.name === "SecurityError";
    if (isUntrusted || !window.isSecureContext) return "certificate";
    if (!("serviceWorker" in navigator)) return "unsupported";
  }
  if (!("PushManager" in window && "Notification" in window)) {
    return isIos(navigator) && !isInstalled() ? "install" : "unsupported";
  }
  return Notification.permission === "denied" ? "denied" : null;
}

function bytesOf(base64url: string): Uint8Array<ArrayBuffer> {
  const text = atob(base64url.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(text, (letter) => letter.charCodeAt(0));
}

/** Subscribes if need be, and gives the node the subscription with this browser's settings. */
async function sendSubscription(): Promise<void> {
  await registerWorker();
  const { pushManager } = await navigator.serviceWorker.ready;
  const { push_key, browser } = await request("session", {});
  const key = bytesOf(push_key);
  // The service has ended the subscription, which the browser may not know.
  const hasEnded = !browser.has_push && browser.last_push != null;
  const old = await pushManager.getSubscription();
  const oldKey = new Uint8Array(old?.options.applicationServerKey ?? new ArrayBuffer(0));
  // A browser refuses a second subscription with another key.
  if (hasEnded || oldKey.join() !== key.join()) await old?.unsubscribe();
  const made = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
  const { p256dh = "", auth = "" } = made.toJSON().keys ?? {};
  const { language, notification_text: with_text } = useSettings.getState().settings;
  // Apple shows each message as a new notification, and ends a subscription that hides some.
  const can_withdraw = !isIos(navigator) && !agentOf(navigator).includes("Safari");
  const subscription = { endpoint: made.endpoint, p256dh, auth, language, with_text, can_withdraw };
  await request("set_push", { subscription });
}

let changing: Promise<unknown> = Promise.resolve();

/** One change at a time: a renewal must not subscribe again while the user switches off. */
function inTurn(change: () => Promise<void>): Promise<void> {
  const done = changing.then(change);
  changing = done.catch(() => undefined);
  return done;
}

/** Call it within a click: the browser asks its user. Stays off if they refuse. */
export async function setPush(isOn: boolean): Promise<void> {
  if (isOn && (await Notification.requestPermission()) !== "granted") return;
  await inTurn(async () => {
    if (isOn) await sendSubscription();
    else {
      await request("set_push", { subscription: null });
      await unsubscribe();
    }
    await useSettings.getState().change({ notifications: isOn });
  });
}

/** Ends the subscription, and closes the notifications that are shown. */
export async function unsubscribe(): Promise<void> {
  await closeNotifications();
  try {
    const registration = await navigator.serviceWorker.getRegistration();
    await (await registration?.pushManager.getSubscription())?.unsubscribe();
  } catch {
    // The node has forgotten the subscription, so nothing comes through it.
  }
}

async function renewSubscription(): Promise<void> {
  const { settings, change } = useSettings.getState();
  if (!settings.notifications) return;
  if ("Notification" in window && Notification.permission === "granted") await sendSubscription();
  else await change({ notifications: false });
}

/** Keeps the node's copy current: a browser may renew its subscription, and the user change a setting. */
export function keepSubscription(): void {
  // After a failure the node keeps the last one, and the next start tries again.
  const renew = () => void inTurn(renewSubscription).catch(() => undefined);
  renew();
  useSettings.subscribe(({ settings: now }, { settings: before }) => {
    const isSame =
      now.language === before.language && now.notification_text === before.notification_text;
    if (!isSame) renew();
  });
}
