// What the tests of the transport do on a page.
import type { Page } from "@playwright/test";
import { expect, type KukuriNode, type Nodes } from "./nodes";

export const composer = (page: Page) => page.locator("[data-composer]");
export const postTexts = (page: Page) => page.locator("main article .post-text");
export const waitingTexts = (page: Page) => page.locator(".outgoing-text");
export const heading = (page: Page) => page.getByRole("heading", { level: 1 });

/** Starts Mika's node with the topic `lobby`, and signs the page in. */
export async function openLobby(page: Page, nodes: Nodes): Promise<KukuriNode> {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.signIn(page);
  await expect(composer(page)).toBeVisible();
  return node;
}

export async function write(page: Page, text: string): Promise<void> {
  await composer(page).fill(text);
  await page.keyboard.press("Enter");
}

/** The posts that the node holds in `lobby`, oldest first. */
export async function storedPosts(node: KukuriNode) {
  const query = { topic: "lobby", limit: 200, before: null, author: null, roots: false };
  return (await node.request("read", query)).posts.toReversed();
}

export const storedTexts = async (node: KukuriNode) =>
  (await storedPosts(node)).map((post) => post.event.content);

/** Hides or shows a tab. Playwright itself keeps every page visible. */
export const setHidden = (page: Page, isHidden: boolean) =>
  page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);

/** Waits until the service worker has the app's files, and serves the page. */
export async function awaitWorker(page: Page): Promise<void> {
  const isServed = () => page.evaluate(() => navigator.serviceWorker.controller !== null);
  await expect.poll(isServed).toBe(true);
}

/** All that the page's origin has stored but the app's own files, as one text. */
export const storedInBrowser = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>((done) => (request.onsuccess = () => done(request.result)));
    const found: unknown[] = [{ ...localStorage }, { ...sessionStorage }];
    for (const { name = "" } of await indexedDB.databases()) {
      const database = await resultOf(indexedDB.open(name));
      for (const name of database.objectStoreNames) {
        const store = database.transaction(name).objectStore(name);
        found.push(await Promise.all([resultOf(store.getAllKeys()), resultOf(store.getAll())]));
      }
      database.close();
    }
    for (const name of await caches.keys()) {
      const cache = await caches.open(name);
      if ((await cache.match("/theme.js")) !== undefined) continue;
      for (const key of await cache.keys()) {
        found.push(name, key.url, await (await cache.match(key))?.text());
      }
    }
    return JSON.stringify(found);
  });

export async function openBrowserSettings(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Settings" }).click();
  await page.getByRole("button", { name: "This browser" }).click();
}
