// A family's day on two phones, by touch alone. Each phone has its own node.
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { Fingers } from "../fingers";
import { expect, PHONE, test } from "./nodes";

const PHOTO = join(import.meta.dirname, "../../pictures/large-view.png");

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const post = (page: Page, text: string) =>
  page.locator("main article", { has: page.locator(".post-text", { hasText: text }) });
const title = (page: Page) => page.locator(".head-title h1");

async function write(page: Page, text: string): Promise<void> {
  await page.locator("[data-composer]").tap();
  await page.keyboard.insertText(text);
  await page.locator(".composer-send").tap();
  await expect(post(page, text)).toBeVisible();
}

async function backToList(page: Page): Promise<void> {
  await page.goBack();
  await expect(page.locator(".tab-bar")).toBeVisible();
}

test.use(PHONE);

test("a family's day on two phones", async ({ page: mika, browser, nodes }) => {
  const [mikasNode, kensNode] = await nodes.pair();
  await kensNode.request("post", { topic: "lobby", text: "Who comes for New Year?" });
  const kensPhone = await browser.newContext(PHONE);
  const ken = await kensPhone.newPage();
  const errors: Error[] = [];
  for (const page of [mika, ken]) page.on("pageerror", (error) => errors.push(error));
  await mikasNode.signIn(mika);
  await kensNode.signIn(ken);
  const [mikasFingers, kensFingers] = [await Fingers.on(mika), await Fingers.on(ken)];

  await test.step("Mika reads, answers and reacts", async () => {
    await button(mika, /lobby/).tap();
    const question = post(mika, "Who comes");
    await mikasFingers.swipe(question, 100, 0);
    await expect(mika.locator(".reply-bar")).toContainText("Who comes");
    await write(mika, "We all do");
    await mikasFingers.hold(question, mika.locator(".sheet"));
    await button(mika, "React with ❤️").tap();

    await button(ken, /lobby/).tap();
    await expect(post(ken, "We all do").locator(".reply-quote")).toContainText("Who comes");
    await expect(post(ken, "Who comes").locator(".reaction")).toContainText("❤️");
  });

  await test.step("Ken asks for a talk, and Mika accepts", async () => {
    await post(ken, "We all do").locator(".post-person").tap();
    await ken
      .getByRole("dialog")
      .getByRole("button", { name: /^Message / })
      .tap();
    await ken
      .getByRole("dialog")
      .getByRole("textbox")
      .fill("Shall we make a topic for the family?");
    await ken.locator(".dialog-foot .button-main").tap();
    await expect(title(ken)).toContainText("Mika");

    await backToList(mika);
    await button(mika, /^Inbox/).tap();
    const [folded, accept] = [mika.locator(".inbox-folded"), button(mika, /^Accept$/)];
    await folded.or(accept).waitFor();
    if (await folded.isVisible()) await folded.tap();
    await accept.tap();
    await expect(post(mika, "Shall we")).toBeVisible();
    await write(mika, "Yes, I will invite you");
    await expect(post(ken, "Yes, I will")).toBeVisible();
  });

  await test.step("Mika makes a private topic and invites Ken", async () => {
    await backToList(mika);
    await button(mika, "Topics").tap();
    await button(mika, "New message or topic").tap();
    await button(mika, "New private topic").tap();
    await mika.getByRole("dialog").getByRole("textbox").tap();
    await mika.keyboard.insertText("Kitamura Family");
    await mika.locator(".dialog-foot .button-main").tap();
    await title(mika).getByRole("button", { name: "Kitamura Family" }).tap();
    await button(mika, /^Invite$/).tap();
    await button(mika, /^Invite .Ken/).tap();
    await expect(button(mika, /^Invited/)).toBeVisible();
    await mika.locator(".dialog-foot button").first().tap();

    await button(ken, /^Back/).tap();
    await expect(title(ken)).toContainText("lobby");
    await backToList(ken);
    await button(ken, /^Inbox/).tap();
    await button(ken, /^Join$/).tap();
    await expect(mika.locator("button.member", { hasText: "Ken" })).toBeVisible();
    await mika.goBack();
  });

  await test.step("Mika sends a photo, and Ken looks at it", async () => {
    const chooser = mika.waitForEvent("filechooser");
    await mika.locator(".composer-clip").tap();
    await (await chooser).setFiles(PHOTO);
    await expect(mika.locator(".tile")).toBeVisible();
    await write(mika, "The first kite");

    await post(ken, "The first kite").locator(".picture-open").tap();
    const stage = ken.locator(".viewer-stage");
    await stage.locator("[data-state=loaded]").waitFor();
    await kensFingers.swipe(stage, 0, 150);
    await expect(stage).toBeHidden();
    await expect(post(mika, "The first kite").locator(".reach-everybody")).toBeVisible();
  });

  await test.step("a draft outlasts Back and a reload", async () => {
    await mika.locator("[data-composer]").tap();
    await mika.keyboard.insertText("Dinner is at");
    await backToList(mika);
    await button(mika, /Kitamura Family/).tap();
    await mika.reload();
    await expect(mika.locator("[data-composer]")).toHaveValue("Dinner is at");
  });

  expect(errors).toEqual([]);
  await kensPhone.close();
});
