// Pictures of a stranger, and those of a topic that was left, between real nodes.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, test } from "./nodes";

const ICON = join(import.meta.dirname, "../../public/icon-192.png");
const PHOTO = join(import.meta.dirname, "../../pictures/large-view.png");

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const pictures = (page: Page) => page.locator('main .picture[data-state="loaded"]');

test("a stranger's pictures come only once the user wants to see them", async ({ page, nodes }) => {
  const [mika, stranger] = await nodes.pair();
  const post = (path: string) => stranger.json("post", "lobby", "--attach", path, "--wait", "0");
  await post(PHOTO);
  await mika.signIn(page);
  await expect(button(page, /^Show photo/)).toBeVisible();
  expect((await mika.request("file.usage", {})).files).toBe(0);

  await button(page, /^Always show/).click();
  await expect(pictures(page)).toHaveCount(1);
  await post(ICON);
  await expect(pictures(page)).toHaveCount(2);
});

test("a download has the name on its card @both", async ({ page, nodes }, info) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  const names = ["draft.txt", "final.txt"];
  for (const name of names) {
    writeFileSync(info.outputPath(name), "the same bytes");
    await node.json("post", "lobby", "--attach", info.outputPath(name), "--wait", "0");
  }
  await node.signIn(page);
  for (const name of names) {
    const started = page.waitForEvent("download");
    await button(page, new RegExp(`^Save.*${name}`)).click();
    expect((await started).suggestedFilename()).toBe(name);
  }
});

test("a topic that was left shows its pictures and its values @long", async ({ page, nodes }) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.json("topic", "create", "family");
  await node.json("post", "family", "--attach", ICON, "--wait", "0");
  await node.json("kv", "put", "family", "door", "1234", "--wait", "0");
  await node.json("topic", "leave", "family", "--yes");
  await node.signIn(page);
  await button(page, /^Topics you left/).click();
  await button(page, "family").click();
  await expect(pictures(page)).toHaveCount(1);

  await button(page, "Photos and files").click();
  await expect(page.locator(".gallery").locator('[data-state="loaded"]')).toHaveCount(1);
  await page.goBack();
  await button(page, "Key-value store").click();
  await page.locator(".entry-row", { hasText: "door" }).click();
  await expect(page.locator(".entry-value").first()).toHaveText("1234");
});
