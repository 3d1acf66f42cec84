// From the scan of a code to the first posts, and what the page says when the way is closed.
import type { Page } from "@playwright/test";
import { expect, test } from "./anywhere";
import { OFTEN, PHONE } from "./nodes";
import { composer, heading, openLobby, postTexts, storedTexts, write } from "./page";

const IPHONE =
  "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Mobile/15E148 Safari/604.1";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });

test("an iPhone carries its code into the installed app @long", async ({
  browser,
  nodes,
  anywhere,
}) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  const { id, url } = await node.request("web.add", { name: null, reach: "anywhere", asks: true });
  const open = async () => {
    const permissions = ["clipboard-read", "clipboard-write"];
    return (await browser.newContext({ ...PHONE, userAgent: IPHONE, permissions })).newPage();
  };
  const safari = await open();
  await safari.goto(url);
  await button(safari, "Copy code").tap();
  await expect(button(safari, "Code copied")).toBeVisible();
  await expect(safari.locator("link[rel=manifest]")).toHaveCount(1);
  expect(safari.url()).not.toContain("code");

  // The installed app has a storage of its own.
  const app = await open();
  await app.addInitScript(() => {
    const real = window.matchMedia.bind(window);
    window.matchMedia = (query) => real(query === "(display-mode: standalone)" ? "all" : query);
  });
  await app.goto(node.url);
  await button(app, "Paste code").tap();
  await expect(heading(app)).toHaveText("Is this code from your own computer?");
  await button(app, /^No/).tap();
  await app.evaluate(() => navigator.clipboard.writeText("Milk and eggs"));
  await button(app, "Paste code").tap();
  await expect(app.getByRole("alert")).toContainText("This is no code");
  await app.getByRole("textbox").fill(url);
  await button(app, /^App language/).tap();
  await expect(app.locator("html")).toHaveAttribute("lang", "ja");
  expect(anywhere.relay.phones, "nothing is dialled before the answer").toBe(0);
  await app.locator("[data-own-computer]").tap();

  const words = app.locator(".safety-words");
  await expect(words).toBeVisible();
  await expect(app.locator("html")).toHaveAttribute("lang", "ja");
  const asked = await node.request("web.offer", { id });
  for (const word of asked.state === "asking" ? asked.words.split(" ") : [asked.state]) {
    await expect(words).toContainText(word);
  }
  await node.request("web.answer", { id, is_allowed: true });
  await expect(button(app, /lobby/)).toBeVisible();
  await Promise.all([safari.context().close(), app.context().close()]);
});

test("the first scan shows how much of the app has come @site", async ({
  page,
  nodes,
  anywhere,
}) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  const { url } = await node.offer();
  // All other files come, and then the line stands still.
  anywhere.host.withhold("tunnel.wasm");
  await page.goto(url);
  const bar = page.getByRole("progressbar", { name: "Loading…" });
  const share = () => bar.evaluate((it: HTMLProgressElement) => it.value);
  await expect.poll(share, OFTEN).toBeGreaterThan(0.4);
  expect(await share()).toBeLessThan(0.8);
});

test("a half upload, an absent node and a used code are named @long", async ({
  page,
  browser,
  nodes,
  anywhere: { host, relay },
}) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  const { url } = await node.offer();
  const module = host.files.get("tunnel.wasm") ?? Buffer.of();
  host.files.set("tunnel.wasm", module.subarray(1));
  await page.goto(url);
  await expect(page.getByRole("status")).toContainText("Could not load kukuri");
  host.files.set("tunnel.wasm", module);
  await button(page, "Try again").click();

  await relay.kill();
  await page.click("[data-own-computer]");
  await expect(heading(page)).toHaveText("Could not reach a relay");
  await relay.start();
  const isIn = async () => {
    if (await button(page, "Try again").isVisible()) await button(page, "Try again").click();
    return composer(page).isVisible();
  };
  await expect.poll(isIn).toBe(true);

  const second = await browser.newPage();
  await second.goto(url);
  await second.click("[data-own-computer]");
  await expect(second.getByRole("alert")).toContainText("wrong, used or expired");
  await second.close();
});

test("a forced reload leads back to the app, which keeps its worker awake @long", async ({
  page,
  context,
  nodes,
}) => {
  await openLobby(page, nodes);
  const tools = await context.newCDPSession(page);
  for (const draft of ["Once", "Twice"]) {
    await composer(page).fill(draft);
    const start = page.waitForRequest(/\/start\/.*js$/);
    await tools.send("Page.reload", { ignoreCache: true });
    await start;
    await expect(composer(page)).toHaveValue(draft);
  }
  await page.waitForRequest((asked) => asked.method() === "GET" && asked.url().endsWith("/tunnel"));
});

test("the page tells why it has no computer, and keeps the outbox @long", async ({
  page,
  context,
  nodes,
  anywhere: { host, relay },
}) => {
  test.slow();
  const node = await openLobby(page, nodes);
  await write(page, "Before");
  await expect(postTexts(page)).toHaveCount(1);
  const expectNotice = async (title: string) => {
    await expect(page.locator(".node-notice strong")).toHaveText(title);
    await write(page, title);
    await page.reload();
    await expect(page.locator(".node-notice strong")).toHaveText(title);
    await expect(page.locator("main")).toContainText(/as of \d\d:\d\d/);
    await expect(postTexts(page)).toHaveText(["Before"]);
  };
  await host.stop();
  await node.stop();
  await expectNotice("Your computer does not answer");
  await relay.kill();
  await expectNotice("Could not reach a relay");
  await context.setOffline(true);
  await expectNotice("You are offline");

  await relay.start();
  await node.start();
  await context.setOffline(false);
  const texts = ["Before", "Your computer does not answer", "Could not reach a relay"];
  await expect.poll(() => storedTexts(node), OFTEN).toEqual([...texts, "You are offline"]);
  await expect(page.locator(".node-notice")).toHaveCount(0);
});
