// The list and the latest posts that a browser keeps for its node's absence.
import type { Page } from "@playwright/test";
import { expect, OFTEN, PHONE, test } from "./nodes";
import {
  awaitWorker,
  composer,
  heading,
  openBrowserSettings,
  openLobby,
  postTexts,
  storedInBrowser,
  waitingTexts,
  write,
} from "./page";

const stored = (page: Page) => expect.poll(() => storedInBrowser(page), OFTEN);
const row = (page: Page, name: RegExp) => page.getByRole("button", { name });

test.describe(() => {
  test.use(PHONE);

  test("a phone starts without its node, and catches up @long @both", async ({ page, nodes }) => {
    const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
    await node.json("topic", "create", "family");
    const post = (topic: string, text: string) => node.request("post", { topic, text });
    await post("family", "The key is under the mat");
    const { event } = await post("lobby", "Said in haste");
    await post("lobby", "Who comes?");
    await node.signIn(page);
    await awaitWorker(page);
    await stored(page).toContain("Said in haste");
    await node.request("delete", { topic: "lobby", id: event.id });
    await post("family", "Bring bread");
    await stored(page).not.toContain("Said in haste");
    await stored(page).toContain("Bring bread");

    await node.stop();
    await page.reload();
    await expect(page.locator(".network-word")).toHaveText(/as of \d\d:\d\d/);
    await row(page, /lobby/).tap();
    await expect(postTexts(page).last()).toHaveText("Who comes?");
    await page.goBack();
    await row(page, /family/).tap();
    await expect(postTexts(page)).toHaveText(["The key is under the mat", "Bring bread"]);
    await expect(page.locator("main .node-notice")).toBeVisible();
    await composer(page).fill("I will");
    await page.locator(".composer-send").tap();
    await expect(waitingTexts(page)).toHaveText(["I will"]);

    await node.start();
    await post("lobby", "Missed");
    await expect(postTexts(page).last()).toHaveText("I will");
    await expect(page.locator(".node-notice")).toHaveCount(0);
    await post("family", "Live again");
    await expect(postTexts(page).last()).toHaveText("Live again");
    await page.goBack();
    await row(page, /lobby/).tap();
    await expect(postTexts(page).last()).toHaveText("Missed");

    await node.json("web", "remove", "--all");
    await expect(heading(page)).toHaveText("This browser is signed out");
    await stored(page).not.toMatch(/Mika|family|mat|Missed/);
  });
});

test("a switch keeps no posts @long @both", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  await write(page, "Not for the next guest");
  await stored(page).toMatch(/content.{1,8}Not for the next guest/);
  await awaitWorker(page);
  await openBrowserSettings(page);
  await page.getByRole("switch", { name: /Keep the latest messages/ }).click();
  await stored(page).not.toMatch(/guest|Mika/);

  await page.goto(node.url + (await node.pathOf("lobby")));
  await write(page, "Nor this");
  await expect(postTexts(page)).toHaveCount(2);
  await node.stop();
  await write(page, "Unsent");
  await composer(page).fill("A draft");
  await page.reload();
  await expect(heading(page)).toContainText(/cannot be reached|does not answer/);
  await expect(waitingTexts(page)).toHaveText(["Unsent"]);
  await expect(page.locator(".gate-draft")).toHaveText("A draft");
  expect(await storedInBrowser(page)).not.toMatch(/content|Mika/);
});
