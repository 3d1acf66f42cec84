// People who are never online together, with a real Nostr relay on the loopback as their mailbox.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { DEADLINE_MS } from "../../src/testing/deadline";
import {
  end,
  expect,
  freePort,
  isListening,
  type KukuriNode,
  type Nodes,
  OFTEN,
  test as base,
} from "./nodes";
import { postTexts, write } from "./page";

/** A Python with the packages of the relay. `cargo xtask ci web` installs one. */
const PYTHON = process.env["NOSTR_RELAY_PYTHON"] ?? "";
const SCRIPT = join(import.meta.dirname, "../../../tools/harness/mailbox_relay.py");
const PHOTO = join(import.meta.dirname, "../../../docs/images/entries-en.png");

const topic = "family";

/** With the fixture `server`: the URL of a relay. */
const test = base.extend<{ server: string }>({
  server: async ({}, provide) => {
    if (!PYTHON) throw new Error("Set NOSTR_RELAY_PYTHON to a Python that runs mailbox_relay.py.");
    const port = await freePort();
    const folder = mkdtempSync(join(tmpdir(), "kukuri-mailbox-"));
    const args = [SCRIPT, "nostr-sdk", String(port), folder, "--until-eof"];
    const relay = spawn(PYTHON, args, { stdio: ["pipe", "ignore", "inherit"] });
    await once(relay, "spawn");
    await expect.poll(() => isListening(port), OFTEN).toBe(true);
    await provide(`ws://127.0.0.1:${port}`);
    await end(relay, "SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  },
});

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

const viewAt = async (node: KukuriNode) =>
  (await node.request("topic.list", {})).find((one) => one.name === topic);

/** Nodes with these settings know no server but this one. */
const settingsFor = (server: string) => ({
  // The mode `lan` dials no relay.
  "network.mode": "serverless",
  "discovery.dht.enabled": "false",
  "mailbox.suggested": server,
  "mailbox.allow": server,
});

/** Mika and Ken in a private topic. */
async function family(nodes: Nodes, server: string): Promise<[KukuriNode, KukuriNode]> {
  const [mika, ken] = await nodes.pair(settingsFor(server));
  await mika.request("topic.create", { name: topic });
  const { ticket } = await mika.request("topic.invite", { topic, once: true });
  await ken.request("topic.accept", { ticket });
  await expect.poll(() => viewAt(ken), OFTEN).toMatchObject({ standing: "in" });
  return [mika, ken];
}

async function open(node: KukuriNode, page: Page): Promise<void> {
  await node.signIn(page);
  await page.locator(".list-scroll .row", { hasText: topic }).click();
}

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

test("the page leads from the first start to a family with a mailbox and a backup @long", async ({
  browser,
  nodes,
  server,
}) => {
  const press = (page: Page, name: string) => button(page, name).first().press("Enter");
  const keep = (page: Page, name: string) =>
    page.screenshot({ path: test.info().outputPath(`${name}.png`) });
  const begin = async (name: string, purpose: RegExp) => {
    const node = await nodes.start({ settings: settingsFor(server) });
    const page = await browser.newPage();
    await node.signIn(page);
    await page.locator("#first-name").fill(name);
    await page.getByRole("radio", { name: purpose }).press("Space");
    await keep(page, "first-start");
    await press(page, "Open kukuri");
    return { node, page };
  };
  const { node, page: mika } = await begin("Mika", /Start a private topic/);
  await mika.locator("#join-name").fill(topic);
  await mika.keyboard.press("Enter");

  const guests = [];
  for (const name of ["Ken", "Oma"]) {
    await press(mika, "Invite");
    await press(mika, "Make the invite");
    await mika.locator(".invite-made .details > .link").press("Enter");
    const ticket = await mika.locator("#invite-text").inputValue();
    await mika.keyboard.press("Escape");
    const guest = await begin(name, /Join with an invite/);
    await guest.page.locator("#join-invite").fill(ticket);
    await guest.page.keyboard.press("Enter");
    // They phone later.
    await press(mika, "Invite");
    const words = await mika.locator(".safety-words").innerText();
    await expect(guest.page.locator(".safety-words")).toHaveText(words, { useInnerText: true });
    await keep(mika, "invite");
    await guest.page.getByRole("checkbox").press("Space");
    await guest.page.locator(".dialog-foot .button-main").press("Enter");
    await expect(mika.getByRole("dialog")).toContainText("Used by");
    await press(mika, "Done");
    guests.push(guest);
  }

  await expect(mika.locator(".reminders")).toContainText("kukuri backup --auto");
  await keep(mika, "offers");
  await press(mika, "Set up a mailbox");
  await press(mika, "Switch on");
  await expect(mika.getByRole("dialog")).toContainText("not using this mailbox");
  await keep(mika, "mailbox");
  for (const guest of guests) {
    await expect(guest.page.locator(".list-scroll")).toContainText("Mailbox suggested");
    await keep(guest.page, "proposal");
    await press(guest.page, "Use it");
  }
  await expect(mika.getByRole("dialog")).not.toContainText("not using this mailbox");
  await mika.keyboard.press("Escape");

  const passphrase = node.settings["keyring.passphrase_file"] ?? "";
  await node.json("backup", "--auto", node.folder, "--passphrase-file", passphrase);
  await expect(mika.locator(".reminders")).not.toContainText("backup");

  for (const guest of guests) await guest.node.stop();
  await write(mika, "good night");
  await mika.keyboard.press("Alt+3");
  await expect(mika.locator(".connection")).toContainText("waits in the mailbox");
  await expect(mika.locator(".connection h2")).toHaveText("Nobody else is online");
  await keep(mika, "connection");
});
