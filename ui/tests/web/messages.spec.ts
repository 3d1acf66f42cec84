// Forwarding, pins and notes to oneself, between real nodes.
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { Fingers } from "../fingers";
import { expect, PHONE, test, type KukuriNode, type Nodes } from "./nodes";
import { heading, storedPosts, write } from "./page";

const PHOTO = join(import.meta.dirname, "../../pictures/large-view.png");

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const item = (page: Page, name: string) => page.getByRole("menuitem", { name, exact: true });
const post = (page: Page, text: string) => page.locator("main article", { hasText: text });
const bar = (page: Page) => page.locator(".pinned-post");
const target = (page: Page, name: string) =>
  page.locator(".forward-targets button", { hasText: name });
const confirm = (page: Page) => page.locator(".dialog-foot button").last();

/** Mika and Ken in `lobby` and in `family`. Neither fetches a file unasked. */
async function family(nodes: Nodes): Promise<[KukuriNode, KukuriNode]> {
  const [mika, ken] = await nodes.pair({ "files.fetch": "asked" });
  await mika.request("topic.create", { name: "family" });
  const { ticket } = await mika.request("topic.invite", { topic: "family" });
  await ken.request("topic.accept", { ticket });
  await ken.meet(mika, "family");
  return [mika, ken];
}

const say = async (node: KukuriNode, text: string) =>
  (await node.request("post", { topic: "family", text })).event.id;

test("pins follow their posts, and a private post goes public only when confirmed", async ({
  page,
  nodes,
}) => {
  const [mika, ken] = await family(nodes);
  const door = await say(ken, "The door code is 1234");
  await ken.json("post", "family", "At the lake", "--attach", PHOTO, "--wait", "0");
  await mika.signIn(page);
  await page.locator("nav .row", { hasText: "family" }).click();

  await ken.request("pin.set", { topic: "family", id: door, is_pinned: true });
  await expect(bar(page)).toContainText("The door code is 1234");
  await post(page, "At the lake").locator(".post-text").click({ button: "right" });
  await page.getByRole("menuitem", { name: "More" }).click();
  await item(page, "Pin").click();
  await expect(bar(page)).toContainText("1 of 2 At the lake");
  await expect.poll(() => ken.request("pin.list", { topic: "family" })).toHaveLength(2);
  await bar(page).click();
  await expect(post(page, "At the lake")).toHaveClass(/post-found/);
  await ken.request("edit", { topic: "family", id: door, text: "The door code is 9876" });
  await expect(bar(page)).toContainText("2 of 2 The door code is 9876");
  await ken.request("delete", { topic: "family", id: door });
  await expect(bar(page)).toHaveText("Pinned message At the lake");

  await post(page, "At the lake").locator(".post-text").click({ button: "right" });
  await item(page, "Forward").click();
  await target(page, "lobby").click();
  await confirm(page).click();
  await expect(page.getByRole("dialog")).toContainText("Forward to a public topic?");
  expect(await storedPosts(mika)).toEqual([]);
  await confirm(page).click();
  await expect(page.getByRole("dialog")).toBeHidden();
  const copies = await storedPosts(mika);
  expect(copies).toMatchObject([{ author: { name: "Mika" }, files: [{ state: "here" }] }]);
  expect(copies[0]?.event.content).toContain("At the lake");
});

test.describe("on a phone", () => {
  test.use(PHONE);

  test("@long a message is pinned, and forwarded to the notes", async ({ page, nodes }) => {
    const [mika, ken] = await family(nodes);
    await say(ken, "Dinner is at seven");
    await mika.signIn(page);
    const fingers = await Fingers.on(page);
    await button(page, /^family/).tap();
    await fingers.hold(post(page, "Dinner"), page.locator(".sheet"));
    await page.locator(".sheet").getByRole("button", { name: "More" }).tap();
    await item(page, "Pin").tap();
    await expect(bar(page)).toContainText("Dinner is at seven");

    await fingers.hold(post(page, "Dinner"), page.locator(".sheet"));
    await item(page, "Forward").tap();
    await target(page, "lobby").tap();
    await confirm(page).tap();
    await expect(page.getByRole("dialog")).toContainText("Forward to a public topic?");
    await page.goBack();
    await expect(page.getByRole("dialog")).toBeHidden();

    await fingers.hold(post(page, "Dinner"), page.locator(".sheet"));
    await item(page, "Forward").tap();
    await target(page, "Notes to self").tap();
    await confirm(page).tap();
    await page.locator(".toast").getByRole("button", { name: "Open" }).tap();
    await expect(heading(page)).toHaveText("Notes to self");
    await expect(post(page, "Dinner")).toBeVisible();
    expect(await storedPosts(mika)).toEqual([]);
  });
});

test("@long the pencil starts the notes", async ({ page, nodes }) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.signIn(page);
  await page.locator("nav button:has(.lucide-square-pen)").click();
  await button(page, "Notes to self").click();
  await expect(heading(page)).toHaveText("Notes to self");
  await write(page, "Buy milk");
  await expect.poll(async () => (await node.run("note")).out).toContain("Buy milk");
});
