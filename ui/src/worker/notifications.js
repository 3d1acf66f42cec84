// Notifications from the service worker's side: it shows push messages, and takes the taps on them.
import { showNotice, WITHDRAWN } from "./notice";

/** The cache that holds the last tap until a page takes it. As in stores/browser/notifications.ts. */
export const TAPPED = "kukuri-tapped";

const show = (message, silent) => showNotice(self.registration, message, silent);

export function showNotifications() {
    let turn = Promise.resolve();
    self.addEventListener("push", (event) => {
        const message = event.data.json();
        // A withdrawal must find the notification that came just before it.
        const act = () => (message.withdraws ? withdraw(message) : show(message));
        turn = turn.then(act, act);
        event.waitUntil(turn);
        if (message.unread === undefined) return;
        // A system may refuse it.
        event.waitUntil(self.navigator.setAppBadge?.(message.unread).catch(() => undefined));
    });
    self.addEventListener("notificationclick", (event) => {
        event.notification.close();
        event.waitUntil(open(event.notification.data?.hash ?? ""));
    });
}

/**
 * Replaces or closes the notification of a post that was deleted. Unless some notification shows after a
 * push message, Chromium adds one of its own. So a silent one stays, even if the user had dismissed the post's.
 */
async function withdraw(message) {
    const all = await self.registration.getNotifications();
    const outdated = all.find(({ data }) => data?.post === message.withdraws);
    if (outdated !== undefined && message.post) return show(message, true);
    outdated?.close();
    if (all.some((other) => other !== outdated)) return;
    await show({ title: "kukuri", body: message.note, tag: WITHDRAWN }, true);
}

/** A page that is loading misses a message, and iOS may ignore the address. So the page takes it from the cache. */
async function open(hash) {
    const tap = new Response(JSON.stringify({ hash, at: Date.now() }));
    // With a full storage the address and the message remain.
    await caches
        .open(TAPPED)
        .then((cache) => cache.put("/tapped", tap))
        .catch(() => undefined);
    const [client] = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
    if (client === undefined) return self.clients.openWindow(`/${hash}`);
    client.postMessage({ hash });
    return client.focus();
}
