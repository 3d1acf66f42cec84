// Texts that depend on who reads them, and where.
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, OFTEN, PHONE, test, type KukuriNode } from "./nodes";

const ICONS = ["icon-192.png", "icon-512.png"].flatMap((name) => [
  "--attach",
  join(import.meta.dirname, "../../public", name),
]);

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const keyOf = async (node: KukuriNode) =>
  (await node.json<{ pubkey: string }>("identity", "show")).pubkey;

test.use(PHONE);

test("a phone counts photos, and says only what is true there @long", async ({ page, nodes }) => {
  const node = await nodes.start({ name: "Mika" });
  await node.json("topic", "create", "family");
  await node.json("post", "family", ...ICONS, "--wait", "0");
  await node.signIn(page);
  await expect(page.locator(".row-last")).toHaveText("You: 2 photos");

  await node.json("post", "family", "so blue", "--reply-to", "last", "--wait", "0");
  await node.request("post", { topic: "family", text: "a mistake" });
  await node.json("delete", "family", "last", "--wait", "0");
  await button(page, /family/).tap();
  await expect(page.locator(".reply-quote")).toContainText("2 photos");
  await expect(page.locator(".post-deleted")).toHaveText("You deleted this message");

  await page.goBack();
  await button(page, /^You$/).tap();
  await button(page, "Appearance").tap();
  await expect(page.getByLabel("Text size")).toBeVisible();
  await expect(page.getByRole("switch", { name: /Enter|shortcuts/ })).toHaveCount(0);
  await page.goBack();
  await button(page, "Photos and files").tap();
  await expect(page.getByRole("heading", { name: "Storage on your computer" })).toBeVisible();
});

test("an invite through a talk names no shared topic @long", async ({ page, nodes }) => {
  const [mika, ken] = await nodes.pair();
  const [mikasKey, kensKey] = [await keyOf(mika), await keyOf(ken)];
  await mika.request("post", { topic: "lobby", text: "hello" });
  const kensTalk = () => ken.request("talk", { person: mikasKey }).catch(() => null);
  await expect.poll(kensTalk, OFTEN).not.toBeNull();
  await expect.poll(() => mika.request("request.list", {}), OFTEN).toHaveLength(1);
  await mika.request("talk", { person: kensKey });
  const members = () => ken.request("topic.members", { topic: "@mika" }).catch(() => null);
  await expect.poll(async () => (await members())?.members.length, OFTEN).toBe(2);
  await ken.json("topic", "create", "family");
  await ken.request("topic.invite_person", { topic: "family", person: mikasKey });

  await mika.signIn(page);
  await button(page, /^Inbox/).tap();
  await expect(page.locator(".inbox-request")).toContainText("To the private topic");
  await expect(page.locator(".inbox-request")).not.toContainText("both in");
});
