// The notifications that the service worker shows, from the page's side: a tap on one, and closing
// those whose post was read or deleted.
import { paced } from "../../domain/pace";
import * as ipc from "../../ipc";
import { isUnreachable } from "../../ipc/browser/errors";
import { request } from "../../ipc/browser/http";
import { WITHDRAWN } from "../../worker/notice";

/** As in worker/notifications.js. */
const TAPPED = "kukuri-tapped";
const ADDRESS = "/tapped";
/** A tap that no page took within this time is no longer what the user wants. */
const TAP_MS = 120_000;
const CHECK_MS = 1000;

type Tap = { hash?: unknown; at?: number };

function go({ hash, at = Date.now() }: Tap): void {
  const isAddress = typeof hash === "string" && hash.startsWith("#/");
  if (isAddress && Date.now() - at < TAP_MS) location.hash = hash;
}

/** Takes the tap that the worker has kept, if any. */
async function takeTap(): Promise<Tap> {
  try {
    const kept = await caches.match(ADDRESS, { cacheName: TAPPED });
    if (kept === undefined) return {};
    const tap = (await kept.json()) as Tap;
    await caches.delete(TAPPED);
    return tap;
  } catch {
    // The browser has no caches.
    return {};
  }
}

/** Goes to the post of a notification that was tapped, also before this page had loaded. */
export function followTaps(): void {
  if (!("serviceWorker" in navigator)) return;
  const look = () => {
    if (!document.hidden) void takeTap().then(go);
  };
  navigator.serviceWorker.onmessage = ({ data }: MessageEvent<Tap>) => {
    if (data.hash !== undefined) void takeTap().then(() => go(data));
  };
  // A page that the system had frozen may miss the message.
  document.addEventListener("visibilitychange", look);
  look();
}

async function shownNotifications(): Promise<Notification[]> {
  try {
    const registration = await navigator.serviceWorker.getRegistration();
    return (await registration?.getNotifications()) ?? [];
  } catch {
    // The browser has no notifications.
    return [];
  }
}

async function stillNotifies(topic: string, post: string): Promise<boolean> {
  try {
    return await request("notifies", { topic: ipc.ref(topic), post });
  } catch (thrown) {
    // Without an answer it stays until the next look. After a refusal, as for a topic that was left, it leads nowhere.
    return isUnreachable(thrown);
  }
}

async function closeOutdated(): Promise<void> {
  for (const shown of await shownNotifications()) {
    const { topic, post } = (shown.data ?? {}) as { topic?: string; post?: string | null };
    if (shown.tag === WITHDRAWN) shown.close();
    if (topic === undefined || post == null) continue;
    if (!(await stillNotifies(topic, post))) shown.close();
  }
}

/** Closes each notification once its post is read or deleted. */
export function watchNotifications(): void {
  const check = paced(CHECK_MS, () => void closeOutdated());
  void ipc.subscribe(({ events }) => {
    if (events.some(({ type }) => ["read", "post_changed", "resync"].includes(type))) check();
  });
  check();
}

/** Closes all notifications, and forgets a tap. */
export async function closeNotifications(): Promise<void> {
  for (const shown of await shownNotifications()) shown.close();
  await takeTap();
}
