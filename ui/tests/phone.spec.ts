// The layout of a phone, by touch alone: its pictures, its gestures, the keyboard and Back.
import { expect, test, type Page } from "@playwright/test";
import { violationsOn } from "./axe";
import { Fingers } from "./fingers";
import { DEFERRED_MS, open } from "./scene";
import { takePicture } from "./screenshot";

const TARGET_PX = 44;

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const post = (page: Page, text: string) => page.locator("main .post-text", { hasText: text });
const composer = (page: Page) => page.locator("[data-composer]:visible");
const sheet = (page: Page) => page.locator(".sheet");

async function openFamily(page: Page, query = ""): Promise<Fingers> {
  await open(page, `browser&family&${query}`);
  await page.locator(".row-tall").first().tap();
  await page.locator("article").first().waitFor();
  return Fingers.on(page);
}

/** The controls in sight that a finger cannot hit within 44 px, unseen margins included. */
function smallTargets(page: Page): Promise<string[]> {
  return page.evaluate((least) => {
    const controls = [...document.querySelectorAll("button, textarea, select")];
    const isSmall = (control: Element) => {
      const box = control.getBoundingClientRect();
      const margins = ["::before", "::after"].map((part) => getComputedStyle(control, part));
      const reach = (side: "width" | "height") =>
        Math.max(box[side], ...margins.map((margin) => Number.parseFloat(margin[side]) || 0));
      // The frame of the composer adds a pixel on each side of its field.
      return (
        Math.min(reach("width"), reach("height")) < least - (control.matches("button") ? 0.5 : 2)
      );
    };
    return controls
      .filter((one) => one.checkVisibility({ visibilityProperty: true }))
      .filter((one) => !one.matches(".hidden-text") && isSmall(one))
      .map((one) => one.outerHTML.slice(0, 120));
  }, TARGET_PX);
}

async function check(page: Page, name: string): Promise<void> {
  await page.clock.runFor(DEFERRED_MS);
  await takePicture(page, `phone-${name}`);
  expect(await violationsOn(page)).toEqual([]);
  expect(await smallTargets(page)).toEqual([]);
}

test.beforeEach(async ({ page }) => {
  // The page is never in front: what is shown would be marked as read, sooner or later.
  await page.addInitScript(() => {
    document.hasFocus = () => false;
  });
});

test("the list, a conversation and its members", async ({ page }) => {
  const complaints = await open(page, "browser&family&album&requests");
  await check(page, "list-light");
  await button(page, /Kitamura Family/).tap();
  await button(page, "Jump to latest").tap();
  await check(page, "conversation-light");
  await button(page, "Kitamura Family").tap();
  await check(page, "members-light");
  expect(complaints).toEqual([]);
});

test("the list and a conversation in Japanese", async ({ page }) => {
  const complaints = await open(page, "browser&family&album&requests&theme=dark&lang=ja");
  await check(page, "list-dark-ja");
  await page.locator(".row-tall").first().tap();
  await button(page, "最新へ").tap();
  await check(page, "conversation-dark-ja");
  expect(complaints).toEqual([]);
});

test("a long press keeps the post above its sheet", async ({ page }) => {
  const fingers = await openFamily(page, "theme=dark&lang=ja");
  await fingers.hold(post(page, "夕飯は6時"), sheet(page));
  await check(page, "sheet-dark-ja");
  await fingers.swipe(page.getByRole("menuitem").first(), 0, 120);
  await expect(sheet(page)).toBeHidden();

  await fingers.hold(post(page, "座布団"), sheet(page));
  await sheet(page).getByText("🙏").tap();
  await expect(page.locator("article").last().locator(".reaction-own")).toContainText("🙏");
  await expect(composer(page)).not.toBeFocused();
});

test("a swipe replies, Return makes a line, and the arrow posts", async ({ page }) => {
  const fingers = await openFamily(page);
  const cushion = post(page, "cushion");
  const { y } = (await cushion.boundingBox()) ?? { y: 0 };
  await fingers.swipe(cushion, 30, 0);
  await expect(composer(page)).not.toBeFocused();
  await fingers.swipe({ x: 100, y: y + 8 }, 120, 0);
  await expect(composer(page)).toBeFocused();
  await expect(composer(page)).toHaveAccessibleName(/Reply to .Grandpa/);

  // Safari's keyboard covers the page, and leaves it a lower visual viewport that has moved down.
  await page.evaluate(() => {
    Object.defineProperties(visualViewport, { height: { value: 440 }, offsetTop: { value: 90 } });
    visualViewport?.dispatchEvent(new Event("resize"));
  });
  expect(await page.locator(".shell").boundingBox()).toMatchObject({ y: 90, height: 440 });
  await page.keyboard.type("I will\nmeet you");
  await expect(composer(page)).toHaveValue("I will\nmeet you");
  await page.locator(".composer-send").tap();
  await expect(page.locator("article").last()).toContainText(/cushion.*I will\s*meet you/s);
  await expect(composer(page)).toBeFocused();
});

test("Back closes one thing, and keeps the place and the draft", async ({ page }) => {
  const fingers = await openFamily(page, "album");
  const address = page.url();
  expect(address).toMatch(/#\/topic\/[0-9a-f]{64}$/);
  await composer(page).tap();
  await page.keyboard.type("Half a sen");
  const picture = page.locator("main .picture-open").nth(1);
  await picture.scrollIntoViewIfNeeded();
  const place = await picture.boundingBox();

  await button(page, "Kitamura Family").tap();
  await button(page, "Photos and files").tap();
  await page.locator(".gallery .picture-open").first().tap();
  await page.locator(".viewer").getByRole("button", { name: "More" }).tap();
  for (const closed of [".sheet", ".viewer", ".gallery", ".panel"]) {
    await expect(page.locator(closed)).toBeVisible();
    await page.goBack();
    await expect(page.locator(closed)).toBeHidden();
  }
  expect(await picture.boundingBox()).toEqual(place);

  // A sheet that was closed otherwise leaves no entry behind.
  await fingers.hold(picture, sheet(page));
  await page.locator(".sheet-above").tap({ position: { x: 5, y: 5 } });
  await page.waitForFunction(() => (history.state as { depth: number }).depth === 1);
  await page.goBack();
  await expect(page.locator(".tab-bar")).toBeVisible();
  await page.goForward();
  await expect(composer(page)).toHaveValue("Half a sen");
  await page.reload();
  await expect(page).toHaveURL(address);
  await button(page, /^Back/).tap();
  await expect(page).toHaveURL(/#\/$/);
  await page.goBack();
  await expect(page).toHaveURL("about:blank");
});

test("an address opens its post, with the list behind it", async ({ page }) => {
  await openFamily(page);
  const topic = new URL(page.url()).hash;
  const id = await page.locator("article").nth(1).getAttribute("data-id");
  await page.goto("about:blank");
  await open(page, `browser&family&requests${topic}/post/${String(id)}`);
  await expect(page.locator(".post-found")).toContainText("First kite");
  await page.evaluate(() => (location.hash = "#/inbox"));
  await expect(page.locator(".tab-bar [aria-current]")).toContainText("Inbox");
  await button(page, /replied to you/).tap();
  await expect(page.locator(".post-found")).toContainText("I arrive on Sunday");
  await page.goBack();
  await expect(page).toHaveURL(/#\/inbox$/);
});

test("Back asks before it drops what was typed into a dialog", async ({ page }) => {
  await open(page, "browser&family");
  await button(page, "New message or topic").tap();
  await button(page, "New private topic").tap();
  await page.locator("#join-name").fill("kites");
  await page.goBack();
  await expect(page.getByRole("dialog").getByRole("alert")).toBeVisible();
  await button(page, "Discard").tap();
  await expect(page.getByRole("dialog")).toBeHidden();
});

test("the large view and the cropper follow the fingers", async ({ page }) => {
  const fingers = await openFamily(page, "album");
  await button(page, "Kitamura Family").tap();
  await page.locator(".panel-picture").tap();
  await page.getByRole("menuitem", { name: "Choose a photo" }).tap();
  await page.locator(".crop-stage img[style*='width: 133']").waitFor();
  await fingers.pinch(page.locator(".crop-stage"), 2);
  await expect(page.getByRole("slider")).toHaveValue("2");
  const left = async () => (await page.locator(".crop-stage img").boundingBox())?.x ?? 0;
  const before = await left();
  await fingers.swipe(page.locator(".crop-stage"), 60, 0);
  await expect.poll(left).toBeCloseTo(before + 60, 0);
  await page.goBack();

  await button(page, "Photos and files").tap();
  await page.locator(".gallery .picture-open").first().tap();
  const stage = page.locator(".viewer-stage");
  await fingers.swipe(stage, -120, 0);
  await expect(page.locator(".viewer-when")).toContainText("2 of 11");
  await stage.locator("[data-state=loaded]").waitFor();
  await fingers.pinch(stage, 3);
  await expect.poll(async () => Number(await stage.getAttribute("data-zoom"))).toBeCloseTo(3, 1);
  // An enlarged picture moves, and stays.
  await fingers.swipe(stage, 0, 150);
  await fingers.pinch(stage, 0.25);
  await expect(stage).toHaveAttribute("data-zoom", "1");
  await fingers.swipe(stage, 0, 150);
  await expect(stage).toBeHidden();
});

test("an invite for one person is shared, with its five words", async ({ page }) => {
  await page.addInitScript(() => {
    navigator.share = (data) => {
      document.body.dataset["shared"] = data?.text;
      return Promise.resolve();
    };
  });
  await openFamily(page);
  await button(page, "Kitamura Family").tap();
  await button(page, /^Invite$/).tap();
  await button(page, "Make the invite").tap();
  await button(page, "Share invite").tap();
  await expect(page.locator("body")).toHaveAttribute(
    "data-shared",
    /invites you to “Kitamura Family”.*\nkukuri1/s,
  );
  await expect(page.locator(".safety-words span")).toHaveCount(5);
  await check(page, "code-light");
});
