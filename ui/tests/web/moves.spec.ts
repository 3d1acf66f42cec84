// A member moves to a topic that its owner has recreated, between real nodes.
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, PHONE, test, type KukuriNode, type Nodes } from "./nodes";
import { composer, heading, postTexts, write } from "./page";

const PHOTO = join(import.meta.dirname, "../../pictures/large-view.png");

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const post = (page: Page, text: string) => page.locator("main article", { hasText: text });
const row = (page: Page, name: string) => page.locator(`nav bdi[title="${name}"]`);
const warning = (page: Page) => page.locator(".timeline-replaced");
const dialog = (page: Page) => page.getByRole("dialog");

/** Mika's `family`, with a thread and a photo, is on Ken's page. */
async function openFamily(page: Page, nodes: Nodes): Promise<[KukuriNode, KukuriNode]> {
  const [mika, ken] = await nodes.pair();
  await mika.request("topic.create", { name: "family" });
  const { ticket } = await mika.request("topic.invite", { topic: "family" });
  await ken.request("topic.accept", { ticket });
  await ken.meet(mika, "family");
  const { event } = await ken.request("post", { topic: "family", text: "Who brings the cake?" });
  await ken.request("post", { topic: "family", text: "I will", reply_to: event.id });
  await mika.json("post", "family", "At the lake", "--attach", PHOTO);
  await ken.signIn(page);
  await row(page, "family").click();
  await hasPicture(page, "main article");
  // Messages that Mika has not confirmed would give the move a question of its own.
  await expect.poll(() => ken.request("topic.unconfirmed", { topic: "family" })).toEqual([]);
  return [mika, ken];
}

const hasPicture = (page: Page, within: string) =>
  expect
    .poll(() =>
      page
        .locator(`${within} img`)
        .evaluateAll((all) => all.some((one) => (one as HTMLImageElement).naturalWidth > 32)),
    )
    .toBe(true);

async function remake(mika: KukuriNode) {
  const { topic_id } = await mika.request("topic.remake", { topic: "family" });
  return mika.request("topic.invite", { topic: `id:${topic_id}`, once: true });
}

/** From the warning to the invite's question. */
async function readInvite(page: Page, invite: { ticket: string; words: string }): Promise<void> {
  await warning(page).getByRole("button", { name: "Use an invite" }).click();
  await page.locator("#join-invite").fill(invite.ticket);
  await page.locator(".dialog-foot .button-main").click();
  await expect(dialog(page)).toContainText("you join it and then move");
  await expect(dialog(page).locator(".safety-words")).toHaveText(invite.words);
}

test("a member is warned, moves, reads the earlier posts, and goes back", async ({
  page,
  nodes,
}) => {
  const [mika] = await openFamily(page, nodes);
  const invite = await remake(mika);
  await expect(warning(page)).toContainText(/Mika. has recreated this topic/);
  await expect(composer(page)).toHaveCount(0);

  await readInvite(page, invite);
  await page.locator(".claims-tick input").check();
  await button(page, "Join and move").click();
  await expect(warning(page)).toHaveCount(0);
  await expect(heading(page)).toHaveText(/family$/);
  await expect(postTexts(page).first()).toHaveText("Who brings the cake?");
  await expect(page.locator("nav")).not.toContainText(/family-|Topics you left/);
  await write(page, "Here I am");
  const query = { topic: "family", limit: 1, before: null, author: null, roots: false };
  const newest = async () => (await mika.request("read", query)).posts[0];
  await expect.poll(async () => (await newest())?.event.content).toBe("Here I am");
  expect((await newest())?.earlier_topic_id).toBeUndefined();

  // A new page has nothing of the old topic in its memory.
  await page.reload();
  await hasPicture(page, "main article");
  await page.locator("#open-gallery").click();
  await hasPicture(page, "aside");
  const cake = post(page, "Who brings the cake?").first();
  await cake.locator(".post-text").click({ button: "right" });
  await expect(page.getByRole("menuitem", { name: "Copy text" })).toBeVisible();
  const writing = /^(Reply|React|Edit|Delete|Pin|Quote)/;
  await expect(page.getByRole("menuitem", { name: writing })).toHaveCount(0);
  await page.keyboard.press("Escape");
  await cake.locator(".replies").click();
  await expect(page.locator(".thread")).toContainText("I will");
  await expect(page.locator(".thread [data-composer]")).toHaveCount(0);
  await page.keyboard.press("Control+f");
  await page.keyboard.type("lake");
  await page.locator(".found-text", { hasText: "At the lake" }).click();
  await expect(post(page, "At the lake")).toBeVisible();

  await row(page, "family").click();
  await page.reload();
  await button(page, "Undo the move").click();
  await dialog(page).getByRole("button", { name: "Undo the move" }).click();
  await expect(post(page, "Here I am")).toHaveCount(0);
  await expect(heading(page)).toHaveText(/family$/);
  await row(page, "family-2").click();
  await expect(postTexts(page)).toHaveText(["Here I am"]);
  await button(page, "Move here from the old topic").click();
  await dialog(page).getByRole("button", { name: "Move", exact: true }).click();
  await expect(post(page, "At the lake")).toBeVisible();
});

test("a member who stays can write, and follows a move on another screen @long", async ({
  page,
  nodes,
}) => {
  const [mika, ken] = await openFamily(page, nodes);
  const { ticket } = await remake(mika);
  await warning(page).getByRole("button", { name: "Stay" }).click();
  await write(page, "Still here");
  await expect(post(page, "Still here")).toBeVisible();

  const { id } = await ken.request("topic.accept", { ticket });
  const move = () => ken.request("topic.move", { topic: `id:${id}` }).then(Boolean, () => false);
  await expect.poll(move).toBe(true);
  await expect(page).toHaveURL(new RegExp(id));
  await expect(composer(page)).toBeVisible();
});

test.describe("on a phone", () => {
  test.use(PHONE);

  test("the warning leads back to a question that was closed @long", async ({ page, nodes }) => {
    const [mika, ken] = await openFamily(page, nodes);
    await readInvite(page, await remake(mika));
    await button(page, "Join without checking").click();
    await expect(dialog(page)).toContainText("Move to the new topic?");
    await dialog(page).getByRole("button", { name: "Close" }).click();
    await page.goto(ken.url + (await ken.pathOf("family")));
    await warning(page).getByRole("button", { name: "Move" }).click();
    await dialog(page).getByRole("button", { name: "Move", exact: true }).click();
    await expect(composer(page)).toBeVisible();
    await expect(post(page, "At the lake")).toBeVisible();
  });
});
