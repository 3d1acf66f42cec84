// What is typed or deleted stays nowhere on a page: drafts, open views of a deleted message, and the browser's files.
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium, type Page } from "@playwright/test";
import { expect, OFTEN, test } from "./nodes";
import { composer, openLobby, postTexts, storedInBrowser, storedPosts, write } from "./page";

const ICON = readFileSync(join(import.meta.dirname, "../../public/icon-192.png"));

/** A decoder ignores what follows a picture. */
const photo = (n: number) => ({
  name: `photo-${String(n)}.png`,
  mimeType: "image/png",
  buffer: Buffer.concat([ICON, randomBytes(8)]),
});

async function sendPhotos(page: Page, text: string, count: number): Promise<void> {
  const opened = page.waitForEvent("filechooser");
  await page.locator(".composer-clip").click();
  await (await opened).setFiles(Array.from({ length: count }, (_, n) => photo(n)));
  await expect(page.locator(".tile")).toHaveCount(count);
  await write(page, text);
  await expect(page.locator(".tile")).toHaveCount(0);
}

test("a draft in a topic with a timer outlasts a reload, and goes when it is sent @long", async ({
  page,
  nodes,
}) => {
  const topic = "family";
  const node = await nodes.start({ name: "Mika" });
  await node.request("topic.create", { name: topic });
  await node.request("topic.set_timer", { topic, duration_ms: 86_400_000 });
  await node.signIn(page);
  const atNode = () => expect.poll(() => node.request("draft.get", { topic, thread: null }), OFTEN);
  await expect(page.locator(".timer-line")).toBeVisible();
  await composer(page).fill("Dear heron");
  await atNode().toBe("Dear heron");
  expect(await storedInBrowser(page)).not.toContain("heron");
  await page.reload();
  await expect(composer(page)).toHaveValue("Dear heron");

  // This time the node does not get it before the reload.
  await node.stop();
  await composer(page).fill("Dear heron, and more");
  await page.goto("about:blank");
  await node.start();
  await page.goBack();
  await expect(composer(page)).toHaveValue("Dear heron, and more");
  await atNode().toBe("Dear heron, and more");

  await composer(page).press("Enter");
  await expect(postTexts(page)).toHaveText(["Dear heron, and more"]);
  await atNode().toBe("");
  await expect.poll(() => storedInBrowser(page), OFTEN).not.toContain("heron");
});

test("a deleted message leaves the reply bar, the large picture and the results", async ({
  page,
  nodes,
}) => {
  const topic = "lobby";
  const node = await openLobby(page, nodes);
  const path = join(node.folder, "photo.png");
  writeFileSync(path, ICON);
  const post = async (text: string) => {
    await node.json("post", topic, text, "--attach", path, "--wait", "0");
    const id = (await storedPosts(node)).at(-1)?.event.id ?? "";
    return () => node.request("delete", { topic, id });
  };
  const row = (text: string) => page.locator("main article", { hasText: text });

  const deleteAnswered = await post("The first heron");
  await row("first heron").locator(".post-text").click({ button: "right" });
  await page
    .getByRole("menuitem", { name: /^Reply/ })
    .first()
    .click();
  await expect(page.locator(".reply-bar")).toContainText("first heron");
  await composer(page).fill("My answer");
  await deleteAnswered();
  await expect(page.locator(".reply-bar")).toHaveCount(0);
  await expect(composer(page)).toHaveValue("My answer");

  const deleteViewed = await post("The second heron");
  await row("second heron").locator("img").last().click();
  await expect(page.locator(".viewer")).toBeVisible();
  await deleteViewed();
  await expect(page.locator(".viewer")).toHaveCount(0);

  // No timeline holds this one.
  await node.json("topic", "create", "family");
  const found = await node.request("post", { topic: "family", text: "The third heron" });
  await post("The last heron");
  await page.reload();
  await expect(row("last heron")).toBeVisible();
  await page.keyboard.press("Control+f");
  const search = page.getByRole("search");
  await search.getByRole("textbox").fill("heron");
  await search.getByRole("button", { name: "All topics" }).click();
  await expect(search.locator("mark")).toHaveCount(2);
  await node.request("delete", { topic: "family", id: found.event.id });
  await expect(search.locator("mark")).toHaveCount(1);
  await expect(search).toContainText("last heron");
});

test("thirteen photos are deleted as one message @long", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  const remaining = async () =>
    (await storedPosts(node))
      .filter((post) => post.deleted_at === null)
      .map((post) => post.files?.length);
  await sendPhotos(page, "Before", 2);
  await sendPhotos(page, "At the lake", 13);
  await sendPhotos(page, "", 1);
  await expect.poll(remaining, OFTEN).toEqual([2, 10, 3, 1]);
  const chooseDelete = async () => {
    await postTexts(page).getByText("At the lake").click({ button: "right" });
    await page.getByRole("menuitem", { name: /^Delete for everybody/ }).click();
  };
  await chooseDelete();
  await expect(page.locator(".post-leaving")).toHaveCount(2);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(page.locator(".post-leaving")).toHaveCount(0);
  await chooseDelete();
  await expect.poll(remaining, OFTEN).toEqual([2, 1]);
});

test("typed text is not in Chromium's session file", async ({ nodes, launchOptions }) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  const profile = join(node.folder, "chromium");
  const browser = await chromium.launchPersistentContext(profile, launchOptions);
  const page = await browser.newPage();
  await node.signIn(page);
  await composer(page).pressSequentially("heron");
  // The file is known to be up to date once it has the text of a field without the attribute.
  await page.evaluate(() => {
    const field = Object.assign(document.createElement("input"), { id: "plain" });
    document.querySelector("main")?.prepend(field);
  });
  await page.locator("#plain").pressSequentially("egret");
  const folder = join(profile, "Default", "Sessions");
  const has = (text: string) =>
    readdirSync(folder).some((name) =>
      readFileSync(join(folder, name)).includes(Buffer.from(text, "utf16le")),
    );
  try {
    await expect(() => expect(has("egret")).toBe(true)).toPass();
    expect(has("heron")).toBe(false);
  } finally {
    await browser.close();
  }
});
