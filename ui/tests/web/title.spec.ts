// An admin's title and description reach a member's phone, which says who set them.
import { expect, PHONE, test } from "./nodes";

const topic = "famly";
const EDIT = { name: "Edit title and description" };

test("an admin corrects the title for everybody", async ({ page, browser, nodes }) => {
  const [mika, ken] = await nodes.pair();
  await mika.request("topic.create", { name: topic });
  const { ticket } = await mika.request("topic.invite", { topic });
  await ken.request("topic.accept", { ticket });
  await ken.meet(mika, topic);
  const context = await browser.newContext(PHONE);
  const phone = await context.newPage();
  await ken.signIn(phone);
  await phone.locator(".list .row", { hasText: topic }).click();

  // In a wide window, the topic's panel is open from the start.
  await page.setViewportSize({ width: 1440, height: 900 });
  await mika.signIn(page);
  await page.locator("nav .row", { hasText: topic }).click();
  await page.getByRole("button", EDIT).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Title", { exact: true }).fill("Sato Family");
  await dialog.getByLabel("Description", { exact: true }).fill("Dinner is at <b>six</b>.");
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(page.locator(".head-open")).toHaveText("Sato Family");

  await expect(phone.locator(".head-open")).toHaveText("Sato Family");
  await phone.locator(".head-open").click();
  const about = phone.locator(".community-about");
  await expect(about).toContainText("Dinner is at <b>six</b>.");
  await expect(about).toContainText(/Mika.* set the title/);
  await expect(phone.locator(".member").first()).toBeVisible();
  await expect(phone.getByRole("button", EDIT)).toHaveCount(0);
  await context.close();
});
