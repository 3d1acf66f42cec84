// Large files for the tests of the tunnel, and what a page does with them.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { expect, type KukuriNode } from "./nodes";
import { composer } from "./page";

/** Posts a video of 10 Mbit/s into a new private topic, and plays it. Most of its bytes are padding. */
export async function playVideo(page: Page, node: KukuriNode, seconds: number): Promise<Locator> {
  const path = join(node.folder, "walk.mp4");
  const source = `-v error -f lavfi -i testsrc2=s=160x90:r=10:d=${seconds}`;
  const codec = "-c:v libx264 -preset ultrafast -g 10 -x264-params filler=1";
  const rate = "-b:v 10M -maxrate 10M -bufsize 1M -movflags faststart";
  execFileSync("ffmpeg", [...`${source} ${codec} ${rate}`.split(" "), path]);
  await node.json("topic", "create", "family");
  await node.json("post", "family", "--attach", path, "--wait", "0");
  await page.goto(node.url + (await node.pathOf("family")));
  await page.getByRole("button", { name: /^Play.*walk/ }).click();
  const video = page.locator("video");
  await expect.poll(() => timeOf(video)).toBeGreaterThan(0);
  return video;
}

export const timeOf = (video: Locator) =>
  video.evaluate((it: HTMLVideoElement) => (it.seeking || it.readyState < 3 ? -1 : it.currentTime));

export const seek = (video: Locator, seconds: number) =>
  video.evaluate((it: HTMLVideoElement, seconds) => void (it.currentTime = seconds), seconds);

/** Sends a file with a caption. */
export async function sendFile(page: Page, path: string, caption: string): Promise<void> {
  const chooser = page.waitForEvent("filechooser");
  await page.locator(".composer-clip").click();
  await (await chooser).setFiles(path);
  await expect(page.locator(".tile")).toHaveCount(1);
  await composer(page).fill(caption);
  await composer(page).press("Enter");
}

/** How far the upload of a waiting post is. */
export const sentBytes = async (page: Page) =>
  page.evaluate(
    () => document.querySelector<HTMLProgressElement>(".outgoing progress")?.value ?? 0,
  );

/** Begins to download the last file. */
export async function saveLast(page: Page) {
  const started = page.waitForEvent("download");
  await page.locator(".file-card").last().getByRole("button", { name: /^Save/ }).click();
  return started;
}
