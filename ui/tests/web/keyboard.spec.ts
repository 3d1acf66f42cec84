// Tab goes through the whole page, whatever the layout of a width hides.
import type { Page } from "@playwright/test";
import { expect, test } from "./nodes";
import { composer, openLobby, postTexts, write } from "./page";

/** More than the page has. */
const STOPS_MAX = 20;

/** Presses a key until the focus is back in the composer, and returns the areas that it passed. */
async function round(page: Page, key: string): Promise<string[]> {
  const areas: string[] = [];
  do {
    await page.keyboard.press(key);
    areas.push(
      await page.evaluate(() => {
        const at = document.activeElement;
        if (at?.matches("[data-composer]") === true) return "composer";
        return at?.closest("header, nav, article, aside")?.localName ?? "other";
      }),
    );
  } while (areas.at(-1) !== "composer" && areas.length < STOPS_MAX);
  return areas;
}

test("Tab makes its round at three widths @long", async ({ page, nodes }) => {
  await openLobby(page, nodes);
  await write(page, "hello");
  await expect(postTexts(page)).toHaveText(["hello"]);
  for (const width of [700, 900, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    for (const key of ["Tab", "Shift+Tab"]) {
      await composer(page).focus();
      const wanted = ["header", "article", "composer", ...(width < 900 ? [] : ["nav"])];
      expect(await round(page, key), `${key} at ${width}`).toEqual(expect.arrayContaining(wanted));
    }
  }
});
