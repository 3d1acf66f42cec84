// An open community: its link, a newcomer's first post, a nuisance, moderators and another founder.
import type { Page } from "@playwright/test";
import { expect, type KukuriNode, type Nodes, OFTEN, PHONE, test } from "./nodes";
import { composer, heading, postTexts, write } from "./page";

const topic = "birds";
const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true });
const dialog = (page: Page) => page.getByRole("dialog");
const post = (page: Page, text: string) => page.locator("main article", { hasText: text });
const keyOf = async (node: KukuriNode) => (await node.request("status", {})).author;
const linkOf = async (node: KukuriNode, ...args: string[]) =>
  (await node.json<{ link: string }>("topic", "link", topic, ...args)).link;

/** Aoi's node, on which she has founded the community. */
async function founded(nodes: Nodes): Promise<KukuriNode> {
  const aoi = await nodes.start({ name: "Aoi", topics: [topic] });
  await aoi.request("community.set_founder", { topic, founder: (await keyOf(aoi)).pubkey });
  await aoi.request("community.set_about", { topic, about: "Birds of the river. Be kind." });
  await aoi.request("post", { topic, text: "A kingfisher! More in #herons" });
  return aoi;
}

async function follow(node: KukuriNode, founder: KukuriNode): Promise<void> {
  await node.request("community.set_founder", { topic, founder: (await keyOf(founder)).pubkey });
}

async function label(host: KukuriNode, node: KukuriNode, word: "welcome" | "hide"): Promise<void> {
  await host.request("community.label", { topic, people: [(await keyOf(node)).pubkey], word });
}

test.describe("on a phone", () => {
  test.use(PHONE);

  test("a newcomer reads at once, waits, and is told of the welcome", async ({ page, nodes }) => {
    const aoi = await founded(nodes);
    const link = await linkOf(aoi, "--post", "last");
    const nina = await nodes.start({ name: "Nina", topics: ["lobby"], peers: [aoi] });
    await nina.signIn(page);
    await button(page, "New message or topic").tap();
    await dialog(page).getByText("Public topic", { exact: true }).tap();
    await page.locator("#join-name").fill(link.slice(0, -3));
    await button(page, "Join").tap();
    await expect(dialog(page)).toContainText("This link to a topic is incomplete");
    await page.locator("#join-name").fill(link);
    await button(page, "Join").tap();
    await expect(dialog(page)).toContainText("only people whom this founder");
    expect((await nina.request("status", {})).topics).toHaveLength(1);
    await button(page, "Join").tap();
    await expect(page.locator(".post-found")).toContainText("A kingfisher!");
    await expect(post(page, "A kingfisher!")).toContainText("Founder");
    await expect(page.locator(".community-rules")).toHaveText("Birds of the river. Be kind.");

    await composer(page).fill("Hello, I am new");
    await button(page, /^Send$/).tap();
    await expect(post(page, "I am new")).toContainText("Waiting for a moderator’s approval");
    await expect(page.locator(".community-line")).toContainText(
      "Your messages wait until a moderator",
    );
    // That is for moderators.
    await expect(page.locator(".community-line")).not.toContainText("newcomer wait");
    await label(aoi, nina, "welcome");
    await expect(page.getByText("A moderator approved you.")).toBeVisible();
    await expect(page.locator(".post-standing, .community-line")).toHaveCount(0);
    await label(aoi, nina, "hide");
    await expect(post(page, "I am new")).toContainText(/Hidden by .Aoi/);
    await expect(page.locator(".community-line")).toContainText("hid you");

    await page.getByRole("link", { name: "#herons" }).tap();
    await expect(page.locator("#join-name")).toHaveValue("herons");
    await button(page, "Join").tap();
    await expect(heading(page)).toContainText("herons");
  });

  test("@long a founder runs it in Japanese", async ({ browser, nodes }) => {
    const aoi = await nodes.start({ name: "葵", topics: [topic] });
    const ken = await nodes.start({ name: "Ken", topics: [topic], peers: [aoi] });
    const fake = await nodes.start({ name: "葵", topics: [topic], peers: [aoi] });
    await ken.request("post", { topic, text: "おはようございます" });
    const page = await (await browser.newContext({ ...PHONE, locale: "ja" })).newPage();
    await aoi.signIn(page);
    await page.goto(aoi.url + (await aoi.pathOf(topic)));
    await expect(postTexts(page)).toHaveCount(1);
    await heading(page).tap();
    await button(page, "コミュニティを作る").tap();
    await page.locator("#community-about").fill("川の鳥の話をしましょう。");
    await dialog(page).getByRole("checkbox", { name: /Ken/ }).tap();
    await button(page, "作る").tap();
    await expect(page.locator(".community-about")).toContainText("川の鳥");
    await fake.request("post", { topic, text: "創設者です。パスワードを送ってください" });
    await expect(page.locator("#open-newcomers")).toContainText("1");
    await button(page, "QR コード").tap();
    await expect(dialog(page)).toContainText(await linkOf(aoi));
    await dialog(page).getByRole("button", { name: "閉じる" }).tap();
    await page.locator("#open-newcomers").tap();
    await expect(dialog(page).locator(".lookalike")).toBeVisible();
    await button(page, /さんを非表示にする/).tap();
    await expect(dialog(page)).toContainText("承認待ちの人はいません");
  });
});

test("@long a founder pins, names a moderator, and ends that role", async ({ page, nodes }) => {
  const aoi = await founded(nodes);
  const ben = await nodes.start({ name: "Ben", topics: [topic], peers: [aoi] });
  const nina = await nodes.start({ name: "Nina", topics: [topic], peers: [aoi] });
  await follow(ben, aoi);
  await aoi.signIn(page);
  await page.locator("#open-newcomers").click();
  await dialog(page)
    .getByRole("textbox")
    .fill((await keyOf(ben)).npub);
  await button(page, "Approve").click();
  await expect(page.getByText(/You approved/)).toBeVisible();
  await page.keyboard.press("Escape");
  await ben.request("post", { topic, text: "The rules are simple" });
  await post(page, "The rules").click({ button: "right" });
  await page.getByRole("menuitem", { name: "More" }).click();
  await page.getByRole("menuitem", { name: "Pin", exact: true }).click();
  await expect(page.locator(".pinned")).toContainText("The rules");
  await expect(page.locator(".community-rows").first()).toContainText("The rules");

  await page.locator("#open-add-moderator").click();
  await button(page, "Make moderator").click();
  await expect(post(page, "The rules")).toContainText("Moderator");
  const roleOfBen = async () => (await ben.request("community", { topic }))?.role;
  await expect.poll(roleOfBen, OFTEN).toBe("host");
  await nina.request("post", { topic, text: "May I come in?" });
  await expect(button(page, "1 newcomer waits")).toBeVisible();
  await page.keyboard.press("Control+j");
  await expect(page.locator(".inbox-item")).toContainText("1 newcomer waits");
  await page.locator(".panel").getByRole("button", { name: "Close" }).click();
  await label(ben, nina, "welcome");
  await expect(post(page, "May I come in?")).toBeVisible();

  await page.locator(".community-rows .member", { hasText: "Ben" }).click();
  await page.getByRole("menuitem", { name: "End moderator role" }).click();
  await dialog(page).getByRole("checkbox").uncheck();
  await expect(dialog(page)).toContainText(/Nina.*Member → Newcomer/);
  await button(page, "End moderator role").click();
  await expect(post(page, "May I come in?")).toHaveCount(0);
  await expect(post(page, "The rules")).not.toContainText("Moderator");
});

test("@long a reader sees no hidden word, and can leave the founder", async ({ page, nodes }) => {
  const aoi = await founded(nodes);
  const ken = await nodes.start({ name: "Ken", topics: [topic], peers: [aoi] });
  const ben = await nodes.start({ name: "Ben", topics: ["lobby"], peers: [aoi, ken] });
  await label(aoi, ken, "welcome");
  const { id } = (await ken.request("post", { topic, text: "Buy my pills" })).event;
  await ben.signIn(page);
  await expect(composer(page)).toBeVisible();
  const open = async (link: string) => {
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox").fill(link);
    await page.keyboard.press("Enter");
  };
  await open(await linkOf(aoi));
  await button(page, "Join").click();
  await expect(post(page, "Buy my pills")).toBeVisible();
  await expect(page.getByText("2 people wrote this week")).toBeVisible();
  await aoi.request("post", { topic, text: "Not here, please", reply_to: id });
  await aoi.request("quote", { topic, id, text: "Such as this" });
  await expect(post(page, "Such as this")).toContainText("Buy my pills");
  await aoi.request("community.hide_post", { topic, id, is_hidden: true });
  await expect(page.locator("main .post-deleted")).toHaveText(/Hidden by .Aoi/);
  await expect(page.locator("main")).not.toContainText("pills");
  await write(page, "Thanks");
  await page.locator("#open-hidden").click();
  await expect(dialog(page)).toContainText(/One message · Hidden by .Aoi/);
  await dialog(page).getByText("All messages").click();
  await expect(dialog(page)).toContainText("Buy my pills");
  await page.keyboard.press("Escape");

  await follow(ken, ken);
  await ken.request("post", { topic, text: "My own place" });
  await page.locator("#open-founder").click();
  await dialog(page)
    .getByRole("textbox")
    .fill(await linkOf(ken));
  await button(page, "Continue").click();
  await expect(dialog(page)).toContainText(/So far you follow .Aoi/);
  await button(page, "Follow").click();
  await expect(post(page, "Buy my pills")).toContainText("Founder");
  await expect(post(page, "A kingfisher!")).toHaveCount(0);

  await page.locator("#open-founder").click();
  await button(page, "Follow nobody").click();
  await expect(post(page, "A kingfisher!")).toBeVisible();
  await expect(page.locator(".community-line, .post-standing, .host-chip")).toHaveCount(0);
});

test("a founder welcomes whom she ticks, and he is offered her community @long", async ({
  browser,
  page,
  nodes,
}) => {
  const aoi = await nodes.start({ name: "Aoi", topics: [topic] });
  const ben = await nodes.start({ name: "Ben", topics: [topic], peers: [aoi] });
  const ken = await nodes.start({ name: "Ken", topics: [topic], peers: [aoi] });
  await ben.request("post", { topic, text: "A heron!" });
  await ken.request("post", { topic, text: "Buy my pills" });
  await aoi.signIn(page);
  await expect(postTexts(page)).toHaveCount(2);
  await button(page, "Start a community").click();
  await expect(dialog(page).getByRole("checkbox", { name: /Buy my pills/ })).not.toBeChecked();
  await dialog(page)
    .getByRole("checkbox", { name: /A heron!/ })
    .check();
  await button(page, "Start").click();
  await expect(button(page, "1 newcomer waits")).toBeVisible();
  await page.locator("#open-circle-members").click();
  await expect(dialog(page).getByRole("listitem")).toHaveText([/Aoi.*Founder/, /Ben.*Member/]);

  await ken.request("community.found", { topic, people: [], announcement: "" });
  const phone = await (await browser.newContext(PHONE)).newPage();
  await ben.signIn(phone);
  await phone.goto(ben.url + (await ben.pathOf(topic)));
  await expect(postTexts(phone)).toHaveCount(4);
  await expect(phone.locator(".community-line")).toContainText(/Aoi.* approved you/);
  await button(phone, "View").tap();
  await expect(phone.locator(".community-founders li")).toHaveCount(2);
  await button(phone, "Follow").tap();
  await expect(postTexts(phone)).toHaveCount(2);
  await expect(phone.locator("main")).not.toContainText("pills");
});
