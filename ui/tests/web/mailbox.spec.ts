// People who are never online together, with a real Nostr relay on the loopback as their mailbox.
import { statSync } from "node:fs";
import { join } from "node:path";
import { DEADLINE_MS } from "../../src/testing/deadline";
import { button, family, open, test, topic, viewAt } from "./mailbox";
import { expect, OFTEN } from "./nodes";
import { postTexts, write } from "./page";

const PHOTO = join(import.meta.dirname, "../../../docs/images/entries-en.png");

test("a post waits in the mailbox while nobody is online", async ({
  page,
  browser,
  nodes,
  server,
}) => {
  const [mika, ken] = await family(nodes, server);
  const host = new URL(server).host;
  await open(mika, page);
  await page.locator(".head-topic [aria-haspopup=menu]").click();
  await page.getByRole("menuitem", { name: "Mailbox" }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText(host);
  await button(page, "Switch on").click();
  await expect(dialog).toContainText("Ken is not using this mailbox");

  const kens = await browser.newPage();
  await open(ken, kens);
  const question = kens.getByRole("region", { name: "Mailbox" });
  await expect(question).toContainText(`${host} would see your IP address`);
  await expect(kens.locator(".list-scroll")).toContainText("Mailbox suggested");
  await button(kens, "Use it").click();
  await expect(question).toBeHidden();
  await expect(dialog).not.toContainText("not using this mailbox");
  await expect(dialog).toContainText("Working");
  await kens.close();
  await ken.stop();

  await page.keyboard.press("Escape");
  await write(page, "good morning");
  await expect(page.locator("main .delivery")).toHaveAttribute("data-state", "mailbox");
  await expect(page.locator(".delivery-remark")).toHaveText("in the mailbox");
  await mika.stop();

  await ken.start();
  await expect.poll(() => viewAt(ken), OFTEN).toMatchObject({ unread: 1 });
  await open(ken, page);
  await expect(postTexts(page)).toHaveText(["good morning"]);
});

test("a new talk opens although the two never meet @long", async ({ page, nodes, server }) => {
  const [mika, ken] = await family(nodes, server);
  await mika.request("mailbox.add", { topic });
  await expect.poll(async () => (await viewAt(ken))?.mailbox?.proposal, OFTEN).toBeTruthy();
  await ken.request("mailbox.answer", { topic, accept: true });
  await expect.poll(async () => (await viewAt(mika))?.mailbox?.missing, OFTEN).toEqual([]);
  const person = (await ken.request("status", {})).author.pubkey;
  await ken.stop();

  await mika.request("talk", { person });
  await mika.signIn(page);
  await page.locator(".list-scroll .row", { hasText: "Ken" }).first().click();
  await expect(page.getByText(/You and .Ken. need not be online together/)).toBeVisible();
  await write(page, "are you free?");
  await expect(page.locator("main").getByRole("img", { name: "In the mailbox" })).toBeVisible();
  await mika.stop();

  await ken.start();
  await ken.signIn(page);
  await page.locator(".list-scroll .row", { hasText: "are you free?" }).click();
  await expect(page.getByText(/You and .Mika. need not be online together/)).toBeVisible();
  await expect(page.locator(".head-topic")).toContainText("Direct message");
  await expect(page.getByRole("region", { name: "Direct messages" })).toContainText("Mika");
  await write(page, "yes, at six");
  await expect(page.locator("main").getByRole("img", { name: "In the mailbox" })).toBeVisible();
  await ken.json("sync", topic, "--mailbox");
  await ken.stop();

  await mika.start();
  await mika.json("sync", topic, "--mailbox");
  const talk = () => mika.request("topic.list", {}).then((all) => all.find((it) => it.talk));
  await expect.poll(async () => (await talk())?.talk?.has_come, OFTEN).toBe(true);
  // His answer is no post yet, and stands between hers.
  await page.goto(mika.url + (await mika.pathOf("@ken")));
  await write(page, "see you");
  const conversation = ["are you free?", "yes, at six", "see you"];
  await expect(page.locator("main .feed .post-text")).toHaveText(conversation);
  const showMailbox = () => mika.request("mailbox.show", { topic: "@ken" });
  const isDeposited = { waiting: 0, unsent: 0, relays: [{ state: "ready" }] };
  await expect.poll(showMailbox, OFTEN).toMatchObject(isDeposited);
  await mika.stop();
  await ken.start();
  await page.goto(ken.url + (await ken.pathOf("@mika")));
  await expect(postTexts(page)).toHaveText(conversation);
});

test("the terminal saves a small copy, and says at Ctrl-C what waits @long", async ({
  nodes,
  server,
}) => {
  const [mika, ken] = await family(nodes, server);
  await mika.request("mailbox.add", { topic });
  await expect.poll(async () => (await viewAt(ken))?.mailbox?.proposal, OFTEN).toBeTruthy();
  await ken.request("mailbox.answer", { topic, accept: true });
  await expect.poll(async () => (await viewAt(mika))?.mailbox?.missing, OFTEN).toEqual([]);
  await ken.stop();
  await mika.json("post", topic, "--attach", PHOTO, "--wait", "0");
  await mika.stop();
  // The copy follows its post, so they may need more than one turn.
  const takeTurns = async () => {
    await mika.start();
    const show = () => mika.request("mailbox.show", { topic });
    const isEmpty = { waiting: 0, relays: [{ state: "ready" }] };
    await expect.poll(show, { ...OFTEN, timeout: 2 * DEADLINE_MS }).toMatchObject(isEmpty);
    await mika.stop();
    await ken.json("sync", topic, "--mailbox");
    return (await ken.run("file", "get", topic, "last", "--small-copy", "-o", "small")).code;
  };
  await expect.poll(takeTurns, { timeout: 2 * DEADLINE_MS }).toBe(0);
  expect(statSync(join(ken.folder, "small")).size).toBeLessThan(statSync(PHOTO).size / 2);

  // Without this permission, the node cannot see the photo's post at the server either.
  delete mika.settings["mailbox.allow"];
  await mika.start();
  await mika.request("post", { topic, text: "good night" });
  await mika.stop();
  expect(mika.log).toContain("not yet in the mailbox: 2 messages");
});
