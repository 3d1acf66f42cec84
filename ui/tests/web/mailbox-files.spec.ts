// Files between two people who never run together, through a real Nostr relay and a file server. Chromium makes up the microphone.
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import config from "../../playwright.web.config";
import { DEADLINE_MS } from "../../src/testing/deadline";
import { FileServer } from "./file-server";
import { button, family, open, test as base, topic, viewAt } from "./mailbox";
import { expect, type KukuriNode, OFTEN } from "./nodes";

const test = base.extend<{ files: FileServer }>({
  files: async ({}, provide) => {
    const files = await FileServer.start();
    await provide(files);
    files.stop();
  },
});

const launch = config.use?.launchOptions;
const MICROPHONE = ["--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream"];
test.use({ launchOptions: { ...launch, args: [...(launch?.args ?? []), ...MICROPHONE] } });

const PDF = Buffer.concat([Buffer.from("%PDF-1.7\n"), randomBytes(300_000)]);

/** A relay takes five parcels at once, and then one in 12 s. */
const PACED = { timeout: 3 * DEADLINE_MS };

const settingsFor = (relay: string, files: FileServer) => ({
  "mailbox.file_servers": files.url,
  "mailbox.allow": `${relay},${files.url}`,
});

const waitForProposal = (node: KukuriNode) =>
  expect.poll(async () => (await viewAt(node))?.mailbox?.proposal, OFTEN).toBeTruthy();

const waitForEverybody = (node: KukuriNode) =>
  expect.poll(async () => (await viewAt(node))?.mailbox?.missing, OFTEN).toEqual([]);

async function attach(page: Page, files: { name: string; mimeType: string; buffer: Buffer }[]) {
  const articles = page.locator("main article.post");
  const posts = await articles.count();
  const chooser = page.waitForEvent("filechooser");
  await page.locator(".composer-clip").click();
  await (await chooser).setFiles(files);
  await page.locator(".composer-send").click();
  await expect(articles).toHaveCount(posts + 1);
}

/** Draws ten different photos. */
async function takePhotos(page: Page) {
  const urls = await page.evaluate(() =>
    Array.from({ length: 10 }, (_, n) => {
      const canvas = Object.assign(document.createElement("canvas"), { width: 640, height: 480 });
      const context = canvas.getContext("2d");
      if (context === null) throw new Error("no canvas");
      context.fillStyle = `hsl(${n * 36} 60% 50%)`;
      context.fillRect(0, 0, 640, 480);
      return canvas.toDataURL("image/jpeg");
    }),
  );
  return urls.map((url, n) => ({
    name: `photo-${n}.jpg`,
    mimeType: "image/jpeg",
    buffer: Buffer.from(url.split(",")[1] ?? "", "base64"),
  }));
}

test("a voice message, a PDF and ten photos arrive without a meeting", async ({
  page,
  nodes,
  server,
  files,
}) => {
  test.slow();
  const [mika, ken] = await family(nodes, server, settingsFor(server, files));
  const host = new URL(files.url).host;
  await open(mika, page);
  await page.locator(".head-topic [aria-haspopup=menu]").click();
  await page.getByRole("menuitem", { name: "Mailbox" }).click();
  await expect(page.getByRole("dialog")).toContainText(host);
  await button(page, "Switch on").click();
  await expect(page.getByRole("list", { name: "File servers" })).toContainText("Not used yet");
  await open(ken, page);
  await expect(page.getByRole("region", { name: "Mailbox" })).toContainText(host);
  await button(page, "Use it").click();
  await waitForEverybody(mika);
  await ken.stop();
  expect(files.connections).toBe(0);

  await page.goto(mika.url + (await mika.pathOf(topic)));
  const recorder = page.locator(".recorder");
  await button(page, "Record a voice message").click();
  await expect(recorder.getByRole("timer")).toHaveText(/0:0[2-9]/);
  await recorder.getByRole("button", { name: "Send" }).click();
  await expect(page.locator(".delivery-remark")).toHaveText("in the mailbox", PACED);
  await attach(page, [{ name: "recipe.pdf", mimeType: "application/pdf", buffer: PDF }]);
  await attach(page, await takePhotos(page));
  await expect(page.locator("main .delivery").last()).toHaveAttribute(
    "data-state",
    "mailbox",
    PACED,
  );
  await expect(page.locator(".delivery-remark")).toHaveText(["in the mailbox"], PACED);
  expect(files.parts.size).toBe(12);
  await mika.stop();

  await ken.start();
  await page.goto(ken.url + (await ken.pathOf(topic)));
  const voice = page.locator("main .sound");
  await voice.getByRole("button", { name: "Play" }).click();
  const played = () => voice.locator("audio").evaluate((it: HTMLAudioElement) => it.currentTime);
  await expect.poll(played).toBeGreaterThan(0.5);
  const started = page.waitForEvent("download");
  await page.getByRole("button", { name: /^Save.*recipe\.pdf/ }).click();
  expect(readFileSync(await (await started).path()).equals(PDF)).toBe(true);
  await expect.poll(async () => (await ken.request("file.usage", {})).files, OFTEN).toBe(12);
  await expect(page.locator('main .picture[data-state="loaded"]').first()).toBeVisible();
  await ken.stop();

  await mika.start();
  await page.goto(mika.url + (await mika.pathOf(topic)));
  await expect(page.locator("main .delivery").last()).toHaveAttribute("data-state", "everybody");
  await expect.poll(() => files.parts.size, OFTEN).toBe(0);
});

test("an older mailbox asks about file servers, and a refusal shows its reason @long", async ({
  page,
  nodes,
  server,
  files,
}) => {
  test.slow();
  const [mika, ken] = await family(nodes, server);
  await mika.request("mailbox.add", { topic });
  await waitForProposal(ken);
  await ken.request("mailbox.answer", { topic, accept: true });
  await waitForEverybody(mika);
  for (const node of [mika, ken]) {
    Object.assign(node.settings, settingsFor(server, files));
    await node.stop();
  }
  const said = await ken.run("topic", "mailbox", topic, "--accept");
  expect(said.err).toContain(new URL(files.url).host);

  files.refusal = "<b>pictures only</b>";
  await mika.start();
  await open(mika, page);
  await attach(page, [{ name: "recipe.pdf", mimeType: "application/pdf", buffer: PDF }]);
  await expect(page.locator(".delivery-remark")).toContainText("keep kukuri running");
  expect(files.connections).toBe(0);
  const question = page.getByRole("region", { name: "File servers" });
  await question.getByRole("button", { name: "Use it" }).click();
  await expect(question).toBeHidden();
  await page.locator(".head-topic [aria-haspopup=menu]").click();
  await page.getByRole("menuitem", { name: "Mailbox" }).click();
  await expect(page.getByRole("list", { name: "File servers" })).toContainText(files.refusal);
  await page.keyboard.press("Escape");
  await page.locator("main .delivery").click();
  await expect(page.locator(".receipts-remark")).toContainText("No file server has taken");
});

test("single commands upload, fetch and delete a file @long", async ({ nodes, server, files }) => {
  test.slow();
  const [mika, ken] = await family(nodes, server, settingsFor(server, files));
  const host = new URL(files.url).host;
  expect((await mika.run("topic", "mailbox", topic, "--on")).err).toContain(host);
  await waitForProposal(ken);
  expect((await ken.run("topic", "mailbox", topic, "--accept")).err).toContain(host);
  await waitForEverybody(mika);
  await ken.stop();
  await mika.stop();

  const path = join(mika.folder, "recipe.pdf");
  writeFileSync(path, PDF);
  const posted = await mika.run("post", topic, "--attach", path);
  expect(posted.out).toMatch(/in the mailbox\n$/);
  expect(posted.err).not.toMatch(/keep/i);
  expect((await mika.run("topic", "mailbox", topic)).out).toContain(`${files.url}  worked`);
  await ken.json("sync", topic, "--mailbox");
  await ken.json("file", "get", topic, "last", "-o", "copy.pdf");
  expect(readFileSync(join(ken.folder, "copy.pdf")).equals(PDF)).toBe(true);
  await mika.json("sync", topic, "--mailbox");
  expect(files.parts.size).toBe(0);

  writeFileSync(path, "second thoughts");
  const post = await mika.json<{ event: { id: string } }>("post", topic, "--attach", path);
  expect([post, files.parts.size]).toMatchObject([{ delivery: { files: "in_mailbox" } }, 1]);
  await mika.json("delete", topic, post.event.id);
  expect(files.parts.size).toBe(0);
});
