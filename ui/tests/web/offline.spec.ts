// A browser whose node goes away, or whose answers are lost: nothing is lost, and nothing leaves twice.
import { join } from "node:path";
import type { BrowserContext, Page } from "@playwright/test";
import { expect, KukuriNode, OFTEN, test } from "./nodes";
import {
  awaitWorker,
  composer,
  heading,
  openLobby,
  postTexts,
  storedPosts,
  storedTexts,
  waitingTexts,
  write,
} from "./page";

const PHOTO = join(import.meta.dirname, "../../public/icon-192.png");

/** Lets the node carry out each request of a method, and drops the answer if `isCut` says so. */
async function cutAnswers(context: BrowserContext, method: string, isCut: () => Promise<boolean>) {
  await context.route("**/api", async (route) => {
    const request = route.request().postDataJSON() as { method: string };
    if (request.method !== method) return route.fallback();
    const response = await route.fetch().catch(() => null);
    if (response === null || (await isCut())) return route.abort("connectionreset");
    return route.fulfill({ response });
  });
}

async function attachPhoto(page: Page): Promise<void> {
  const chooser = page.waitForEvent("filechooser");
  await page.locator(".composer-clip").click();
  await (await chooser).setFiles(PHOTO);
  await expect(page.locator(".tiles img")).toHaveCount(1);
  await expect(page.locator(".tiles progress")).toHaveCount(0);
}

test.describe(() => {
  // Playwright cannot route what passes a service worker.
  test.use({ serviceWorkers: "block" });

  test("100 posts from two tabs leave once and in order @long", async ({
    page,
    context,
    nodes,
  }) => {
    const node = await openLobby(page, nodes);
    const other = await context.newPage();
    await other.goto(node.url);
    await expect(composer(other)).toBeVisible();
    let answers = 0;
    let restarts = Promise.resolve();
    await cutAnswers(context, "post", async () => {
      const turn = ++answers;
      if (turn === 21) await (restarts = restarts.then(() => node.restart()));
      if (turn === 56) await (restarts = restarts.then(() => node.kill()).then(() => node.start()));
      return turn % 7 === 0;
    });
    const texts = Array.from({ length: 100 }, (_, n) => `Post ${String(n + 1)}`);
    for (const text of texts.slice(0, 50)) await write(page, text);
    for (const text of texts.slice(50)) await write(other, text);
    for (const tab of [page, other]) await expect(postTexts(tab).last()).toHaveText("Post 100");
    for (const tab of [page, other]) await expect(waitingTexts(tab)).toHaveCount(0);
    await restarts;
    expect(await storedTexts(node)).toEqual(texts);
    expect(answers, "some posts were sent again").toBeGreaterThan(100);
  });

  test("a photo is posted once across a restart @long", async ({ page, context, nodes }) => {
    const node = await openLobby(page, nodes);
    let answers = 0;
    await cutAnswers(context, "post_files", async () => {
      if (++answers > 1) return false;
      await node.kill();
      await node.start();
      return true;
    });
    await attachPhoto(page);
    await write(page, "Its answer is cut");
    await expect.poll(() => answers, OFTEN).toBe(2);
    await expect(waitingTexts(page)).toHaveCount(0);

    await attachPhoto(page);
    await node.restart();
    await write(page, "Its upload ended with the node");
    await expect(postTexts(page)).toHaveCount(2);
    expect((await storedPosts(node)).map(({ files }) => files?.length)).toEqual([1, 1]);
  });
});

test("what was written survives a reload without the node @both", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  await write(page, "Who comes?");
  await expect(postTexts(page)).toHaveCount(1);
  await awaitWorker(page);
  await node.stop();
  await page.locator("main article").hover();
  await page.getByRole("button", { name: /^Reply/ }).click();
  await write(page, "I do");
  await write(page, "By train");
  await composer(page).fill("I will meet you at the");
  await expect(page.locator(".node-notice")).toContainText(/cannot be reached|does not answer/);
  await expect(page.locator("main")).toContainText(/as of \d\d:\d\d/);
  await expect(postTexts(page)).toHaveText(["Who comes?"]);
  await expect(waitingTexts(page)).toHaveText(["I do", "By train"]);
  await page.locator("main article").focus();
  await page.locator("main article").click({ button: "right" });
  await page.getByRole("menuitem", { name: "More" }).click();
  await page.getByRole("menuitem", { name: /Bookmark/i }).click();
  await expect(page.locator(".toast")).toContainText("Your computer cannot be reached");

  await page.reload();
  await expect(page.locator(".node-notice")).toBeVisible();
  await expect(page.locator("main")).toContainText(/as of \d\d:\d\d/);
  await expect(postTexts(page)).toHaveText(["Who comes?"]);
  await expect(waitingTexts(page)).toHaveText(["I do", "By train"]);
  await expect(composer(page)).toHaveValue("I will meet you at the");

  await node.start();
  await page.evaluate(() => window.dispatchEvent(new Event("online")));
  await expect(postTexts(page)).toHaveText(["Who comes?", "I do", "By train"]);
  await expect(composer(page)).toHaveValue("I will meet you at the");
  const [question, ...later] = await storedPosts(node);
  expect(later.map(({ reply }) => reply?.parent)).toEqual([question?.event.id, undefined]);
});

test("posts wait while another profile has the port @long", async ({ page, nodes }) => {
  const own = await openLobby(page, nodes);
  await own.stop();
  await write(page, "For my own node");
  await expect(waitingTexts(page)).toHaveCount(1);
  const other = new KukuriNode(own.port);
  nodes.all.push(other);
  await other.start();
  await expect(heading(page)).toHaveText("A different kukuri is at this address");
  await other.stop();
  await own.start();
  await expect.poll(() => storedTexts(own), OFTEN).toEqual(["For my own node"]);
  await expect(postTexts(page)).toHaveText(["For my own node"]);

  // A sign-in at the other node drops what waited.
  await own.stop();
  await write(page, "Not for the other");
  await expect(waitingTexts(page)).toHaveCount(1);
  await other.start();
  await other.json("topic", "join", "lobby");
  await expect(heading(page)).toHaveText("A different kukuri is at this address");
  await page.goto((await other.offer()).url);
  await expect(composer(page)).toBeVisible();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain("Not for");
  expect(await storedTexts(other)).toEqual([]);
});
