// Reactions, edits and deletions wait for the node, and pins and previews are there without it.
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, OFTEN, test } from "./nodes";
import { awaitWorker, openLobby, postTexts, storedInBrowser, storedPosts, write } from "./page";

const ICON = join(import.meta.dirname, "../../public/icon-192.png");

const post = (page: Page, text: string) => page.locator("main article", { hasText: text });

async function choose(page: Page, text: string, item: RegExp): Promise<void> {
  await post(page, text).locator(".post-text").click({ button: "right" });
  await page.getByRole("menuitem", { name: item }).click();
}

test("changes wait across a reload without the node @long @both", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  for (const text of ["Liked", "At nien", "Said in haste"]) await write(page, text);
  await expect(postTexts(page)).toHaveCount(3);
  await choose(page, "Liked", /^React/);
  await page.getByRole("option", { name: "thumbs up" }).first().click();
  await expect.poll(() => storedInBrowser(page), OFTEN).toMatch(/own\W+[\da-f]{64}/);
  await awaitWorker(page);
  await node.stop();

  await post(page, "Liked").locator(".reaction").click();
  await choose(page, "Liked", /^React/);
  await page.getByRole("option", { name: "red heart" }).first().click();
  await choose(page, "At nien", /^Edit/);
  await page.getByRole("textbox", { name: "Edit" }).fill("At nine");
  await page.getByRole("button", { name: "Save" }).click();
  await choose(page, "Said in haste", /^Delete/);
  const expectWaiting = async () => {
    await expect(page.locator("main .delivery-remark")).toHaveText(Array(3).fill("Waiting"));
    await expect(page.locator(".reaction")).toHaveText([/❤️/]);
    await expect(postTexts(page)).toHaveText(["Liked", "At nine", "Said in haste"]);
    await expect(page.locator(".post-leaving")).toContainText("Said in haste");
    await expect(page.locator(".toast")).toHaveCount(0);
  };
  await expectWaiting();
  await page.reload();
  await expectWaiting();

  await node.start();
  await expect(page.locator(".post-deleted")).toHaveCount(1);
  await expect(page.locator("main .delivery-remark")).toHaveCount(0);
  const [first, second, third] = await storedPosts(node);
  expect(first?.reactions.map(({ content }) => content)).toEqual(["❤️"]);
  expect(second?.edited?.text).toBe("At nine");
  expect(third?.deleted_at).not.toBeNull();
  await expect.poll(() => storedInBrowser(page), OFTEN).not.toContain("changes.");
});

test.describe(() => {
  // Playwright cannot route what passes a service worker.
  test.use({ serviceWorkers: "block" });

  test("a reaction stays when its answer is lost in a crash", async ({ page, nodes }) => {
    const node = await openLobby(page, nodes);
    await write(page, "Liked");
    let isCut = false;
    await page.route("**/api", async (route) => {
      const { method } = route.request().postDataJSON() as { method: string };
      if (method !== "react.toggle" || isCut) return route.fallback();
      await route.fetch();
      await node.kill();
      await node.start();
      isCut = true;
      return route.abort("connectionreset");
    });
    await choose(page, "Liked", /^React/);
    await page.getByRole("option", { name: "red heart" }).first().click();
    await expect.poll(() => isCut, OFTEN).toBe(true);
    await expect.poll(() => storedInBrowser(page), OFTEN).not.toContain("changes.");
    expect((await storedPosts(node))[0]?.reactions).toMatchObject([{ content: "❤️", count: 1 }]);
  });
});

test("pins and previews are kept, and go with their post @long @both", async ({ page, nodes }) => {
  await page.addInitScript(() => {
    navigator.storage.persist = async () => Boolean((document.body.dataset["persists"] = "asked"));
  });
  const node = await openLobby(page, nodes);
  await expect(page.locator("body")).toHaveAttribute("data-persists", "asked");
  const { id: topic } = await node.request("topic.create", { name: "family" });
  await node.json("post", "family", "The map", "--attach", ICON, "--wait", "0");
  await page.goto(`${node.url}/#/topic/${topic}`);
  const map = { topic: "family", id: (await post(page, "The map").getAttribute("data-id")) ?? "" };
  await node.request("pin.set", { ...map, is_pinned: true });
  const stored = () => expect.poll(() => storedInBrowser(page), OFTEN);
  await stored().toContain("data:image/jpeg");
  await stored().toMatch(/pins.*The map/);
  await awaitWorker(page);

  await node.stop();
  await page.reload();
  await expect(page.locator(".node-notice")).toBeVisible();
  await expect(page.locator(".pinned-post")).toContainText("The map");
  const picture = page.locator("main article .picture[data-state=loaded] img");
  await expect(picture).toHaveJSProperty("naturalWidth", 192);
  await picture.click();
  await expect(page.locator(".viewer-stage [data-state=loaded]")).toBeVisible();
  await page.keyboard.press("Escape");

  await node.start();
  await node.request("delete", map);
  await stored().not.toMatch(/The map|data:image/);
});
