// Unread, read and online follow the person, and a first message stands in the list.
import type { Page } from "@playwright/test";
import { expect, type KukuriNode, type Nodes, OFTEN, PHONE, test } from "./nodes";
import { composer, postTexts } from "./page";

const topic = "family";
const row = (page: Page, name: string) => page.locator(".list-scroll .row", { hasText: name });
const dot = (page: Page) => page.locator(".head-status");

const viewAt = async (node: KukuriNode) =>
  (await node.request("status", {})).topics.find(({ name }) => name === topic);
const unreadAt = async (node: KukuriNode) => (await viewAt(node))?.unread;

async function write(node: KukuriNode, count: number): Promise<void> {
  for (let n = 1; n <= count; n += 1) await node.request("post", { topic, text: `post ${n}.` });
}

/** Mika writes `history` posts in a private topic, and then Ken joins it. */
async function family(nodes: Nodes, history = 0): Promise<[KukuriNode, KukuriNode]> {
  const [mika, ken] = await nodes.pair();
  await mika.request("topic.create", { name: topic });
  await write(mika, history);
  const { ticket } = await mika.request("topic.invite", { topic, once: true });
  await ken.request("topic.accept", { ticket });
  await expect.poll(() => viewAt(ken), OFTEN).toMatchObject({ standing: "in", posts: history });
  return [mika, ken];
}

test.use(PHONE);

test("a screen that nobody uses reads nothing and is not online", async ({
  page: ken,
  browser,
  nodes,
}) => {
  const [mikasNode, kensNode] = await family(nodes);
  const mikasPhone = await browser.newContext(PHONE);
  const mika = await mikasPhone.newPage();
  await mikasNode.signIn(mika);
  await row(mika, topic).tap();
  await expect(dot(mika)).toHaveText("2 people");

  await ken.clock.install();
  await kensNode.signIn(ken);
  await row(ken, topic).tap();
  await expect(dot(mika)).toContainText("1 online");
  await ken.clock.fastForward(61_000);
  await expect(dot(mika)).toHaveText("2 people");

  await write(mikasNode, 2);
  await expect(postTexts(ken)).toHaveCount(2);
  await expect(ken).toHaveTitle(/^\(2\) /);
  await ken.clock.runFor(5_000);
  expect(await unreadAt(kensNode)).toBe(2);
  await expect(mika.locator(".delivery-remark")).toHaveCount(0);

  await ken.locator("[data-composer]").tap();
  await expect(mika.locator(".delivery-remark")).toHaveText("Read by 1");
  await expect(ken).toHaveTitle(/^family/i);

  await mika.goto(`${mikasNode.url}/#/settings`);
  await mika.getByRole("button", { name: "Privacy" }).tap();
  await mika.getByRole("switch", { name: "Read marks" }).tap();
  await expect
    .poll(() => mikasNode.request("presence", {}), OFTEN)
    .toMatchObject({ shares_reading: false, read: [] });
  await mikasPhone.close();
});

test("half of 120 posts keeps the place and the count @long", async ({ page, nodes }) => {
  const [mika, ken] = await family(nodes);
  await write(mika, 120);
  await expect.poll(() => unreadAt(ken), OFTEN).toBe(120);
  await page.addInitScript(() => {
    navigator.setAppBadge = (count) => {
      document.documentElement.dataset["badge"] = String(count);
      return Promise.resolve();
    };
  });
  await ken.signIn(page);
  await expect(row(page, topic).locator(".count")).toContainText("99+");
  await expect(page.locator(".tab-bar .list-badge")).toHaveAttribute("data-count", "99+");
  await expect(page).toHaveTitle(/^\(99\+\) /);
  await expect(page.locator("html")).toHaveAttribute("data-badge", "120");

  await row(page, topic).tap();
  const post = (n: number) => postTexts(page).filter({ hasText: `post ${n}.` });
  await expect(post(1)).toBeInViewport();
  await expect(async () => {
    await page.locator(".feed-scroll").evaluate((feed) => (feed.scrollTop += 150));
    await expect(post(60)).toBeInViewport({ timeout: 100 });
  }).toPass(OFTEN);
  await page.goBack();
  await expect.poll(() => unreadAt(ken), OFTEN).toBeLessThan(65);
  const left = await unreadAt(ken);
  expect(left).toBeGreaterThan(50);
  await expect(row(page, topic).locator(".count")).toContainText(String(left));

  await row(page, topic).tap();
  await expect(post(55)).toBeInViewport();
  await page.locator(".below button").tap();
  await expect.poll(() => unreadAt(ken), OFTEN).toBe(0);
  await expect(post(120)).toBeInViewport();
});

test("a new member opens at the end @long", async ({ page, nodes }) => {
  const [, ken] = await family(nodes, 60);
  await ken.signIn(page);
  await row(page, topic).tap();
  await expect(postTexts(page).filter({ hasText: "post 60." })).toBeInViewport();
  await expect.poll(() => unreadAt(ken), OFTEN).toBe(0);
});

test("a first message of a fellow member stands in the list", async ({ page, nodes }) => {
  const [mika, ken] = await family(nodes);
  await ken.signIn(page);
  const person = (await ken.request("status", {})).author.pubkey;
  const talk = await mika.request("talk", { person });
  await mika.request("post", { topic: talk.name, text: "What shall we give Yui?" });
  const first = row(page, "What shall we give Yui?");
  await expect(first).toContainText("Mika");
  await expect(page).toHaveTitle(/^\(1\) /);

  // It can be read also while nobody is there to let Ken in.
  await mika.stop();
  await first.tap();
  await expect(page.locator(".first-messages .post-text")).toHaveText("What shall we give Yui?");
  await mika.start();
  await expect(postTexts(page)).toHaveText(["What shall we give Yui?"]);
});

test("first messages are read and answered while their sender is away @long", async ({
  page,
  nodes,
}) => {
  const [mika, ken] = await family(nodes);
  await ken.signIn(page);
  const person = (await ken.request("status", {})).author.pubkey;
  const talk = await mika.request("talk", { person });
  await mika.request("post", { topic: talk.name, text: "Are you well?" });
  await mika.request("post", { topic: talk.name, text: "Dinner on Sunday?" });
  const request = row(page, "Dinner on Sunday?");
  await expect(request).toBeVisible();
  await mika.stop();

  await request.tap();
  const lines = page.locator(".first-messages .post-text");
  await expect(lines).toHaveText(["Are you well?", "Dinner on Sunday?"]);
  await expect(page).not.toHaveTitle(/^\(\d+\) /);
  await composer(page).fill("Yes, at six.");
  await page.keyboard.press("Control+Enter");
  const all = ["Are you well?", "Dinner on Sunday?", "Yes, at six."];
  await expect(lines).toHaveText(all);
  await page.reload();
  await expect(lines).toHaveText(all);

  await mika.start();
  await expect(postTexts(page)).toHaveText(all);
  await expect(lines).toHaveCount(0);
  const posts = async () => (await mika.request("status", {})).topics.find((it) => it.talk)?.posts;
  await expect.poll(posts, OFTEN).toBe(3);
});
