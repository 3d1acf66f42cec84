// The page of a node that another test runs, on Windows or ARM. KUKURI_LINK signs in to it; its
// topic `family` has a picture.
import { expect, test } from "@playwright/test";
import { postTexts, write } from "./page";

test("the page shows a picture, and posts", async ({ page }) => {
  const link = process.env["KUKURI_LINK"];
  if (!link) throw new Error("Set KUKURI_LINK to what `kukuri web add --yes` prints.");
  await page.goto(link);
  await page.getByRole("navigation").getByText("family").click();
  await expect(page.locator(".picture[data-state=loaded]")).toBeVisible();
  await write(page, "from the page");
  await expect(postTexts(page).last()).toHaveText("from the page");
});
