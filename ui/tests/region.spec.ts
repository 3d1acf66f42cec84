// Other scripts, keyboards, time zones and regional formats, in a real browser.
import { expect, test, type Locator, type Page } from "@playwright/test";
import { open } from "./scene";

const QUESTION = "@Mika מתי אתה מגיע?";

/** For each question mark in the element, on which side of the letter before it it stands. */
const sidesOfMarks = (text: Locator) =>
  text.evaluate((element) => {
    const sides: string[] = [];
    const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (nodes.nextNode() !== null) {
      const leftOf = (at: number) => {
        const range = new Range();
        range.setStart(nodes.currentNode, at);
        range.setEnd(nodes.currentNode, at + 1);
        return range.getBoundingClientRect().left;
      };
      for (const { index } of (nodes.currentNode.textContent ?? "").matchAll(/\?/g))
        sides.push(leftOf(index) < leftOf(index - 1) ? "left" : "right");
    }
    return sides;
  });

async function send(page: Page, text: string): Promise<void> {
  const field = page.locator(".timeline textarea");
  await field.fill(text);
  await field.press("Enter");
}

for (const [look, scene] of [
  ["bubble", "family"],
  ["row", ""],
] as const) {
  test(`each line of a ${look} has its own direction, also after a mention`, async ({ page }) => {
    await open(page, scene);
    await send(page, `When?\n${QUESTION}\nAt ten?\nבעשר?`);
    const text = page.locator(".post-text", { hasText: "At ten?" });
    expect(await sidesOfMarks(text)).toEqual(["right", "left", "right", "left"]);
  });
}

test("the time stands below a text from right to left, which WebKit would draw over it", async ({
  page,
}) => {
  await open(page, "family");
  await send(page, "See you at six, or later\nשלום");
  const bubble = page.locator(".bubble", { hasText: "שלום" });
  const edge = (part: string, side: "top" | "bottom") =>
    bubble.locator(part).evaluate((element, at) => element.getBoundingClientRect()[at], side);
  await expect
    .poll(async () => (await edge(".stamp", "top")) - (await edge(".post-text", "bottom")))
    .toBeGreaterThanOrEqual(0);
});

test("a mention does not turn the composer, the list or a reply", async ({ page }) => {
  await open(page, "family");
  const field = page.locator(".timeline textarea");
  await field.fill(QUESTION);
  await expect(field).toHaveCSS("direction", "rtl");
  await field.press("Enter");
  await page.locator(".post-text", { hasText: QUESTION }).click({ button: "right" });
  await page
    .getByRole("menuitem", { name: /^Reply/ })
    .first()
    .click();
  for (const place of [".row-post", ".reply-bar"])
    expect(await sidesOfMarks(page.locator(place, { hasText: QUESTION }))).toEqual(["left"]);
  await send(page, "At ten");
  const quote = page.locator("article .reply-quote", { hasText: QUESTION });
  expect(await sidesOfMarks(quote)).toEqual(["left"]);
});

test("shortcuts work under a Russian layout", async ({ page }) => {
  await open(page, "family");
  const session = await page.context().newCDPSession(page);
  const press = (key: string, code: string, modifiers = 0) =>
    session.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key, code, modifiers });
  await page.locator("article").last().waitFor();
  await page.keyboard.press("Escape");
  await page.locator("article").last().focus();
  await press("л", "KeyK");
  await expect(page.locator("article").nth(-2)).toBeFocused();
  await press("к", "KeyR");
  await expect(page.locator(".reply-bar")).toBeVisible();
  const control = 2;
  await press("л", "KeyK", control);
  await expect(page.locator(".palette-field")).toBeVisible();
});

test.describe("a browser in the United States", () => {
  // Playwright's own time zone could not be changed.
  test.use({ locale: "en-US", timezoneId: "" });

  test("has its formats, and days and hours follow a new time zone", async ({ page }) => {
    const session = await page.context().newCDPSession(page);
    const travelTo = (timezoneId: string) =>
      session.send("Emulation.setTimezoneOverride", { timezoneId });
    await travelTo("Asia/Tokyo");
    await open(page, "");
    await send(page, "Good morning");
    const time = page.locator("article", { hasText: "Good morning" }).locator("time").first();
    const day = page.locator(".feed .divider:not(.divider-news)").last();
    await expect(time).toHaveText(/^9:42\sAM$/);
    await expect(day).toHaveText("Thursday, May 14");
    await travelTo("America/New_York");
    await page.evaluate(() => window.dispatchEvent(new Event("focus")));
    await expect(time).toHaveText(/^8:42\sPM$/);
    await expect(day).toHaveText("Wednesday, May 13");
  });
});
