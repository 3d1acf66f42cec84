// The service worker of the static host (ADR 0086). It serves the app, and carries its requests to one node.
// Any site can navigate to it, also with a form, so a navigation reaches the node only with a download's ticket.
import { showNotifications, TAPPED } from "../worker/notifications.js";
import { keepShare, SHARED } from "../worker/share.js";
import { dropOlderBuilds, fileOf, isFile, keepFiles, page } from "./build";
import { connect, hangUp, offerRelays, redial, relaysOf } from "./connection";
import { call, events, picture } from "./forward";
import { NODE_HEADER } from "./messages";
import { download } from "./pieces";
import { failure, inert } from "./responses";
import { erase, Failed, misfit, readAgain, store, withNode, withStored } from "./stored";

const DOWNLOAD = /^\/download\/\w+$/;

showNotifications();

self.addEventListener("install", (event) => event.waitUntil(install()));

/** A phone keeps its page rather than take one that its node does not serve. */
async function install() {
    const node = await withStored((node) => node);
    if (self.registration.active && node?.cookie && node.served && misfit(node.served)) {
        throw new Error("this build does not fit the node");
    }
    await keepFiles();
    await self.skipWaiting();
}

self.addEventListener("activate", (event) => {
    readAgain();
    event.waitUntil(dropOlderBuilds().then(() => self.clients.claim()));
});

// The next worker takes over only when this one has no open request, and an event stream never ends.
self.registration.addEventListener("updatefound", () => {
    const next = self.registration.installing;
    next?.addEventListener("statechange", () => next.state === "installed" && hangUp());
});

self.addEventListener("fetch", (event) => {
    const { request } = event;
    const url = new URL(request.url);
    if (url.origin !== self.location.origin) return;
    const node = request.headers.get(NODE_HEADER) ?? url.searchParams.get("node") ?? "";
    const route = request.mode === "navigate" ? navigation : subresource;
    const answer = route(request, url.pathname, node);
    if (answer !== undefined) event.respondWith(answer.catch(failure));
});

async function navigation(request, path, node) {
    if (request.method === "POST" && path === "/share") return share(request);
    if (request.method !== "GET") return inert(405);
    if (DOWNLOAD.test(path)) {
        const answer = await download(node, path, request).catch(failure);
        // The page waits with its next download, whose navigation would cancel this one.
        for (const page of await self.clients.matchAll()) page.postMessage({ answered: path });
        // With this status the browser stays on its page.
        return answer.ok ? answer : inert(204);
    }
    if (isFile(path)) return fileOf(path);
    if (path !== "/" && path !== "/index.html") return inert(404, "Not found");
    const stored = await withStored((node) => node);
    // It dials while the page loads. The page's own requests hear of a failure.
    if (stored?.cookie) connect(stored.id).catch(() => undefined);
    return page(stored?.id);
}

/** Returns nothing for what the host may answer, which is never meant for the node. */
function subresource(request, path, node) {
    if (path === "/tunnel") return control(request, node);
    if (path === "/api/events") return events(node, request);
    if (path === "/api" || path.startsWith("/api/")) return call(node, request);
    if (path.startsWith("/picture/")) return picture(node, path);
    if (path.startsWith("/download/")) return download(node, path, request);
    if (path === "/") return withStored((node) => page(node?.id));
    if (isFile(path)) return fileOf(path);
}

/** A share waits for the node that was signed in when it came. */
async function share(request) {
    const node = await withStored((node) => node);
    if (!node?.cookie) return Response.redirect("/", 303);
    // A slow sender must not hold up the turns of all requests.
    const body = await request.blob();
    const whole = new Request(request.url, { method: "POST", headers: request.headers, body });
    return withNode(node.id, () => keepShare(whole, `${SHARED}-${node.id}`));
}

async function control(request, id) {
    if (request.method === "PUT") await choose(id, relaysOf((await request.json()).relays));
    if (request.method === "POST") await withNode(id, redial);
    if (request.method === "DELETE") await signOut(id);
    const state = await withStored((node) => ({
        node: node?.id ?? null,
        isSignedIn: Boolean(node?.cookie),
    }));
    return inert(200, JSON.stringify(state), { "Content-Type": "application/json" });
}

/** A link never signs out. */
const choose = (id, relays) =>
    withStored(async (node) => {
        if (node?.id === id) return offerRelays(relays);
        if (node?.cookie || !/^[\da-f]{64}$/.test(id)) throw new Failed("other_node");
        if (node !== null) await forget(node);
        await store({ id, relays });
    });

const signOut = (id) =>
    withStored(async (node) => {
        if (node === null) return;
        if (node.id !== id) throw new Failed("other_node");
        await forget(node);
    });

/** The node's record goes last, so that a worker that is ended halfway lets no other node in. */
async function forget({ id }) {
    hangUp();
    const { registration, navigator } = self;
    // Some browsers lack these, or refuse them without the user's permission.
    await Promise.allSettled([
        registration.pushManager?.getSubscription().then((it) => it?.unsubscribe()),
        registration.getNotifications?.().then((all) => all.forEach((it) => it.close())),
        navigator.clearAppBadge?.(),
    ]);
    await Promise.all([caches.delete(`${SHARED}-${id}`), caches.delete(TAPPED)]);
    await erase();
}
