// The page shows what is so now: after its node was away, and after changes that were made elsewhere.
import type { Page } from "@playwright/test";
import { expect, type KukuriNode, type Nodes, OFTEN, PHONE, test } from "./nodes";
import { composer, heading, postTexts, write } from "./page";

const topic = "family";
const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true });
const dialog = (page: Page) => page.getByRole("dialog");
const row = (page: Page, name: string) => page.locator(".list .row", { hasText: name });
const keyOf = async (node: KukuriNode) => (await node.request("status", {})).author.pubkey;
const viewOf = async (node: KukuriNode) =>
  (await node.request("topic.list", {})).find(({ name }) => name === topic);

async function family(nodes: Nodes): Promise<[KukuriNode, KukuriNode]> {
  const [mika, ken] = await nodes.pair();
  await mika.request("topic.create", { name: topic });
  const { ticket } = await mika.request("topic.invite", { topic });
  await ken.request("topic.accept", { ticket });
  await ken.meet(mika, topic);
  return [mika, ken];
}

async function openTopic(page: Page, node: KukuriNode, name: string): Promise<void> {
  await page.goto(node.url + (await node.pathOf(name)));
  await expect(composer(page)).toBeVisible();
}

async function comeBack(page: Page, node: KukuriNode): Promise<void> {
  await node.start();
  await page.evaluate(() => window.dispatchEvent(new Event("online")));
}

for (const [width, device] of Object.entries({
  desktop: { viewport: { width: 1280, height: 800 } },
  phone: PHONE,
})) {
  const isPhone = width === "phone";
  test.describe(`on a ${width}${isPhone ? " @long" : ""}`, () => {
    test.use(device);

    test("the profile recovers, and saves only what was changed", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      await node.request("set_profile", { name: "Mika", about: "I keep bees." });
      await node.signIn(page);
      await page.goto(`${node.url}/#/home`);
      // The page has loaded its other screens by then.
      await expect(page.locator(".home")).toBeVisible();
      await node.stop();
      await page.goto(`${node.url}/#/settings`);
      if (isPhone) await page.locator(".settings-groups .row").first().click();
      await expect(page.locator(".you .notice-danger")).toBeVisible();
      await comeBack(page, node);
      await expect(page.locator("#own-about")).toHaveValue("I keep bees.");
      await expect(page.locator(".notice-danger")).toHaveCount(0);

      await page.locator("#own-about").fill("I keep bees and hens.");
      await node.request("set_profile", { name: "Mika Sato", about: "I keep bees." });
      await button(page, "Save").click();
      const author = await keyOf(node);
      await expect
        .poll(() => node.request("profile", { author }), OFTEN)
        .toMatchObject({ author: { name: "Mika Sato" }, about: "I keep bees and hens." });
      await expect(page.locator("#own-name")).toHaveValue("Mika Sato");
    });

    test("a reader far up sees what changed while the node was away", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      const ids: string[] = [];
      for (let n = 0; n < 320; n++) {
        ids.push((await node.request("post", { topic: "lobby", text: `Line ${n}.` })).event.id);
      }
      await node.signIn(page);
      await openTopic(page, node, "lobby");
      await expect(async () => {
        await page.locator(".feed-scroll").hover();
        await page.mouse.wheel(0, -50_000);
        await expect(page.getByText("Line 1.", { exact: true })).toBeVisible({ timeout: 500 });
      }).toPass();
      await page.context().setOffline(true);
      await node.restart();
      await node.request("edit", { topic: "lobby", id: ids[1] ?? "", text: "Corrected." });
      await node.request("delete", { topic: "lobby", id: ids[2] ?? "" });
      await page.context().setOffline(false);
      await expect(postTexts(page).filter({ hasText: "Corrected." })).toBeInViewport();
      await expect(page.getByText("Line 2.", { exact: true })).toHaveCount(0);
    });

    test("Connection claims nothing while the node is away", async ({ page, nodes }) => {
      const [mika] = await family(nodes);
      await mika.signIn(page);
      await openTopic(page, mika, topic);
      await write(page, "Dinner at six");
      if (isPhone) await button(page, "Send").click();
      await expect(postTexts(page)).toHaveCount(1);
      await page.keyboard.press("Alt+3");
      const connection = page.locator(".connection");
      await expect(connection).toContainText("has reached everybody");
      await expect(connection).toContainText(/Ken.*connected/);
      await mika.stop();
      await expect(connection).not.toContainText(/connected|online|reached everybody/i);
      await page.keyboard.press("Alt+1");
      await write(page, "Or at seven");
      if (isPhone) await button(page, "Send").click();
      await page.keyboard.press("Alt+3");
      await expect(connection).toContainText("has not been sent yet");
      await comeBack(page, mika);
      await expect(connection).toContainText("has reached everybody");
    });

    test("dialogs undo nothing that somebody else has changed", async ({ page, nodes }) => {
      const [mika, ken] = await family(nodes);
      await mika.signIn(page);
      await openTopic(page, mika, topic);
      if (isPhone) await page.locator(".head-open").click();
      else await page.locator("main header").getByRole("button", { name: "More" }).click();
      await page
        .getByRole(isPhone ? "button" : "menuitem", { name: /^Disappearing messages/ })
        .click();
      await ken.request("topic.set_timer", { topic, duration_ms: 86_400_000 });
      await expect(page.getByRole("radio", { name: "1 day" })).toBeChecked();
      await button(page, "Save").click();
      await expect(dialog(page)).toHaveCount(0);
      expect(await viewOf(mika)).toMatchObject({ timer: { duration_ms: 86_400_000 } });

      await button(page, "Edit title and description").click();
      await dialog(page).getByLabel("Title", { exact: true }).fill("Sato Family");
      await dialog(page).getByLabel("Description", { exact: true }).fill("x".repeat(2001));
      await button(page, "Save").click();
      await expect(dialog(page)).toContainText("Too long: 2,001 of at most 2,000");
      await expect(dialog(page).getByLabel("Description", { exact: true })).toBeFocused();
      expect((await viewOf(mika))?.shared_title).toBeUndefined();
    });

    test("the values recover, and keep their line ends", async ({ page, nodes }) => {
      const mika = await nodes.start({ name: "Mika", topics: ["lobby"] });
      const lobby = { topic: "lobby" };
      const writes = [
        { key: "list", value: "milk\r\ntea\r\n" },
        { key: "motto", value: "Be kind" },
      ];
      await mika.request("kv.write", { ...lobby, writes });
      await mika.signIn(page);
      await openTopic(page, mika, "lobby");
      await page.keyboard.press("Alt+2");
      await expect(page.getByText("Be kind")).toBeVisible();

      await mika.stop();
      await page.locator("main").getByText("list", { exact: true }).click();
      await expect(page.locator(".notice-danger").last()).toBeVisible();
      await comeBack(page, mika);
      await expect(page.locator(".notice-danger")).toHaveCount(0);
      await page
        .getByRole("complementary")
        .getByRole("button", { name: "Change the value", exact: true })
        .click();
      await page.locator("#entry-text").fill("milk\nrice\ntea\n");
      await dialog(page).locator(".button-main").click();
      await expect
        .poll(() => mika.request("kv.get", { ...lobby, key: "list" }), OFTEN)
        .toMatchObject({ value: "milk\r\nrice\r\ntea\r\n" });
    });

    test("a draft is listed, and goes when another screen sends it", async ({
      page,
      browser,
      nodes,
    }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      await node.request("topic.create", { name: topic });
      await node.signIn(page);
      await openTopic(page, node, "lobby");
      await composer(page).fill("Who has a tent?");
      await openTopic(page, node, topic);
      await expect(page.getByText("Who has a tent?")).toHaveCount(0);
      await composer(page).fill("Dinner at six");
      await page.goto(`${node.url}/#/${isPhone ? "" : "home"}`);
      await expect(row(page, topic)).toContainText("Draft: Dinner at six");
      await expect(row(page, "lobby").getByRole("img", { name: "Draft" })).toBeVisible();
      await row(page, topic).click();
      await expect
        .poll(() => node.request("draft.get", { topic, thread: null }), OFTEN)
        .toBe("Dinner at six");
      const context = await browser.newContext(PHONE);
      const other = await context.newPage();
      await node.signIn(other);
      await openTopic(other, node, topic);
      await expect(composer(other)).toHaveValue("Dinner at six");
      await button(other, "Send").tap();
      await expect(postTexts(page)).toHaveText(["Dinner at six"]);
      await expect(composer(page)).toHaveValue("");
      await context.close();
    });

    test("the list has a draft that this page has never opened @long", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      await node.request("topic.create", { name: topic });
      await node.signIn(page);
      await page.goto(`${node.url}/#/${isPhone ? "" : "home"}`);
      await node.request("draft.set", { topic, thread: null, text: "Who has a tent?" });
      await expect(row(page, topic)).toContainText("Draft: Who has a tent?");
    });

    test("a value goes when a hidden person overwrites it @long", async ({ page, nodes }) => {
      const [mika, ken] = await nodes.pair();
      const lobby = { topic: "lobby" };
      await mika.request("community.set_founder", { ...lobby, founder: await keyOf(mika) });
      await mika.request("community.label", { ...lobby, people: [await keyOf(ken)], word: "hide" });
      await mika.request("kv.write", { ...lobby, writes: [{ key: "motto", value: "Be kind" }] });
      await mika.signIn(page);
      await openTopic(page, mika, "lobby");
      await page.keyboard.press("Alt+2");
      await expect(page.getByText("Be kind")).toBeVisible();
      const atKen = () => ken.request("kv.get", { ...lobby, key: "motto" });
      await expect.poll(atKen, OFTEN).not.toBeNull();
      await ken.request("kv.write", { ...lobby, writes: [{ key: "motto", value: "Buy now" }] });
      await expect(page.getByText(/Be kind|Buy now/)).toHaveCount(0);
    });

    test("an erased topic leaves the page", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      await node.request("topic.create", { name: topic });
      await node.request("post", { topic, text: "The key is under the mat" });
      await node.signIn(page);
      await openTopic(page, node, topic);
      await node.request("topic.leave", { topic });
      await expect(composer(page)).toHaveCount(0);
      await expect(postTexts(page)).toHaveCount(1);
      await node.request("topic.erase", { topic });
      await expect(page.locator("body")).not.toContainText(/under the mat|family/);
      await expect(row(page, "lobby")).toBeVisible();
    });

    test("a quick Enter opens a result of the words that were typed @long", async ({
      page,
      nodes,
    }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby", "birds"] });
      await node.request("post", { topic: "lobby", text: "A pot of tea" });
      await node.request("post", { topic: "birds", text: "A grey heron" });
      await node.signIn(page);
      await page.goto(`${node.url}/#/search`);
      const field = page.locator(".search-field input");
      await field.fill("tea");
      await expect(page.locator(".search")).toContainText("A pot of tea");
      await field.fill("heron");
      await page.keyboard.press("Enter");
      await expect(page.locator(".post-found")).toContainText("A grey heron");
      await expect(heading(page)).toContainText("birds");
    });

    test("a reload after marking as unread reads no other topic @long", async ({ page, nodes }) => {
      const [mika, ken] = await family(nodes);
      await mika.request("post", { topic, text: "Dinner at six" });
      await mika.signIn(page);
      await openTopic(page, mika, topic);
      await ken.request("post", { topic: "lobby", text: "Hello" });
      await expect(row(page, "lobby")).toHaveClass(/row-unread/);
      if (isPhone) await page.goto(`${mika.url}/#/`);
      await row(page, topic).click({ button: "right" });
      await page.getByRole("menuitem", { name: "Mark as unread" }).click();
      await expect(row(page, topic)).toHaveClass(/row-unread/);
      await page.reload();
      await expect(page.locator(".list .row-unread")).toHaveCount(2);
      await expect(composer(page)).toHaveCount(0);
    });
  });
}
