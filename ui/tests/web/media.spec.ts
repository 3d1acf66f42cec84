// Videos, GIFs and voice messages against a real node. Chromium makes up the microphone.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import config from "../../playwright.web.config";
import { expect, PHONE, test, type KukuriNode, type Nodes } from "./nodes";
import { composer } from "./page";

const launch = config.use?.launchOptions;
const MICROPHONE = ["--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream"];
test.use({
  ...PHONE,
  launchOptions: { ...launch, args: [...(launch?.args ?? []), ...MICROPHONE] },
});

const pathOf = (name: string) => join(import.meta.dirname, "media", name);
const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole("button", { name });
const stateOf = (player: Locator) =>
  player.evaluate(({ currentTime, playbackRate, seeking }: HTMLMediaElement) => ({
    at: seeking ? -1 : currentTime,
    playbackRate,
  }));
const timeOf = async (player: Locator) => (await stateOf(player)).at;

async function openFamily(page: Page, nodes: Nodes): Promise<KukuriNode> {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.json("topic", "create", "family");
  await node.signIn(page);
  await page.goto(node.url + (await node.pathOf("family")));
  await expect(composer(page)).toBeVisible();
  return node;
}

async function filesIn(node: KukuriNode) {
  const posts = await node.request("file.list", { topic: "family", limit: 9, before: null });
  return posts.flatMap((post) => post.files ?? []);
}

test("a video travels with its poster, and plays after a tap @both", async ({ page, nodes }) => {
  const node = await openFamily(page, nodes);
  const downloads: string[] = [];
  page.on("request", (asked) => asked.url().includes("/download/") && downloads.push(asked.url()));
  const chooser = page.waitForEvent("filechooser");
  await page.locator(".composer-clip").tap();
  await (await chooser).setFiles(pathOf("clip.webm"));
  await page.locator(".composer-send").tap();
  await expect(page.locator(".video .picture")).toHaveAttribute("data-state", "loaded");
  await expect(page.locator("main .picture")).toHaveCount(1);
  await expect(page.locator(".video-facts")).toContainText("0:06");
  expect(await filesIn(node)).toMatchObject([
    { kind: "video", duration_ms: 6000, poster: 2 },
    { kind: "picture", width: 192, height: 108 },
  ]);
  expect(downloads).toEqual([]);

  await button(page, /^Play.*clip/).tap();
  const video = page.locator("video");
  await expect.poll(() => timeOf(video)).toBeGreaterThan(0);
  await video.evaluate((it: HTMLVideoElement) => {
    it.pause();
    it.currentTime = 5;
  });
  await expect.poll(() => timeOf(video)).toBe(5);

  const part = (range: string) =>
    video.evaluate(async ({ src }: HTMLVideoElement, range) => {
      const answer = await fetch(src, { headers: { range } });
      const bytes = [...new Uint8Array(await answer.arrayBuffer())];
      return [answer.status, answer.headers.get("content-range"), bytes];
    }, range);
  const clip = [...readFileSync(pathOf("clip.webm"))];
  const size = String(clip.length);
  expect(await part("bytes=100-199")).toEqual([206, `bytes 100-199/${size}`, clip.slice(100, 200)]);
  expect(await part(`bytes=${size}-`)).toEqual([416, `bytes */${size}`, []]);
});

test("a GIF moves, a missing codec is named, and a public video is a download @long @both", async ({
  page,
  nodes,
}) => {
  const node = await openFamily(page, nodes);
  const post = (topic: string, name: string) =>
    node.json("post", topic, "--attach", pathOf(name), "--wait", "0");
  await post("family", "moving.gif");
  await post("family", "ffv1.mkv");
  await post("lobby", "clip.webm");
  await expect(button(page, "Play the GIF")).toBeVisible();
  await button(page, "Play the GIF").tap();
  await expect(page.locator(".gif img")).toHaveJSProperty("naturalWidth", 48);

  await button(page, /^Play.*ffv1/).tap();
  const note = page.locator(".media-remark");
  await expect(note).toContainText("cannot play this format");
  const started = page.waitForEvent("download");
  await button(note, "Open").tap();
  expect((await started).suggestedFilename()).toBe("ffv1.mkv");

  await page.goto(node.url + (await node.pathOf("lobby")));
  await expect(page.locator(".file-card")).toContainText("clip.webm");
  await expect(page.locator(".video, .composer-mic")).toHaveCount(0);
});

test("sound plays whatever its brand and its first time, also out of sight @long", async ({
  page,
  nodes,
}) => {
  const node = await openFamily(page, nodes);
  for (const name of ["android.m4a", "uptime.webm"]) {
    await node.json("post", "family", "--attach", pathOf(name), "--wait", "0");
  }
  const android = page.getByRole("group", { name: "android.m4a" });
  await button(android, "Play").tap();
  await expect.poll(() => timeOf(android.locator("audio"))).toBeGreaterThan(0);

  const uptime = page.getByRole("group", { name: "uptime.webm" });
  await button(uptime, "Play").tap();
  await expect(uptime.locator(".sound-time")).toHaveText(/^0:0[12]$/);
  const player = await uptime.locator("audio").elementHandle();
  await player?.evaluate((it: HTMLAudioElement) => {
    it.loop = true;
    return it.play();
  });
  for (let n = 1; n <= 40; n += 1)
    await node.request("post", { topic: "family", text: `line ${n}` });
  await expect(page.getByText("line 40", { exact: true })).toBeInViewport();
  await expect(android).toHaveCount(0);
  expect(await player?.evaluate((it: HTMLAudioElement) => it.isConnected && !it.paused)).toBe(true);
});

test("a recording stays as a draft after Back, a reload and the end of the microphone @long", async ({
  page,
  nodes,
}) => {
  await page.addInitScript(() => {
    const open = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
    navigator.mediaDevices.getUserMedia = async (wanted) => {
      const stream = await open(wanted);
      // Chromium's made-up microphone cannot be pulled out, and `stop` fires no event.
      addEventListener("unplug", () => {
        for (const track of stream.getTracks()) {
          track.stop();
          track.dispatchEvent(new Event("ended"));
        }
      });
      return stream;
    };
  });
  const node = await openFamily(page, nodes);
  const recorder = page.locator(".recorder");
  const record = async () => {
    await button(page, "Record a voice message").tap();
    await expect(recorder.getByRole("timer")).toHaveText(/0:0[2-9]/);
  };
  await record();
  await page.locator(".back-button").tap();
  await expect(recorder).toBeHidden();
  await page.getByText("family", { exact: true }).first().tap();
  await expect(button(recorder, "Play")).toBeVisible();
  await page.reload();
  await button(recorder, "Play").tap();
  await expect.poll(() => timeOf(recorder.locator("audio"))).toBeGreaterThan(0);
  await button(recorder, "Discard").tap();

  await record();
  await page.evaluate(() => dispatchEvent(new Event("unplug")));
  await expect(button(recorder, "Play")).toBeVisible();
  await button(recorder, "Send").tap();
  await expect(page.locator("main article .sound")).toHaveCount(1);

  await record();
  await button(recorder, "Send").tap();
  await expect(page.locator("main article .sound")).toHaveCount(2);
  await expect(composer(page)).toBeVisible();
  expect(await filesIn(node)).toMatchObject([{ kind: "audio" }, { kind: "audio" }]);
});

const WEBKIT_GTK = "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/605.1.15 Safari/605.1.15";

for (const { title, type } of [
  { title: "a voice message is recorded, heard and sent @both", type: "audio/webm" },
  { title: "WebKitGTK sends WAV @long", type: "audio/x-wav" },
]) {
  test(title, async ({ page, nodes }) => {
    if (type !== "audio/webm") {
      await page.addInitScript(
        (value) => Object.defineProperty(navigator, "userAgent", { value }),
        WEBKIT_GTK,
      );
    }
    const node = await openFamily(page, nodes);
    const recorder = page.locator(".recorder");
    await button(page, "Record a voice message").tap();
    await expect(button(recorder, "Stop recording")).toBeEnabled();
    await button(recorder, "Discard").tap();

    await button(page, "Record a voice message").tap();
    await expect(recorder.getByRole("timer")).toHaveText(/0:0[2-9]/);
    await button(recorder, "Stop recording").tap();
    await button(recorder, "Play").tap();
    await expect.poll(() => timeOf(recorder.locator("audio"))).toBeGreaterThan(0);
    await button(recorder, "Send").tap();

    const voice = page.locator("main .sound");
    await button(voice, "1.5 times").tap();
    await voice.getByRole("slider").fill("50");
    await button(voice, "Play").tap();
    await expect.poll(() => timeOf(voice.locator("audio"))).toBeGreaterThan(0.7);
    expect((await stateOf(voice.locator("audio"))).playbackRate).toBe(1.5);
    const files = await filesIn(node);
    expect(files).toMatchObject([{ kind: "audio", type }]);
    expect(Math.max(...(files[0]?.waveform ?? []))).toBeGreaterThan(0);
    expect((await node.run("read", "family")).out).toMatch(/voice message, 0:0\d/);
  });
}
