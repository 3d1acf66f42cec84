// The figures of the tunnel, each beside its aim. They need an optimised program and an idle machine, so CI does
// not run this. A figure that misses its aim fails its test, and the others are still taken.
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { expect, killWorker, test } from "./anywhere";
import { playVideo, saveLast, seek, sendFile, sentBytes, timeOf } from "./large";
import { type KukuriNode, OFTEN } from "./nodes";
import { openLobby, postTexts, write } from "./page";

const ROUND_TRIP_MS = 150;
/** The preset "Fast 4G" of Chromium's developer tools, which do not slow down a worker. */
const FAST_4G = { bytesPerSecond: (9_000_000 / 8) * 0.9, roundTripMs: 60 * 2.75 };

test.setTimeout(900_000);

function report(what: string, figure: number, unit: string, aim = Infinity): void {
  console.log(`${what}: ${figure.toFixed(1)} ${unit}${aim === Infinity ? "" : ` (aim ${aim})`}`);
  expect.soft(figure, what).toBeLessThanOrEqual(aim);
}

async function seconds(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1000;
}

const shown = (page: Page, text: string) =>
  expect.poll(() => postTexts(page).filter({ hasText: text }).isVisible(), OFTEN).toBe(true);

/** Posts at the node, and waits until the page shows it. */
async function live(page: Page, node: KukuriNode, text: string): Promise<void> {
  await node.request("post", { topic: "lobby", text });
  await shown(page, text);
}

test("the start", async ({ page, nodes, anywhere: { host, relay } }) => {
  report("the module", gzipSync(host.files.get("tunnel.wasm") ?? "").length / 1000, "kB", 1000);
  nodes.keepsFullCost = true;
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.request("post", { topic: "lobby", text: "First" });
  const { url } = await node.offer();
  host.slowDown(FAST_4G);
  relay.roundTripMs = FAST_4G.roundTripMs;
  const scan = async () => {
    await page.goto(url);
    await page.click("[data-own-computer]");
    await shown(page, "First");
  };
  report("first posts after a scan", await seconds(scan), "s", 6);

  relay.roundTripMs = ROUND_TRIP_MS;
  const address = page.url();
  await page.goto("about:blank");
  await killWorker(page);
  const start = () => page.goto(address).then(() => live(page, node, "Later"));
  report("live after a later start", await seconds(start), "s", 3);

  const hide = (isHidden: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, isHidden);
  await hide(true);
  relay.silence();
  await pause(20_000);
  const wake = () => hide(false).then(() => live(page, node, "Awake"));
  report("live after waking with a dead socket", await seconds(wake), "s", 3);

  await node.kill();
  await node.start();
  report("live after the node's crash", await seconds(() => live(page, node, "Back")), "s", 35);
});

test("a video", async ({ page, nodes, anywhere: { relay } }) => {
  const node = await openLobby(page, nodes);
  relay.roundTripMs = ROUND_TRIP_MS;
  const video = await playVideo(page, node, 70);
  const stalls = video.evaluate(async (it: HTMLVideoElement) => {
    const times: number[] = [];
    it.onwaiting = () => times.push(it.currentTime);
    while (it.currentTime < 25) await new Promise((next) => (it.ontimeupdate = next));
    return times;
  });
  const times = (await stalls).map((time) => time.toFixed(1));
  report("25 s of a video of 10 Mbit/s", times.length, `stalls, at [${times.join(", ")}] s`, 0);
  const jump = () =>
    seek(video, 65).then(() => expect.poll(() => timeOf(video), OFTEN).toBeGreaterThan(65));
  report("a seek", await seconds(jump), "s", 3);
});

test("a file of 100 MB", async ({ page, nodes, anywhere: { relay } }) => {
  const node = await openLobby(page, nodes);
  const [path, bytes] = [join(node.folder, "plan.bin"), randomBytes(100_000_000)];
  writeFileSync(path, bytes);
  const steps = new Set<number>();
  const upload = async () => {
    await sendFile(page, path, "The plan");
    while ((await page.locator(".file-card").count()) === 0) {
      steps.add(await sentBytes(page));
      await pause(500);
    }
  };
  report("100 MB to the node", await seconds(upload), "s");
  expect(steps.size, "it shows its progress").toBeGreaterThan(3);
  let saved = "";
  report(
    "100 MB from it",
    await seconds(async () => (saved = await (await saveLast(page)).path())),
    "s",
  );
  expect(readFileSync(saved).equals(bytes)).toBe(true);

  relay.bytesPerSecond = 100_000;
  await relay.kill();
  await relay.start();
  await live(page, node, "Slow");
  await saveLast(page);
  const times = [];
  for (let n = 0; n < 10; n += 1) {
    await pause(1000);
    times.push(await seconds(() => write(page, `Post ${n}`).then(() => shown(page, `Post ${n}`))));
  }
  report("the slowest of 10 posts during a download at 100 kB/s", Math.max(...times), "s", 5);
});
