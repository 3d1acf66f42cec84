// The figures of the page: a cold start on a slow phone, flicker, a post of another node until its frame,
// and what an open port costs. The page takes the times itself. They need an optimised program and
// an idle machine, so CI does not run this.
import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { type KukuriNode, PHONE, expect, isListening, test } from "./nodes";

const STARTS = 9;
const POSTS_BEFORE = 200;
/** A little over what a start receives. Its time depends on the machine, and is only reported. */
const START_BYTES_MAX = 355_000;

/** How long a screen is watched for flicker. Its queries read within a second. */
const WATCH_MS = 2500;
/** The public key whose secret is 1. */
const STRANGER = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

const PROBES = 400;
/** Between two probes, as in `cargo xtask bench window`. */
const PAUSE_MS = 100;
/** How many times the window's time a post may take. */
const WINDOW_RATIO_MAX = 1.5;

const SETTLE_MS = 20_000;
const IDLE_MS = 100_000;
/** What the open port may add: percent of a core, and resident megabytes. */
const PORT_CPU_MAX = 0.05;
const PORT_MB_MAX = 5;
/** The unit of times in /proc. */
const TICK_MS = 10;

/** The preset "Fast 4G" of Chromium's developer tools, in bytes per second and milliseconds. */
const FAST_4G = {
  offline: false,
  downloadThroughput: (9_000_000 / 8) * 0.9,
  uploadThroughput: (1_500_000 / 8) * 0.9,
  latency: 60 * 2.75,
};

type Probed = Window & { probeFrames?: Map<string, number | null> };

/** Runs in the page. Records the time of the frame in which each probe is first shown. */
function recordProbes(): void {
  const frames = new Map<string, number | null>();
  (window as Probed).probeFrames = frames;
  new MutationObserver(() => {
    for (const article of document.querySelectorAll("article")) {
      const probe = /probe \d+\./.exec(article.textContent)?.[0];
      if (probe && !frames.has(probe)) {
        frames.set(probe, null);
        requestAnimationFrame(() => frames.set(probe, performance.timeOrigin + performance.now()));
      }
    }
  }).observe(document, { childList: true, subtree: true });
}

/** Waits for the frame of a probe, or of any probe. Returns milliseconds since the Unix epoch. */
async function frameOf(page: Page, probe?: string): Promise<number> {
  const found = await page.waitForFunction(
    (probe) => {
      const frames = (window as Probed).probeFrames;
      return probe === undefined ? frames?.values().next().value : frames?.get(probe);
    },
    probe,
    { polling: 20 },
  );
  return Number(await found.jsonValue());
}

function percentile(values: number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.ceil((sorted.length * share) / 100) - 1] ?? NaN;
}

/** The processor time of a node so far, and its resident memory. */
function usageOf({ pid }: KukuriNode): { cpuMs: number; megabytes: number } {
  const read = (file: string) => readFileSync(`/proc/${pid}/${file}`, "utf8");
  const [user, system] = read("stat")
    .replace(/^.*\) /, "")
    .split(" ")
    .slice(11);
  const kibibytes = Number(/^VmRSS:\s*(\d+)/m.exec(read("status"))?.[1]);
  return { cpuMs: (Number(user) + Number(system)) * TICK_MS, megabytes: (kibibytes * 1024) / 1e6 };
}

test("the first posts on a slow phone, cold", async ({ browser, context, page, nodes }) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  for (let n = 0; n < POSTS_BEFORE; n++) {
    const text = `probe ${n}. Who comes to the weir on Saturday? I bring tea.`;
    await node.request("post", { topic: "lobby", text });
  }
  const lobby = await node.pathOf("lobby");
  await node.signIn(page);
  const storageState = await context.storageState();
  await page.close();

  const times: number[] = [];
  const sizes: number[] = [];
  for (let start = 0; start < STARTS; start++) {
    // Signed in, with an empty cache. Chromium would neither slow nor count a worker's requests.
    const phone = await browser.newContext({ ...PHONE, storageState, serviceWorkers: "block" });
    const cold = await phone.newPage();
    const tools = await phone.newCDPSession(cold);
    const requests = new Map<string, { began: number; bytes: number }>();
    tools.on("Network.requestWillBeSent", ({ requestId, wallTime }) => {
      requests.set(requestId, { began: wallTime * 1000, bytes: NaN });
    });
    const count = (id: string, bytes: number) => {
      const request = requests.get(id);
      if (request) request.bytes = bytes;
    };
    tools.on("Network.loadingFinished", (it) => count(it.requestId, it.encodedDataLength));
    tools.on("Network.loadingFailed", (it) => count(it.requestId, 0));
    tools.on("Network.responseReceived", ({ requestId, response }) => {
      // The stream of events never ends.
      if (response.mimeType === "text/event-stream") count(requestId, response.encodedDataLength);
    });
    await tools.send("Network.enable");
    await tools.send("Network.emulateNetworkConditions", FAST_4G);
    await tools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
    await cold.addInitScript(recordProbes);
    await cold.goto(node.url + lobby, { waitUntil: "commit" });
    const shown = await frameOf(cold);
    times.push(shown - (await cold.evaluate(() => performance.timeOrigin)));
    // Each request that began before that frame counts in full, with its headers.
    const bytes = () =>
      [...requests.values()].reduce((sum, it) => sum + (it.began <= shown ? it.bytes : 0), 0);
    await expect.poll(bytes).toBeGreaterThan(0);
    sizes.push(bytes());
    await phone.close();
  }

  const [time, size] = [percentile(times, 50), percentile(sizes, 100)];
  const range = `${Math.min(...times).toFixed(0)} to ${Math.max(...times).toFixed(0)}`;
  console.log(`first posts: median ${time.toFixed(0)} ms of ${STARTS} starts (${range})`);
  console.log(`received until then: at most ${(size / 1000).toFixed(0)} kB`);
  expect(size).toBeLessThanOrEqual(START_BYTES_MAX);
});

type Watched = Window & { blinks?: () => string[] };

/** Runs in the page. Looks at each frame for texts that go and come back, or that come and go again. */
function recordBlinks(): void {
  const changes = new Map<string, number>();
  const textsNow = () => new Set(document.body.innerText.replace(/\d+/g, "").split("\n"));
  let before = textsNow();
  let frame = requestAnimationFrame(function look() {
    const now = textsNow();
    for (const text of new Set([...before, ...now])) {
      if (before.has(text) !== now.has(text)) changes.set(text, (changes.get(text) ?? 0) + 1);
    }
    before = now;
    frame = requestAnimationFrame(look);
  });
  (window as Watched).blinks = () => {
    cancelAnimationFrame(frame);
    return [...changes].flatMap(([text, count]) => (count > 1 ? [text] : []));
  };
}

test("flicker while the screens read again", async ({ page, nodes }) => {
  test.slow();
  const [mika, ken] = await nodes.pair();
  const topic = "lobby";
  const { pubkey } = (await mika.request("status", {})).author;
  await mika.request("community.set_founder", { topic, founder: pubkey });
  const people = [(await ken.request("status", {})).author.pubkey];
  await mika.request("community.label", { topic, people, word: "welcome" });
  const { event } = await mika.request("post", { topic, text: "Tea at the weir" });
  await mika.request("pin.set", { topic, id: event.id, is_pinned: true });
  await mika.request("bookmark.add", { topic, id: event.id });
  await mika.request("kv.write", { topic, writes: [{ key: "place", value: "weir" }] });
  await ken.request("post", { topic, text: "@Mika I come" });
  await mika.signIn(page);
  const lobby = await mika.pathOf(topic);
  const screens = [
    [lobby],
    [lobby, "Alt+2"],
    [lobby, "Alt+3"],
    ["/#/home"],
    ["/#/inbox"],
    ["/#/bookmarks"],
    ["/#/settings"],
  ];
  const blinks: string[] = [];
  for (const [at, [path = "", key]] of screens.entries()) {
    await page.goto(mika.url + path);
    if (key !== undefined) await page.keyboard.press(key);
    await pause(WATCH_MS);
    await page.evaluate(recordBlinks);
    // A new role makes the page read the topic again, and changes nothing that it shows.
    await mika.request("community.label", {
      topic,
      people: [STRANGER],
      word: at % 2 === 0 ? "hide" : "welcome",
    });
    await mika.request("contact.set_nickname", { author: STRANGER, nickname: `Guest ${at}` });
    await pause(WATCH_MS);
    const found = await page.evaluate(() => (window as Watched).blinks?.() ?? ["not recorded"]);
    blinks.push(...found.map((text) => `${path} ${key ?? ""}: ${text}`));
  }
  console.log(`texts that blinked on ${screens.length} screens: ${blinks.length}`);
  expect(blinks).toEqual([]);
});

test("a post of another node until its frame", async ({ page, nodes }) => {
  test.slow();
  const [mika, ken] = await nodes.pair();
  await ken.request("post", { topic: "lobby", text: "good morning" });
  const lobby = await mika.pathOf("lobby");
  await mika.signIn(page);
  await page.goto(mika.url + lobby);
  await expect(page.getByRole("article").filter({ hasText: "good morning" })).toBeVisible();
  await page.evaluate(recordProbes);

  const times: number[] = [];
  for (let n = 0; n < PROBES; n++) {
    const text = `probe ${n}.`;
    await ken.request("post", { topic: "lobby", text });
    const written = Date.now();
    times.push(Math.max(0, (await frameOf(page, text)) - written));
    await pause(PAUSE_MS);
  }

  const [median, slow] = [percentile(times, 50), percentile(times, 95)];
  console.log(`until its frame: median ${median.toFixed(1)} ms, p95 ${slow.toFixed(1)} ms`);
  // The p95 of `cargo xtask bench window` on this machine. Without it, the window's own target.
  const ofWindow = Number(process.env["KUKURI_WINDOW_P95_MS"] ?? 100);
  expect(slow).toBeLessThanOrEqual(WINDOW_RATIO_MAX * ofWindow);
});

test("an idle node with its port open, beside one without", async ({ nodes }) => {
  test.slow();
  nodes.keepsFullCost = true;
  const [open, closed] = await nodes.pair();
  delete closed.settings["web.listen"];
  for (const node of [open, closed]) await node.restart();
  await open.meet(closed, "lobby");
  expect([await isListening(open.port), await isListening(closed.port)]).toEqual([true, false]);
  await pause(SETTLE_MS);

  const idleCost = async (node: KukuriNode, port: string) => {
    const before = usageOf(node);
    await pause(IDLE_MS);
    const { cpuMs, megabytes } = usageOf(node);
    const cpu = (100 * (cpuMs - before.cpuMs)) / IDLE_MS;
    console.log(`idle, port ${port}: ${cpu.toFixed(2)} % of a core, ${megabytes.toFixed(1)} MB`);
    return { cpu, megabytes };
  };
  const [withPort, without] = await Promise.all([
    idleCost(open, "open"),
    idleCost(closed, "closed"),
  ]);
  expect.soft(withPort.cpu - without.cpu).toBeLessThanOrEqual(PORT_CPU_MAX);
  expect.soft(withPort.megabytes - without.megabytes).toBeLessThanOrEqual(PORT_MB_MAX);
});
