// What phones need besides a conversation: saving on an iPhone, invites for other apps, and the settings.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, OFTEN, PHONE, test, type KukuriNode } from "./nodes";
import { composer, heading } from "./page";

const ICON = join(import.meta.dirname, "../../public/icon-192.png");
const CLIP = join(import.meta.dirname, "media/clip.webm");
const IPHONE = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const shared = (page: Page) => page.evaluate(() => document.body.dataset["shared"] ?? "");

/** Runs in the page, in place of the system's sheet. It refuses once if `data-refuses` is set. */
function replaceSheet(): void {
  navigator.share = async ({ text, files = [] } = {}) => {
    const refuses = document.body.hasAttribute("data-refuses");
    document.body.removeAttribute("data-refuses");
    if (refuses) throw new DOMException("the tap is too long ago", "NotAllowedError");
    document.body.dataset["shared"] = text ?? files.map((it) => `${it.name} ${it.size}`).join();
  };
}

async function openFamily(page: Page, node: KukuriNode, ...files: string[]): Promise<void> {
  await node.request("topic.create", { name: "family" });
  for (const file of files) await node.json("post", "family", "--attach", file, "--wait", "0");
  await page.addInitScript(replaceSheet);
  await node.signIn(page);
  await button(page, /^family/).tap();
  await expect(composer(page)).toBeVisible();
}

async function shareInvite(page: Page): Promise<string> {
  await page.locator(".head-open").tap();
  await button(page, /^Invite$/).tap();
  await button(page, "Make the invite").tap();
  await button(page, "Share invite").tap();
  await expect.poll(() => shared(page), OFTEN).toContain("Mika invites you to “family” on kukuri.");
  return shared(page);
}

test.use(PHONE);

test.describe("an installed iPhone app", () => {
  test.use({ userAgent: IPHONE });

  test("saves a photo through the system's sheet @both", async ({ page, nodes }) => {
    const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
    await page.addInitScript(() => Object.assign(navigator, { standalone: true }));
    const downloads: unknown[] = [];
    page.on("download", (download) => downloads.push(download));
    await openFamily(page, node, ICON);
    const [post] = await node.request("file.list", { topic: "family", limit: 1, before: null });
    await page.locator(".picture-open").tap();
    await page.evaluate(() => document.body.toggleAttribute("data-refuses"));
    await button(page, /^Save/).tap();
    await expect(page.getByText("Ready to save")).toBeVisible();
    await page.locator(".toasts").getByRole("button", { name: "Save" }).tap();
    await expect.poll(() => shared(page), OFTEN).toBe(`icon-192.png ${post?.files?.[0]?.size}`);
    expect(downloads).toEqual([]);
  });
});

test("a shared invite says what to do, and works as it is pasted", async ({ page, nodes }) => {
  const mika = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await openFamily(page, mika);
  const message = await shareInvite(page);
  expect(message).toContain("Copy this whole message.");

  const ken = await nodes.start({ name: "Ken", topics: ["lobby"] });
  await ken.signIn(page);
  await button(page, "New message or topic").tap();
  await page.getByText("Use an invite").tap();
  await page.locator("#join-invite").fill(message);
  await button(page, "Check the invite").tap();
  await expect(page.getByRole("dialog")).toContainText(/^Check this invite.*family/);
});

test("the settings are a list, and Back returns to it @long", async ({ page, nodes }) => {
  await (await nodes.start({ name: "Mika", topics: ["lobby"] })).signIn(page);
  await button(page, /^You$/).tap();
  await expect(button(page, "About")).toBeInViewport({ ratio: 1 });
  await button(page, "About").tap();
  await expect(page.getByText("no independent security review")).toBeVisible();
  await page.goBack();
  await button(page, "Mika").tap();
  await expect(page.getByLabel("About you")).toBeVisible();
  await expect(page.getByText(/^npub1/)).toHaveCount(0);
  await button(page, /^Back$/).tap();
  await expect(heading(page)).toHaveText("Settings");
  await page.goBack();
  await expect(button(page, /^lobby/)).toBeVisible();
});

test("Forward offers a member with whom there is no direct message yet @long", async ({
  page,
  nodes,
}) => {
  const [mika, ken] = await nodes.pair();
  await openFamily(page, mika);
  const { ticket } = await mika.request("topic.invite", { topic: "family" });
  await ken.request("topic.accept", { ticket });
  await ken.meet(mika, "family");
  await mika.request("post", { topic: "family", text: "Dinner is at seven" });
  await page.locator("main .post-text").click({ button: "right" });
  await page.getByRole("menuitem", { name: "Forward" }).tap();
  await page.locator(".forward-targets button", { hasText: "Ken" }).tap();
  await page.locator(".dialog-foot .button-main").tap();
  await expect(page.getByRole("dialog")).toBeHidden();
  const { posts } = await mika.request("read", { topic: "@ken", limit: 9 });
  expect(posts.map(({ event }) => event.content)).toEqual(["Dinner is at seven"]);
});

test.describe("from anywhere", () => {
  test.use({ isAnywhere: true });

  test("@long an invite's link opens it, or offers to copy it", async ({
    page,
    browser,
    nodes,
  }) => {
    const mika = await nodes.start({ name: "Mika", topics: ["lobby"] });
    await openFamily(page, mika);
    const link = (await shareInvite(page)).split("\n").at(-1) ?? "";
    expect(link).toContain(`${mika.url}/#invite=kukuri1`);

    const permissions = ["clipboard-read", "clipboard-write"];
    const guest = await (await browser.newContext({ ...PHONE, permissions })).newPage();
    await guest.goto(link);
    await button(guest, "Copy invite").tap();
    await expect(button(guest, "Copied")).toBeVisible();
    expect(await guest.evaluate(() => navigator.clipboard.readText())).toBe(link.split("=")[1]);
    expect(guest.url()).not.toContain("kukuri1");
    expect(nodes.anywhere?.host.log.join()).not.toContain("kukuri1");

    await (await nodes.start({ name: "Ken", topics: ["lobby"] })).signIn(guest);
    await guest.goto("about:blank");
    await guest.goto(link);
    await expect(guest.getByRole("dialog")).toContainText(/^Check this invite.*family/);
    await guest.context().close();
  });

  test("@long a video above the relay's limit asks first", async ({ page, nodes }, info) => {
    const settings = { "files.relay_bytes_max": "1 MiB" };
    const large = info.outputPath("large.webm");
    writeFileSync(large, Buffer.concat([readFileSync(CLIP), Buffer.alloc(2 ** 20)]));
    await openFamily(page, await nodes.start({ name: "Mika", topics: ["lobby"], settings }), large);
    await page.locator(".video-start").tap();
    await expect(page.locator(".media-remark")).toContainText("may load slowly");
    await expect(page.locator("main video")).toHaveCount(0);
    await button(page, "Play anyway").tap();
    await expect(page.locator("main video")).toHaveJSProperty("paused", false);
  });
});
