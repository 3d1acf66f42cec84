// A slow link is only slow: the page blames nobody, comes to rest, and carries posts both ways.
import type { Page } from "@playwright/test";
import { TEST_TIMEOUT_MS } from "../../src/testing/deadline";
import { killWorker } from "./anywhere";
import { type Quality, signInOverLine } from "./line";
import { expect, OFTEN, test } from "./nodes";
import {
  awaitWorker,
  composer,
  openLobby,
  postTexts,
  storedTexts,
  waitingTexts,
  write,
} from "./page";

const LINES: Record<string, Quality> = {
  "a round trip of 0.7 s": { roundTripMs: 700, bytesPerSecond: Infinity },
  "a round trip of 2.5 s": { roundTripMs: 2500, bytesPerSecond: Infinity },
  "128 kbit/s and a round trip of 2 s": { roundTripMs: 2000, bytesPerSecond: 16_000 },
};

/** The methods that the page calls from now on. A new event stream counts as `events`. */
function watchRequests(page: Page): string[] {
  const methods: string[] = [];
  page.on("request", (request) => {
    const { pathname } = new URL(request.url());
    if (pathname === "/api/events") methods.push("events");
    if (pathname === "/api") methods.push((request.postDataJSON() as { method: string }).method);
  });
  return methods;
}

/** Waits until the page has only confirmed the node's heartbeats, for two of them, and said that its user is there. */
async function awaitRest(methods: string[]): Promise<void> {
  const from = methods.length;
  const isCounted = (method: string, index: number) => index >= from && method !== "active";
  const latest = () => methods.filter(isCounted).slice(-2);
  await expect.poll(latest, OFTEN).toEqual(["confirm_events", "confirm_events"]);
}

for (const [name, quality] of Object.entries(LINES)) {
  test(`a line with ${name} is only slow @long @both`, async ({ page, nodes }) => {
    test.setTimeout(2 * TEST_TIMEOUT_MS);
    const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
    const line = await signInOverLine(page, node, nodes);
    await expect(composer(page)).toBeVisible();
    await awaitWorker(page);
    const address = page.url();
    const methods = watchRequests(page);
    const blames: string[] = [];
    await page.exposeFunction("blame", (words: string) => blames.push(words));
    await page.addInitScript(() => {
      const { blame } = window as unknown as { blame: (words: string) => void };
      const look = () => document.querySelector(".node-notice, .outgoing-lost, .gate, .toast");
      const observer = new MutationObserver(() => look() && blame(look()?.textContent ?? ""));
      observer.observe(document, { childList: true, subtree: true, attributes: true });
    });

    await test.step("the page starts, and posts go both ways", async () => {
      await page.goto("about:blank");
      line.quality = quality;
      line.cut();
      await page.goto(address, { waitUntil: "commit" });
      await write(page, "From the train");
      await expect(postTexts(page)).toHaveText(["From the train"]);
      await node.request("post", { topic: "lobby", text: "From home" });
      await expect(postTexts(page)).toHaveText(["From the train", "From home"]);
      await awaitRest(methods);
    });

    await test.step("a cut costs one new stream, and no list is read again", async () => {
      methods.length = 0;
      line.cut();
      // The tunnel would mend a cut below the page.
      if (nodes.anywhere !== undefined) await killWorker(page);
      await awaitRest(methods);
      expect(methods.filter((method) => /^events$|\.list$/.test(method))).toEqual(["events"]);
      await write(page, "After the cut");
      await expect(postTexts(page)).toHaveCount(3);
    });

    await expect(waitingTexts(page)).toHaveCount(0);
    expect(await storedTexts(node)).toEqual(["From the train", "From home", "After the cut"]);
    expect([...new Set(blames)]).toEqual([]);

    await test.step("a computer that is off is blamed, and not the relay", async () => {
      await page.goto("about:blank");
      await node.stop();
      await page.goto(address, { waitUntil: "commit" });
      await expect(page.locator(".node-notice strong")).toContainText("Your computer");
    });
  });
}

test("a browser that wrongly believes that it is offline dials @long @both", async ({
  page,
  context,
  nodes,
}) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.signIn(page);
  await expect(composer(page)).toBeVisible();
  await awaitWorker(page);
  const lie = () => void Object.defineProperty(navigator, "onLine", { value: false });
  await page.evaluate(lie);
  for (const worker of context.serviceWorkers()) await worker.evaluate(lie);
  await node.restart();
  await write(page, "Through a VPN");
  await expect(postTexts(page)).toHaveText(["Through a VPN"]);
});

test.describe(() => {
  // Playwright cannot route what passes a service worker.
  test.use({ serviceWorkers: "block" });

  test("a post that overtakes its answer shows once", async ({ page, nodes }) => {
    await openLobby(page, nodes);
    let release = (): void => undefined;
    const released = new Promise<void>((done) => (release = done));
    await page.route("**/api", async (route) => {
      const { method } = route.request().postDataJSON() as { method: string };
      if (method !== "post") return route.fallback();
      const response = await route.fetch();
      await released;
      return route.fulfill({ response });
    });
    await write(page, "First");
    await write(page, "Second");
    await expect(postTexts(page)).toHaveText(["First"]);
    await expect(waitingTexts(page)).toHaveText(["Second"]);
    release();
    await expect(postTexts(page)).toHaveText(["First", "Second"]);
  });
});

test("words that come without a key stay after a long wait @long", async ({ page, nodes }) => {
  await page.clock.install();
  await openLobby(page, nodes);
  await composer(page).focus();
  await page.clock.fastForward(61_000);
  await page.keyboard.insertText("Dictated");
  await page.keyboard.press("Enter");
  await expect(postTexts(page)).toHaveText(["Dictated"]);
});
