// The way through the static host's worker and a relay, and what cuts it.
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { TEST_TIMEOUT_MS } from "../../src/testing/deadline";
import { expect, killWorker, test } from "./anywhere";
import { playVideo, saveLast, seek, sendFile, sentBytes, timeOf } from "./large";
import { type KukuriNode, OFTEN } from "./nodes";
import { composer, openLobby, postTexts, storedTexts, waitingTexts, write } from "./page";
import type { Relay } from "./relay";

const ICON = join(import.meta.dirname, "../../public/icon-192.png");

const buildOf = (page: Page) => page.locator("html").getAttribute("data-build");

/** Looks for a new worker, and says what became of it. */
const update = (page: Page) =>
  page.evaluate(async () => {
    const { installing, waiting } = await (await navigator.serviceWorker.ready).update();
    const worker = installing ?? waiting;
    while (worker !== null && worker.state !== "activated" && worker.state !== "redundant") {
      await new Promise((changed) => (worker.onstatechange = changed));
    }
    return worker?.state;
  });

test("a phone signs in and posts, unread by host and relay @site @released", async ({
  page,
  nodes,
  anywhere: { host, relay },
}) => {
  const traffic: Buffer[] = (relay.traffic = []);
  const node = await openLobby(page, nodes);
  await sendFile(page, ICON, "A marked text");
  await expect(page.locator('main article img[src^="/picture/"]')).toHaveJSProperty(
    "naturalWidth",
    192,
  );
  await node.request("post", { topic: "lobby", text: "A marked answer" });
  await expect(postTexts(page)).toHaveText(["A marked text", "A marked answer"]);

  const passed = Buffer.concat(traffic);
  expect(passed.length).toBeGreaterThan(readFileSync(ICON).length);
  expect(passed.toString("latin1").match(/A marked|\/api|Mika|lobby/)).toBeNull();
  const files = ["", "favicon.ico", ...host.files.keys()].map((path) => `GET /${path}`);
  expect(host.log.filter((line) => !files.includes(line))).toEqual([]);
});

test("the worker serves the app with the node's headers, and without its host @long", async ({
  page,
  request,
  nodes,
  anywhere: { host },
}) => {
  const node = await openLobby(page, nodes);
  await host.stop();
  await killWorker(page);
  const served = await page.reload();
  await write(page, "No host is needed");
  await expect(postTexts(page)).toHaveCount(1);
  const direct = Object.entries((await request.get(`http://127.0.0.1:${node.port}`)).headers());
  const guards = direct.filter(([name]) => /policy|options|content-type/.test(name));
  expect(guards).toHaveLength(6);
  expect(served?.headers()).toMatchObject(Object.fromEntries(guards));
});

test("a half-done upload is not installed, and a whole one at once @long", async ({
  page,
  nodes,
  anywhere: { host },
}) => {
  await openLobby(page, nodes);
  const theme = Buffer.from(`${String(host.files.get("theme.js"))}// The next build.\n`);
  const version = host.publish({}, { "theme.js": theme });
  expect(await update(page)).toBe("redundant");
  await page.reload();
  await expect(composer(page)).toBeVisible();
  expect(await buildOf(page)).toBeNull();

  host.files.set("theme.js", theme);
  await expect.poll(() => update(page), OFTEN).toBe("activated");
  await write(page, "From the page before");
  await expect(postTexts(page)).toHaveCount(1);
  await page.reload();
  await expect(postTexts(page)).toHaveText(["From the page before"]);
  expect(await buildOf(page)).toBe(version);
});

test("a new worker takes over while the old one dials @long", async ({
  page,
  nodes,
  anywhere: { host, relay },
}) => {
  await openLobby(page, nodes);
  relay.roundTripMs = 600;
  // Each round updates at a later step of the dial.
  for (const step of [1, 2, 3, 4, 5]) {
    await killWorker(page);
    const traffic: Buffer[] = (relay.traffic = []);
    await expect.poll(() => traffic.length, OFTEN).toBeGreaterThanOrEqual(step);
    host.publish();
    await expect.poll(() => update(page), OFTEN).toBe("activated");
  }
});

type Scene = { page: Page; node: KukuriNode; relay: Relay };

const CUTS: Record<string, (scene: Scene) => Promise<void> | void> = {
  "the worker is killed": ({ page }) => killWorker(page),
  "the node is killed": ({ node }) => node.kill().then(() => node.start()),
  "the relay is killed": ({ relay }) => relay.kill().then(() => relay.start()),
  "packets are dropped silently": ({ relay }) => relay.silence(),
};

for (const [what, cut] of Object.entries(CUTS)) {
  test(`a post, an upload and a video go on after ${what} @long`, async ({
    page,
    nodes,
    anywhere: { relay },
  }) => {
    test.setTimeout(3 * TEST_TIMEOUT_MS);
    const node = await openLobby(page, nodes);
    // The node has the post while its answer is still on the way.
    relay.roundTripMs = 1000;
    await write(page, "Once");
    await expect.poll(() => storedTexts(node), OFTEN).toEqual(["Once"]);
    await cut({ page, node, relay });
    relay.roundTripMs = 40;
    await expect(waitingTexts(page)).toHaveCount(0);

    const [path, bytes] = [join(node.folder, "plan.bin"), randomBytes(3_000_000)];
    writeFileSync(path, bytes);
    await sendFile(page, path, "The plan");
    await expect.poll(() => sentBytes(page), OFTEN).toBeGreaterThan(0);
    await cut({ page, node, relay });
    await expect(page.locator(".file-card")).toHaveCount(1);
    expect(readFileSync(await (await saveLast(page)).path()).equals(bytes)).toBe(true);
    expect(await storedTexts(node)).toEqual(["Once", expect.stringMatching(/^The plan/)]);

    const video = await playVideo(page, node, 60);
    await seek(video, 30);
    await expect.poll(() => timeOf(video), OFTEN).toBeGreaterThan(30);
    await cut({ page, node, relay });
    const fetched = await video.evaluate(({ buffered }: HTMLVideoElement) =>
      buffered.length === 0 ? 30 : buffered.end(buffered.length - 1),
    );
    expect(fetched, "the cut has met the transfer").toBeLessThan(55);
    await expect.poll(() => timeOf(video)).toBeGreaterThan(Math.max(30, fetched) + 4);
  });
}

test("a download goes on after its sockets are cut @long", async ({ page, nodes, anywhere }) => {
  const node = await openLobby(page, nodes);
  const [path, bytes] = [join(node.folder, "plan.bin"), randomBytes(4_000_000)];
  writeFileSync(path, bytes);
  await node.json("post", "lobby", "--attach", path, "--wait", "0");
  anywhere.relay.roundTripMs = 150;
  const download = await saveLast(page);
  anywhere.relay.silence();
  expect(readFileSync(await download.path()).equals(bytes)).toBe(true);

  await page.evaluate(() => location.assign("/download/0?node=0"));
  await write(page, "A refused download leaves the page");
  await expect(postTexts(page).last()).toHaveText("A refused download leaves the page");
});

test("the phone follows its node to a second relay @long", async ({ page, nodes, anywhere }) => {
  const node = await openLobby(page, nodes);
  const second = await anywhere.addRelay();
  // The nearer relay becomes the node's home, and the phone has not heard of it yet.
  anywhere.relay.roundTripMs = 400;
  node.settings["network.relays"] = `${anywhere.relay.url},${second.url}`;
  await node.restart();
  await write(page, "On either");
  await expect(postTexts(page)).toHaveCount(1);

  await anywhere.relay.kill();
  node.settings["network.relays"] = second.url;
  await node.restart();
  await killWorker(page);
  await write(page, "On the second");
  await expect(postTexts(page)).toHaveCount(2);
});

test("no post is lost or doubled across 100 cuts @long", async ({
  page,
  nodes,
  anywhere: { relay },
}) => {
  test.setTimeout(10 * TEST_TIMEOUT_MS);
  const node = await openLobby(page, nodes);
  relay.roundTripMs = 150;
  const texts = Array.from({ length: 100 }, (_, n) => `Post ${String(n + 1)}`);
  for (const [n, text] of texts.entries()) {
    await write(page, text);
    // Half the cuts meet the request, and half its answer.
    if (n % 2 === 0) await expect.poll(() => storedTexts(node), OFTEN).toContain(text);
    if (n % 50 === 10) await node.kill().then(() => node.start());
    else if (n % 25 === 6) await relay.kill().then(() => relay.start());
    else if (n % 25 === 12) relay.silence();
    else if (n % 3 === 0) relay.cut();
    else await killWorker(page);
  }
  await expect(postTexts(page).last()).toHaveText("Post 100");
  await expect(waitingTexts(page)).toHaveCount(0);
  expect(await storedTexts(node)).toEqual(texts);
});

test("all photos of a post are saved, one after the other @long", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  const photos = [ICON, ICON.replace("192", "512")].flatMap((path) => ["--attach", path]);
  await node.json("post", "lobby", "At the lake", ...photos, "--wait", "0");
  await expect(page.locator("main .picture[data-state=loaded]")).toHaveCount(2);
  const saved: string[] = [];
  page.on("download", (download) => saved.push(download.suggestedFilename()));
  await postTexts(page).last().click({ button: "right" });
  await page.getByRole("menuitem", { name: "Save all photos" }).click();
  await expect.poll(() => saved.toSorted()).toEqual(["icon-192.png", "icon-512.png"]);
});
