// What replaces the browser's own guards in the tunnel: against a stranger's link, another site, and a tab
// that was forgotten.
import { once } from "node:events";
import { createServer } from "node:http";
import type { Page } from "@playwright/test";
import { expect, test as base } from "./anywhere";
import { freePort, type KukuriNode, OFTEN } from "./nodes";
import {
  composer,
  heading,
  openBrowserSettings,
  openLobby,
  postTexts,
  storedInBrowser,
  storedTexts,
  waitingTexts,
  write,
} from "./page";

/** `site` is the address of an empty page of another origin. */
const test = base.extend<{ site: string }>({
  site: async ({}, provide) => {
    const port = await freePort();
    const server = createServer((_request, response) =>
      response.setHeader("Content-Type", "text/html").end("<p>Another site</p>"),
    );
    await once(server.listen(port, "127.0.0.1"), "listening");
    await provide(`http://localhost:${port}`);
    server.close().closeAllConnections();
  },
});

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const stored = (page: Page) => expect.poll(() => storedInBrowser(page), OFTEN);
const browsersOf = async (node: KukuriNode) => (await node.request("web.list", {})).browsers;
const idIn = (link: string) => new URLSearchParams(new URL(link).hash.slice(1)).get("node") ?? "";
const workers = (page: Page) =>
  page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);

test("a link never signs out, and its relays are only tried @long", async ({ page, nodes }) => {
  const own = await openLobby(page, nodes);
  const stranger = await nodes.start({ name: "Eve", topics: ["lobby"] });
  await composer(page).fill("A draft");
  const { url } = await stranger.offer();
  for (const isFresh of [false, true]) {
    if (isFresh) await page.goto("about:blank");
    await page.goto(url);
    await expect(heading(page)).toHaveText("This code is from another computer");
    await expect(page.getByRole("button", { name: /Sign out|Yes/ })).toHaveCount(0);
    expect(page.url()).not.toContain("code");
    await button(page, "Back to kukuri").click();
  }
  await expect(composer(page)).toHaveValue("A draft");

  const unused = `127.0.0.1:${await freePort()}`;
  const link = (await own.offer()).url.replace(/relay=.*/, `relay=http://${unused}`);
  const offered = page.waitForResponse((answer) => answer.request().method() === "PUT");
  await page.goto(link);
  await offered;
  await page.goto(own.url + (await own.pathOf("lobby")));
  await write(page, "Still mine");
  await expect(postTexts(page)).toHaveText(["Still mine"]);
  expect(await storedInBrowser(page)).not.toMatch(new RegExp(`${unused}|${idIn(url)}`));
  expect(await browsersOf(own)).toHaveLength(1);
  expect(await browsersOf(stranger)).toEqual([]);
});

test("a forgotten tab gives nothing to the next node @long", async ({ page, context, nodes }) => {
  const forgotten = await context.newPage();
  // It sleeps through the other tab's news, as a frozen one does.
  await forgotten.addInitScript(() => {
    window.addEventListener("storage", (event) => event.stopImmediatePropagation());
    Object.defineProperty(document, "hidden", { get: () => "isAsleep" in window });
    // Nor does it learn anything from a request of its own, until its user has written.
    const send = window.fetch.bind(window);
    const written = new Promise((done) => window.addEventListener("keyup", done));
    window.fetch = (...args) =>
      "isAsleep" in window ? written.then(() => send(...args)) : send(...args);
  });
  const first = await openLobby(page, nodes);
  const firstId = idIn((await first.offer()).url);
  await write(page, "Kept of the first");
  await stored(page).toMatch(/content.{1,8}Kept of the first/);
  await forgotten.goto(first.url);
  await expect(composer(forgotten)).toBeVisible();
  await forgotten.evaluate(() => {
    Object.assign(window, { isAsleep: true });
    document.dispatchEvent(new Event("visibilitychange"));
  });

  await first.stop();
  await write(page, "Unsent to the first");
  await openBrowserSettings(page);
  await expect(page.getByText("Unsent messages will be lost.")).toBeVisible();
  await button(page, "Sign out").click();
  await expect(heading(page)).toHaveText("This browser is signed out");
  await expect(page.getByText("remove this browser from its list")).toBeVisible();
  await stored(page).not.toMatch(new RegExp(`the first|Mika|${firstId}`));
  await expect.poll(() => nodes.anywhere?.relay.phones, OFTEN).toBe(0);

  const next = await nodes.start({ name: "Ken", topics: ["lobby"] });
  await next.signIn(page);
  await expect(composer(page)).toBeVisible();
  await composer(page).fill("A draft for the next");
  await write(forgotten, "Only for the first");
  await expect(heading(forgotten)).toHaveText("This browser is signed out");
  await stored(page).not.toMatch(new RegExp(`the first|Mika|${firstId}`));

  await page.reload();
  await expect(composer(page)).toHaveValue("A draft for the next");
  await write(page, "For the next");
  await expect(postTexts(page)).toHaveCount(1);
  expect(await storedTexts(next)).toEqual(["For the next"]);

  await forgotten.evaluate(() => {
    Reflect.deleteProperty(window, "isAsleep");
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await expect(postTexts(forgotten)).toHaveText(["For the next"]);
});

test("the last phone hears of a removal while it was offline @long", async ({
  page,
  context,
  nodes,
  anywhere,
}) => {
  await context.grantPermissions(["notifications"]);
  const node = await openLobby(page, nodes);
  const id = idIn((await node.offer()).url);
  await write(page, "The key is under the mat");
  await stored(page).toMatch(/content.{1,8}The key/);
  const shown = () =>
    page.evaluate(
      async () => (await (await navigator.serviceWorker.ready).getNotifications()).length,
    );
  await page.evaluate(async () => (await navigator.serviceWorker.ready).showNotification("Ken"));
  await expect.poll(shown, OFTEN).toBe(1);
  await anywhere.relay.kill();
  await write(page, "Never to be sent");
  await node.json("web", "remove", "--all");
  await node.stop();
  await anywhere.relay.start();
  await node.start();
  await expect(heading(page)).toHaveText("This browser is signed out");
  await stored(page).not.toMatch(new RegExp(`mat|Never|Mika|${id}`));
  await expect.poll(shown, OFTEN).toBe(0);
  await expect.poll(() => anywhere.relay.phones, OFTEN).toBe(0);

  await node.signIn(page);
  await expect(postTexts(page)).toHaveText(["The key is under the mat"]);
  await expect(waitingTexts(page)).toHaveCount(0);
});

test("another site reaches nothing, and its share is only offered @long", async ({
  page,
  context,
  nodes,
  site,
  anywhere,
}) => {
  const node = await openLobby(page, nodes);
  const id = idIn((await node.offer()).url);
  let other = page;
  // A refused form leads to an error page, which would interrupt the next navigation of its tab.
  const openSite = async () => {
    other = await context.newPage();
    await other.goto(site);
  };
  const submit = async (method: string, path: string, encoding: string, field: string) => {
    await openSite();
    await other.setContent(
      `<form method="${method}" action="${node.url}${path}" enctype="${encoding}">${field}<button>Go</button></form>`,
    );
    const answered = other.waitForResponse((answer) => answer.url().startsWith(node.url));
    const [answer] = await Promise.all([answered, other.click("button")]);
    return answer.status();
  };
  const post = `<input name='{"method":"post","params":{"topic":"lobby","text":"' value='"}}'>`;
  const named = `<input name="node" value="${id}">`;
  expect(await submit("post", `/api?node=${id}`, "text/plain", post)).toBe(405);
  expect(await submit("get", "/api/events", "", named)).toBe(404);
  expect(await submit("get", "/tunnel", "", named)).toBe(404);

  await openSite();
  const refusal = other.waitForEvent("console", (line) => line.text().includes("frame-ancestors"));
  await other.setContent(`<iframe src="${node.url}/"></iframe>`);
  await refusal;

  await submit("post", "/share", "multipart/form-data", `<input name="text" value="Buy this">`);
  await expect(other.getByRole("dialog")).toContainText("Buy this");
  expect(await storedTexts(node)).toEqual([]);
  expect(await storedInBrowser(page)).toMatch(new RegExp(`kukuri-shared-${id}.*Buy this`));
  await node.json("web", "remove", "--all");
  await stored(page).not.toMatch(/Buy this/);
  expect(anywhere.host.log.filter((line) => / \/(api|tunnel\?|share)|code=/.test(line))).toEqual(
    [],
  );
});

test("the start page does nothing in a frame, or under a path @long", async ({
  page,
  site,
  anywhere: { host },
}) => {
  expect([...host.files.keys()].filter((path) => path.endsWith(".html"))).toEqual(["index.html"]);
  await page.goto(site);
  await page.setContent(`<iframe src="${host.url}/"></iframe>`);
  await expect(page.frameLocator("iframe").getByRole("heading")).toHaveText("kukuri");
  await expect(page.frameLocator("iframe").locator("[role=status]")).toHaveText("", {
    useInnerText: true,
  });

  for (const [path, file] of [...host.files]) host.files.set(`kukuri/${path}`, file);
  await page.goto(`${host.url}/kukuri/index.html`);
  await expect(page.getByText("without a path")).toBeVisible();
  // Usually the host has nothing at its top, so no script of the page runs.
  for (const path of host.files.keys()) if (!path.startsWith("kukuri/")) host.files.delete(path);
  await page.reload();
  await expect(page.getByText("without a path")).toBeVisible();
  expect(await workers(page)).toBe(0);
  expect(host.log.filter((line) => line.includes("sw.js"))).toEqual([]);
  const inline = () =>
    document.head.append(Object.assign(document.createElement("script"), { text: "hasRun = 1" }));
  await page.evaluate(inline);
  expect(await page.evaluate(() => "hasRun" in window)).toBe(false);
});
