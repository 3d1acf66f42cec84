// Posts that arrive behind the read mark are unread, and own posts that are dated ahead are sent again.
import type { Page } from "@playwright/test";
import { expect, type KukuriNode, type Nodes, OFTEN, PHONE, test } from "./nodes";
import { postTexts, storedTexts } from "./page";

const topic = "lobby";
const row = (page: Page, name: string) => page.locator(".list-scroll .row", { hasText: name });
const post = (page: Page, text: string) => postTexts(page).filter({ hasText: text });
const line = (page: Page) => page.getByRole("button", { name: /earlier messages? arrived/ });

const viewAt = async (node: KukuriNode, name = topic) =>
  (await node.request("status", {})).topics.find((one) => one.name === name);

/** Waits until the node counts so many unread posts, and so many late ones among them. */
async function expectCounts(node: KukuriNode, unread: number, late: number, name = topic) {
  const counts = async () => {
    const view = await viewAt(node, name);
    return { unread: view?.unread, late: view?.late ?? 0 };
  };
  await expect.poll(counts, OFTEN).toEqual({ unread, late });
}

/** Writes posts that are higher than a screen together, and returns the id of the last. */
async function fillScreen(node: KukuriNode, label: string): Promise<string> {
  let id = "";
  for (let n = 1; n <= 5; n += 1) {
    const text = `${label} ${n}.${"\nmore".repeat(9)}`;
    id = (await node.request("post", { topic, text })).event.id;
  }
  return id;
}

/**
 * Oma, whom nobody reaches, writes each text, and after each Ken fills a screen. Mika has read all of
 * Ken's posts. `arrive` lets Oma's node find Mika's.
 */
async function writtenOffline(nodes: Nodes, ...texts: string[]) {
  const [mika, ken] = await nodes.pair();
  const oma = await nodes.start({ name: "Oma", topics: [topic] });
  let newest = "";
  for (const [round, text] of texts.entries()) {
    await oma.request("post", { topic, text });
    newest = await fillScreen(ken, `round ${round + 1} post`);
  }
  await expectCounts(mika, 5 * texts.length, 0);
  await mika.request("mark_read", { topic, up_to: newest });
  const arrive = async () => {
    oma.settings["network.peers"] = await mika.spec();
    await oma.restart();
    await expectCounts(mika, texts.length, texts.length);
  };
  return { mika, ken, arrive };
}

test("late posts stay unread until the line has led to them", async ({ page, nodes }) => {
  const { mika, ken, arrive } = await writtenOffline(nodes, "please call me", "@Mika it is urgent");
  await arrive();
  await mika.signIn(page);
  await expect(line(page)).toHaveText("2 earlier messages arrived");
  await expect(post(page, "round 2 post 5.")).toBeInViewport();

  // Reading a new post moves the mark and clears nothing else.
  await ken.request("post", { topic, text: "anybody here?" });
  await expect(post(page, "anybody here?")).toBeInViewport();
  await expectCounts(mika, 2, 2);
  await expect(row(page, topic).locator(".count")).toContainText("@2");
  await expect(page).toHaveTitle(/^\(1\) /);

  await line(page).click();
  await expect(page.locator(".post-found")).toContainText("please call me");
  await expect(post(page, "please call me")).toBeInViewport();
  await expectCounts(mika, 1, 1);
  await expect(line(page)).toHaveText("1 earlier message arrived");

  await line(page).press("Enter");
  await expect(post(page, "it is urgent")).toBeInViewport();
  await expectCounts(mika, 0, 0);
  await expect(line(page)).toHaveCount(0);
  await expect(row(page, topic).locator(".count")).toHaveCount(0);
  await expect(page).not.toHaveTitle(/^\(/);
});

test("the line comes and is dismissed without moving the posts @long", async ({ page, nodes }) => {
  const { mika, arrive } = await writtenOffline(nodes, "please call me");
  await mika.signIn(page);
  const last = post(page, "round 1 post 5.");
  await expect(last).toBeInViewport({ ratio: 1 });
  const frame = await page.locator(".feed-scroll").boundingBox();
  await arrive();
  await expect(line(page)).toBeVisible();
  await expect(last).toBeInViewport({ ratio: 1 });
  expect(await page.locator(".feed-scroll").boundingBox()).toEqual(frame);

  await page.getByRole("button", { name: "Dismiss and mark as read" }).click();
  await expectCounts(mika, 0, 0);
  await expect(line(page)).toHaveCount(0);
  await expect(last).toBeInViewport({ ratio: 1 });
});

test("Mark as read clears late posts @long", async ({ page, nodes }) => {
  const { mika, arrive } = await writtenOffline(nodes, "please call me");
  await arrive();
  await mika.signIn(page);
  await expect(line(page)).toBeVisible();
  await row(page, topic).click({ button: "right" });
  await page.getByRole("menuitem", { name: "Mark as read" }).click();
  await expectCounts(mika, 0, 0);
  await expect(line(page)).toHaveCount(0);
});

test("a post that is dated ahead hinders no reading, and is sent again by itself @long", async ({
  page,
  nodes,
}) => {
  const [mika, ken] = await nodes.pair();
  await ken.stop();
  mika.clockShift = "+365d";
  await mika.restart();
  const old = (await mika.request("post", { topic, text: "from next year" })).event.id;
  mika.clockShift = null;
  await mika.restart();
  await mika.signIn(page);
  await expect(postTexts(page)).toHaveText(["from next year"]);

  await ken.start();
  await mika.meet(ken, topic);
  await expect.poll(() => storedTexts(ken), OFTEN).toEqual(["from next year"]);
  await expect(page.locator(`article[data-id="${old}"]`)).toHaveCount(0);
  await expect(page.locator(".notice", { hasText: "dated in the future" })).toHaveCount(0);
  await ken.request("post", { topic, text: "today" });
  await expect(postTexts(page)).toHaveText(["from next year", "today"]);
  await expectCounts(mika, 0, 0);

  // The mark did not go to next year: a new post is unread, and not late.
  await page.close();
  await ken.request("post", { topic, text: "later today" });
  await expectCounts(mika, 1, 0);
});

test.describe("on a phone", () => {
  test.use(PHONE);

  test("the line reads the page of a late post in a private topic @long", async ({
    page,
    nodes,
  }) => {
    const name = "family";
    const [mika, ken] = await nodes.pair();
    await mika.request("topic.create", { name });
    const { ticket } = await mika.request("topic.invite", { topic: name, once: true });
    await ken.request("topic.accept", { ticket });
    await expect.poll(() => viewAt(ken, name), OFTEN).toMatchObject({ standing: "in" });
    await mika.stop();
    await ken.request("post", { topic: name, text: "please call me" });
    await ken.stop();
    await mika.start();
    // More than the page with which a topic opens.
    let newest = "";
    for (let n = 1; n <= 210; n += 1) {
      newest = (await mika.request("post", { topic: name, text: `post ${n}.` })).event.id;
    }
    await mika.request("mark_read", { topic: name, up_to: newest });
    await ken.start();
    await expectCounts(mika, 1, 1, name);

    await mika.signIn(page);
    await expect(row(page, name).locator(".count")).toContainText("1");
    await expect(page).toHaveTitle(/^\(1\) /);
    await row(page, name).tap();
    await expect(post(page, "post 210.")).toBeInViewport();
    await expect(line(page)).toBeInViewport({ ratio: 1 });
    await line(page).tap();
    await expect(post(page, "please call me")).toBeInViewport();
    await expectCounts(mika, 0, 0, name);
    await expect(page).not.toHaveTitle(/^\(/);
  });
});

test("the mark of a post follows its edit and its deletion @long", async ({ page, nodes }) => {
  const [mika, ken] = await nodes.pair();
  const { id } = (await mika.request("post", { topic, text: "Meet at five" })).event;
  await mika.signIn(page);
  const mark = page.locator(`article[data-id="${id}"] .delivery`);
  await expect(mark).toHaveAttribute("data-state", /somebody|everybody/);

  await ken.stop();
  await mika.request("edit", { topic, id, text: "Meet at three" });
  await expect(mark).toHaveAttribute("data-state", "waiting");
  await ken.start();
  await mika.meet(ken, topic);
  await expect(mark).toHaveAttribute("data-state", /somebody|everybody/);

  await ken.stop();
  await mika.request("delete", { topic, id });
  await expect(mark).toHaveAttribute("data-state", "waiting");
  await ken.start();
  await mika.meet(ken, topic);
  await expect(mark).toHaveCount(0);
});
