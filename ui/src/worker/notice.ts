// Shows a notification. The service worker does that for a push message, and a page in the background by itself.
import type { BrowserNotice } from "../ipc/bindings";

const ICON = "/icon-192.png";
/** The tag of the silent notification that stands in for the last one that was withdrawn. */
export const WITHDRAWN = "withdrawn";

export async function showNotice(
  registration: ServiceWorkerRegistration,
  { title, body, tag, topic_id: topic = "", post }: Partial<BrowserNotice> & { title: string },
  silent = false,
): Promise<void> {
  const inbox = topic === "" ? "" : "#/inbox";
  const hash = post == null ? inbox : `#/topic/${topic}/post/${post}`;
  const options = { body, tag, renotify: !silent, silent, icon: ICON, data: { hash, topic, post } };
  const standIns = await registration.getNotifications({ tag: WITHDRAWN }).catch(() => []);
  await registration.showNotification(title, options);
  for (const standIn of standIns) {
    if (standIn.tag === WITHDRAWN && tag !== WITHDRAWN) standIn.close();
  }
}
