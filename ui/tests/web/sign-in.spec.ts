// How a browser is let in, refused and signed out.
import type { Page } from "@playwright/test";
import { expect, type KukuriNode, OFTEN, test } from "./nodes";
import { composer, heading, openLobby, postTexts, write } from "./page";

const offerOf = (node: KukuriNode) =>
  node.request("web.add", {
    name: null,
    reach: node.settings["web.app_url"] ? "anywhere" : "machine",
    asks: true,
  });

/** Checks that both sides show the same three words, and answers on the node's side. */
async function answer(page: Page, node: KukuriNode, id: number, is_allowed: boolean) {
  const words = page.locator(".safety-words");
  await expect(words).toHaveText(/^\S+ \S+ \S+ $/);
  expect(await node.request("web.offer", { id })).toEqual({
    state: "asking",
    words: (await words.textContent())?.trim(),
    agent: "Chrome on Linux",
  });
  await expect(page.locator("body")).not.toContainText(/Mika|lobby/);
  await node.request("web.answer", { id, is_allowed });
}

async function typeCode(page: Page, code: string): Promise<void> {
  await page.getByLabel("Code").fill(code);
  await page.keyboard.press("Enter");
}

const storage = (page: Page) => page.evaluate(() => Object.keys(localStorage));

test.use({ userAgent: "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 Chrome/140.0.0.0" });

test("a link and three words lead to the first start @both", async ({ page, nodes }) => {
  const node = await nodes.start();
  const { id, url } = await offerOf(node);
  await page.goto(url);
  if (nodes.anywhere) await page.click("[data-own-computer]");
  await answer(page, node, id, true);
  await expect(heading(page)).toHaveText("Welcome to kukuri");
  expect(page.url()).not.toContain("code");
  await expect(page.locator("[name=way]")).toHaveCount(0);
  await page.getByRole("radio", { name: /Look around/ }).check();
  await page.locator("#first-name").fill("Mika");
  await page.keyboard.press("Enter");
  await expect(composer(page)).toBeVisible();
  expect((await node.request("status", {})).author.name).toBe("Mika");

  await page.goto("about:blank");
  await page.goto(url);
  await expect(composer(page), "a used link does no harm to a session").toBeVisible();
});

test("a typed code is wrong, refused, and then allowed", async ({ page, nodes }) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  const first = await offerOf(node);
  await page.goto(node.url);
  await typeCode(page, "2222-2222");
  await expect(page.getByRole("alert")).toContainText("This code is wrong");
  await typeCode(page, first.code);
  await answer(page, node, first.id, false);
  await expect(page.getByRole("alert")).toContainText("This browser was not allowed");
  expect((await node.request("web.list", {})).browsers).toEqual([]);

  const second = await offerOf(node);
  await typeCode(page, second.code.toLowerCase().replace("-", " "));
  await answer(page, node, second.id, true);
  await expect(composer(page)).toBeVisible();
});

test("signing out empties the page and its storage @both", async ({ page, context, nodes }) => {
  const node = await openLobby(page, nodes);
  const browsers = async () => (await node.request("web.list", {})).browsers;
  await write(page, "The key is under the mat");
  await expect(postTexts(page)).toHaveCount(1);
  await composer(page).fill("And the code is");
  const [browser] = await browsers();
  await node.request("web.remove", { browser: browser?.id, close_invites: false });
  await expect(heading(page)).toHaveText("This browser is signed out");
  await expect(page.locator("body")).not.toContainText(/Mika|lobby|mat/);
  await expect(page).toHaveTitle("kukuri");
  expect(await storage(page)).toEqual([]);

  if (nodes.anywhere) await node.signIn(page, { name: "Tablet" });
  else await typeCode(page, (await node.offer("Tablet")).code);
  await expect(postTexts(page)).toHaveText(["The key is under the mat"]);
  const other = await context.newPage();
  await other.goto(node.url);
  await other.getByRole("button", { name: "Settings" }).click();
  await other.getByRole("button", { name: "This browser" }).click();
  await expect(other.locator(".key-card")).toContainText("Tablet");
  await expect(other.locator(".settings-groups")).not.toContainText(/backup|Network/);
  await other.getByRole("button", { name: "Sign out" }).click();
  for (const tab of [page, other]) {
    await expect(heading(tab)).toHaveText("This browser is signed out");
  }
  await expect.poll(() => storage(page), OFTEN).toEqual([]);
  await expect.poll(browsers, OFTEN).toEqual([]);
});

test("a browser signs out while its node is away @long", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  await write(page, "The key is under the mat");
  await expect(postTexts(page)).toHaveText(["The key is under the mat"]);
  await page.getByRole("button", { name: "Settings" }).click();
  await page.getByRole("button", { name: "This browser" }).click();
  await expect(page.getByRole("button", { name: "Sign out" })).toBeVisible();
  await node.stop();
  await page.getByRole("button", { name: "Sign out" }).click();
  await expect(heading(page)).toHaveText("This browser is signed out");
  await expect(page.getByText("remove this browser from its list")).toBeVisible();
  await expect.poll(() => storage(page), OFTEN).toEqual([]);

  await node.start();
  await page.reload();
  await expect(page.getByPlaceholder("ABCD-EFGH")).toBeVisible();
});
