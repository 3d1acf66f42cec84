// Everyday jobs that must lead somewhere, and do all that they say, at a desktop's and at a phone's width.
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { expect, type KukuriNode, type Nodes, OFTEN, PHONE, test } from "./nodes";
import { composer, heading, postTexts } from "./page";

const ICON = readFileSync(join(import.meta.dirname, "../../public/icon-192.png"));
const VOICE = join(import.meta.dirname, "media/android.m4a");
const topic = "family";

const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole("button", { name, exact: true });
const dialog = (page: Page) => page.getByRole("dialog");
const keyOf = async (node: KukuriNode) => (await node.request("status", {})).author.pubkey;
const viewAt = async (node: KukuriNode, name: string) =>
  (await node.request("topic.list", {})).find((one) => one.name === name);
const postsIn = async (node: KukuriNode, name: string) =>
  (await node.request("read", { topic: name, limit: 20 })).posts.toReversed();

/** An item of the open menu, which is a sheet on a phone. */
const item = (page: Page, name: string | RegExp) =>
  page.getByRole("menuitem", { name, exact: true });

async function open(page: Page, node: KukuriNode, name: string): Promise<void> {
  await node.signIn(page);
  await page.goto(node.url + (await node.pathOf(name)));
}

/** Opens the menu of a post beside its files. */
const openMenu = (post: Locator) => post.dispatchEvent("contextmenu");

async function openValues(page: Page, node: KukuriNode): Promise<void> {
  await node.request("kv.write", { topic: "lobby", writes: [{ key: "door", value: "shut" }] });
  await open(page, node, "lobby");
  // A phone has to open the panel first.
  const isPhone = page.viewportSize()?.width === PHONE.viewport.width;
  if (isPhone) await heading(page).getByRole("button").click();
  await page.locator("#open-entries").click();
}

/** Mika's private topic, with Ken in it. They share no other topic. */
async function family(nodes: Nodes): Promise<[KukuriNode, KukuriNode]> {
  const mika = await nodes.start({ name: "Mika" });
  const ken = await nodes.start({ name: "Ken", peers: [mika] });
  await mika.request("topic.create", { name: topic });
  const { ticket } = await mika.request("topic.invite", { topic, once: true });
  await ken.request("topic.accept", { ticket });
  await expect.poll(() => viewAt(ken, topic), OFTEN).toMatchObject({ standing: "in" });
  const person = await keyOf(ken);
  const named = async () => (await mika.request("person", { author: person })).author.name;
  await expect.poll(named, OFTEN).toBe("Ken");
  return [mika, ken];
}

/** Posts photos. A decoder ignores what follows a picture, so each is another file. */
async function postPhotos(node: KukuriNode, text: string, count: number): Promise<void> {
  const files = Array.from({ length: count }, () => {
    const path = join(node.folder, `${randomBytes(4).toString("hex")}.png`);
    writeFileSync(path, Buffer.concat([ICON, randomBytes(8)]));
    return ["--attach", path];
  });
  await node.json("post", topic, text, ...files.flat(), "--original", "--wait", "0");
}

/** The arguments of the command that the page shows. */
async function commandIn(within: Locator): Promise<string[]> {
  const [program, ...args] = (await within.locator("code").first().innerText()).split(" ");
  expect(program).toBe("kukuri");
  return args;
}

for (const [title, screen] of [
  ["on a desktop", {}],
  ["on a phone @long", PHONE],
] as const) {
  test.describe(title, () => {
    test.use(screen);

    test("twelve photos are saved and forwarded as one message", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika" });
      for (const name of [topic, "choir"]) await node.request("topic.create", { name });
      await postPhotos(node, "At the lake", 10);
      await postPhotos(node, "", 2);
      await open(page, node, topic);
      const saved = new Set<string>();
      page.on("download", (download) => saved.add(download.url()));
      await openMenu(page.locator("main article").first());
      await item(page, "Save all photos").click();
      await expect.poll(() => saved.size, OFTEN).toBe(12);

      await openMenu(page.locator("main article").last());
      await item(page, "Forward").click();
      await button(dialog(page), "choir").click();
      await button(dialog(page), "Forward").click();
      await expect(page.getByText(/Forwarded to/)).toBeVisible();
      const copies = await postsIn(node, "choir");
      expect(copies.map(({ files }) => files?.length)).toEqual([10, 2]);
    });

    test("a caption can be removed, and a voice message saved @long", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika" });
      await node.request("topic.create", { name: topic });
      await postPhotos(node, "A heron", 1);
      await node.json("post", topic, "", "--attach", VOICE, "--wait", "0");
      await open(page, node, topic);
      await openMenu(page.locator("main article").last());
      await expect(item(page, /^Save as/)).toBeVisible();
      await expect(item(page, "Copy text")).toHaveCount(0);
      await Promise.all([page.waitForEvent("download"), item(page, /^Save as/).click()]);

      await openMenu(page.locator("main article").first());
      await item(page, "Edit").click();
      await page.locator(".post-edit textarea").fill("");
      const asked = page.waitForEvent("dialog");
      await page.evaluate(() => void setTimeout(() => location.reload()));
      await (await asked).dismiss();
      await button(page, "Save").click();
      await expect.poll(async () => (await postsIn(node, topic))[0]?.edited, OFTEN).toBeTruthy();
      await page.reload();
      await expect(page.locator("main .picture")).toBeVisible();
      await expect(postTexts(page)).toHaveCount(0);
    });

    test("a topic that was left says how to erase it @long", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      await node.request("topic.create", { name: topic });
      for (const name of ["lobby", topic]) await node.request("post", { topic: name, text: "Hi" });
      await node.signIn(page);
      await page.locator(".list-scroll .row", { hasText: "lobby" }).dispatchEvent("contextmenu");
      await item(page, /^Leave/).click();
      const erasePublic = await commandIn(dialog(page));
      await expect(dialog(page).getByRole("checkbox")).toHaveCount(0);
      await button(page, "Leave the topic").click();
      await expect(dialog(page)).toBeHidden();
      await node.json(...erasePublic, "--yes");
      expect((await node.run("read", "lobby")).out).not.toContain("Hi");

      const path = await node.pathOf(topic);
      const leave = async () => {
        await node.request("topic.leave", { topic });
        await page.goto("about:blank");
        await page.goto(node.url + path);
        await button(page, "How to erase it, or return").click();
      };
      const commands = page.locator(".on-computer");
      await leave();
      await node.json(...(await commandIn(commands.last())));
      await expect.poll(() => viewAt(node, topic), OFTEN).toMatchObject({ standing: "in" });
      await leave();
      await node.json(...(await commandIn(commands.first())), "--yes");
      expect(await node.request("topic.left", {})).toEqual([]);
    });

    test("an ended direct message and a removed member take no text", async ({ page, nodes }) => {
      const [mika, ken] = await family(nodes);
      await mika.request("post", { topic, text: "Welcome" });
      await mika.request("talk", { person: await keyOf(ken) });
      await expect.poll(() => ken.request("request.list", {}), OFTEN).toHaveLength(1);
      await ken.request("talk", { person: await keyOf(mika) });
      await expect.poll(() => viewAt(ken, "@mika"), OFTEN).toMatchObject({ standing: "in" });
      await ken.request("post", { topic: "@mika", text: "Hello" });
      await open(page, ken, "@mika");
      await expect(composer(page)).toBeVisible();
      await mika.request("topic.leave", { topic: "@ken" });
      await expect(button(page, "Start a new direct message")).toBeVisible();
      await expect(composer(page)).toHaveCount(0);
      await expect(ken.request("post", { topic: "@mika", text: "Hey" })).rejects.toThrow("is over");

      await mika.json("topic", "remove", topic, await keyOf(ken), "--yes");
      await expect.poll(() => viewAt(ken, topic), OFTEN).toMatchObject({ standing: "out" });
      await page.goto(ken.url + (await ken.pathOf(topic)));
      await page.locator("main .post-person").click();
      await expect(dialog(page)).toContainText(/You cannot message .Mika./);
      await expect(dialog(page)).not.toContainText(topic);
      await expect(button(dialog(page), /^Message/)).toHaveCount(0);
    });

    test("an invite names the title, and stays listed with its person", async ({ page, nodes }) => {
      const [mika, ken] = await family(nodes);
      await mika.request("topic.create", { name: "chior" });
      await mika.request("topic.set_title", { topic: "chior", text: "The choir" });
      await open(page, mika, "chior");
      await button(page.locator("main"), "Invite somebody").click();
      await button(dialog(page), /^Invite .Ken.$/).click();
      await expect(dialog(page).locator(".invite-row")).toContainText("Sent to Ken");
      await page.reload();
      await button(page.locator("main"), "Invite somebody").click();
      await expect(dialog(page).locator(".invite-known button")).toHaveText("Invited");
      await button(dialog(page), /^Revoke/).click();
      await expect(dialog(page).locator(".invite-known button")).toHaveText("Invite");

      const { ticket } = await mika.request("topic.invite", { topic: "chior", once: true });
      await ken.signIn(page);
      await page.goto(`${ken.url}/#/inbox`);
      await expect(page.getByText(/The choir/)).toBeVisible();
      await page.goto("about:blank");
      await page.goto(ken.url);
      await button(page, "New message or topic").click();
      await dialog(page).getByText("Use an invite").click();
      await page.locator("#join-invite").fill(ticket);
      await button(page, "Check the invite").click();
      await expect(page.locator(".invited-to h3")).toHaveText("The choir");
    });

    test("a key that a hidden person wrote last can be written @long", async ({ page, nodes }) => {
      const [mika, ken] = await nodes.pair();
      const key = "買い物リスト/週末の朝ごはんに必要なもの";
      await mika.request("community.set_founder", { topic: "lobby", founder: await keyOf(mika) });
      await ken.request("kv.write", { topic: "lobby", writes: [{ key, value: "spam" }] });
      const value = async () => (await mika.request("kv.get", { topic: "lobby", key }))?.value;
      await expect.poll(value, OFTEN).toBe("spam");
      const people = [await keyOf(ken)];
      await mika.request("community.label", { topic: "lobby", people, word: "hide" });
      await openValues(page, mika);
      await page.locator(".entries-tools .button-main").click();
      await page.locator("#entry-key").fill(key);
      await page.locator("#entry-text").fill("a".repeat(65_536));
      await expect(dialog(page)).toContainText("65,536 of at most 65,536 bytes");
      await page.locator("#entry-text").fill("milk");
      await dialog(page).locator(".button-main").click();
      await expect.poll(value, OFTEN).toBe("milk");
      await expect(page.locator(".entry-long-key")).toHaveText(key);
    });

    test("the filter of values finds any part of a key @long", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      const others = Array.from({ length: 600 }, (_, n) => `other/${String(n)}`);
      const long = "買い物リスト/週末の朝ごはん/Milk";
      const keys = [...others, "shopping/milk", long];
      for (let from = 0; from < keys.length; from += 256) {
        const writes = keys.slice(from, from + 256).map((key) => ({ key, value: "1" }));
        await node.request("kv.write", { topic: "lobby", writes });
      }
      await openValues(page, node);
      await page.locator(".entries-filter input").fill("milk");
      const shown = page.locator(".entry-row .entry-key");
      await expect(shown).toHaveText(["shopping/milk", long]);
      const writes = ["milky", "tea"].map((key) => ({ key, value: "2" }));
      await node.request("kv.write", { topic: "lobby", writes });
      await expect(shown).toHaveText(["milky", "shopping/milk", long]);
    });

    test("a bookmark opens, a sign finds nothing, and settings ask @long", async ({
      page,
      nodes,
    }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      const { event } = await node.request("post", { topic: "lobby", text: "A heron" });
      await node.request("bookmark.add", { topic: "lobby", id: event.id });
      await node.signIn(page);
      await page.goto(`${node.url}/#/bookmarks`);
      await page.locator(".bookmark .post-text").click({ position: { x: 8, y: 12 } });
      await expect(page.locator(".post-found")).toContainText("A heron");

      await page.goto(`${node.url}/#/search`);
      await page.getByRole("search").getByRole("textbox").fill("*");
      await expect(page.getByRole("search").getByRole("heading", { name: /\*/ })).toBeVisible();
      await expect(page.getByRole("search").getByRole("alert")).toHaveCount(0);

      await page.goto(`${node.url}/#/settings`);
      await page.locator(".settings-groups .row").first().click();
      const about = page.locator("#own-about");
      for (const leave of [() => about.press("Escape"), () => page.goBack()]) {
        await about.fill("I watch birds");
        await leave();
        await expect(dialog(page)).toContainText("Your text is not saved yet");
        await button(page, "Keep writing").click();
        await expect(about).toHaveValue("I watch birds");
      }
      await about.press("Escape");
      await button(page, "Discard").click();
      await expect(about).toBeHidden();

      await page.goto(`${node.url}/#/settings`);
      await about.fill("I count herons");
      await button(page, "Save").click();
      await expect(page.getByText("Saved", { exact: true })).toBeVisible();
      await about.press("Escape");
      await expect(about).toBeHidden();
    });

    test("a first topic may be called like a direct message @long", async ({ page, nodes }) => {
      const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
      await node.signIn(page);
      await page.goto(`${node.url}/#/`);
      await button(page, "New message or topic").click();
      await dialog(page).getByText("New private topic").click();
      await page.locator("#join-name").fill("@ken");
      await button(page, "Make the topic").click();
      await expect(page.getByText("Invite somebody to get started.")).toBeVisible();
      await expect(dialog(page)).toHaveCount(0);
    });
  });
}
