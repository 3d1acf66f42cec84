// The daily screens with text of twice the size, and on a phone held sideways.
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, PHONE, test } from "./nodes";

const PHOTO = join(import.meta.dirname, "../../public/apple-touch-icon.png");
const SIDEWAYS = { ...PHONE, viewport: { width: 844, height: 390 } };
const SCREENS = [
  { name: "a phone with 200 % text", context: PHONE, size: 200 },
  { name: "a phone held sideways @long", context: SIDEWAYS, size: 100 },
  {
    name: "a phone with 200 % text in Japanese @long",
    context: { ...PHONE, locale: "ja-JP" },
    size: 200,
  },
  {
    name: "a phone zoomed to 200 % @long",
    context: { ...PHONE, viewport: { width: 206, height: 420 } },
    size: 100,
  },
  {
    name: "a computer with 200 % text @long",
    context: { viewport: { width: 1280, height: 800 } },
    size: 200,
  },
];

/** The texts in sight that run over the edge of the screen, or out of their row or button. */
function overflowing(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode() !== null) {
      const { parentElement: parent, textContent: text } = walker.currentNode;
      if (!parent?.checkVisibility({ visibilityProperty: true }) || !text?.trim()) continue;
      if (parent.closest(".hidden-text, .search-scopes")) continue;
      const range = new Range();
      range.selectNode(walker.currentNode);
      const box = (parent.closest(".ellipsis") ?? range).getBoundingClientRect();
      const frame = parent.closest("button, label, .head, .list-head, .list-own");
      const { top, bottom, left, right } = frame?.getBoundingClientRect() ?? box;
      const beyond = [
        ...[top - box.top, box.bottom - bottom, left - box.left, box.right - right],
        ...[-box.left, box.right - document.documentElement.clientWidth],
      ];
      if (box.width > 0 && Math.max(...beyond) > 4) found.push(text);
    }
    return found;
  });
}

for (const { name, context, size } of SCREENS) {
  test(`the layout holds on ${name} @long`, async ({ browser, nodes }) => {
    const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
    await node.request("post", { topic: "lobby", text: "Who comes for New Year?" });
    await node.request("topic.create", { name: "Tanaka Family" });
    await node.json("post", "tanaka family", "Dinner is at seven, at our place", "--attach", PHOTO);
    const page = await (await browser.newContext(context)).newPage();
    await node.signIn(page);
    const isPhone = "isMobile" in context;
    const holds = async (part: string) => {
      await expect(page.locator(part).first()).toBeVisible();
      expect.soft(await overflowing(page), part).toEqual([]);
    };
    const go = (hash: string) => page.evaluate((to) => (location.hash = to), hash);

    await page.locator(".row-tall").waitFor();
    await go("#/settings");
    await page.getByRole("button", { name: /^(Appearance|表示と言語)/ }).click();
    await page.locator("#text-size").selectOption(String(size));
    await holds(".settings-content");
    await go("#/");
    await holds(".row-tall");
    await expect(page.locator(".tab-bar")).toHaveCount(isPhone ? 1 : 0);
    await page.locator(".list-head .icon-button").last().click();
    await holds(".dialog");
    await page.locator(".pencil-rows:last-child button").first().click();
    await holds("#join-name");
    await expect(page.locator(".dialog-foot .button-main")).toBeInViewport({ ratio: 1 });
    await page.keyboard.press("Escape");
    await page.locator(".list .row", { hasText: "lobby" }).click();
    await holds("article");
    await go((await node.pathOf("tanaka family")).slice(1));
    await holds(".bubble");
    await expect(page.locator("[data-composer]")).toBeInViewport({ ratio: 1 });
    await page.locator(".picture-open").click();
    await holds(".viewer");
    await page.keyboard.press("Escape");
    if (isPhone) await page.locator(".head-open").click();
    await holds(".member");
    await page.keyboard.press("Control+i");
    await holds(".dialog");
    await page.keyboard.press("Escape");
    await go("#/home");
    await holds(".home article");
    await page.context().close();
  });
}
