// What passes through a browser: hostile text, files, and what its caches keep.
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "./nodes";
import { awaitWorker, composer, heading, openLobby, postTexts, storedTexts, write } from "./page";

const read = (path: string) => readFileSync(join(import.meta.dirname, "../..", path));
const HOSTILE = JSON.parse(read("src/testing/hostile.json").toString()) as { posts: string[] };
/** Those that try markup or an address. The component tests have all of them. */
const MARKUP = HOSTILE.posts.filter(
  (text) => /<\w|javascript:|evil\./i.test(text) && text.length < 200,
);
/** So few posts are all on the screen at once. */
const SCREENFUL = 5;

test("hostile text stays text @both", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  const troubles: string[] = [];
  page.on("dialog", (dialog) => troubles.push(dialog.message()));
  page.on("pageerror", (error) => troubles.push(error.message));
  page.on("console", (message) => {
    if (message.text().includes("Content Security Policy")) troubles.push(message.text());
  });
  await page.route(
    (url) => url.origin !== node.url,
    (route) => {
      troubles.push(route.request().url());
      return route.abort();
    },
  );
  expect(MARKUP.length).toBeGreaterThan(50);
  const loading = ":is(script, style, iframe, object, embed, img, video, form, a, [src], [href])";
  for (let at = 0; at < MARKUP.length; at += SCREENFUL) {
    for (const text of [...MARKUP.slice(at, at + SCREENFUL), `End ${String(at)}`]) {
      await node.request("post", { topic: "lobby", text, reply_to: null });
    }
    await expect(postTexts(page).last()).toHaveText(`End ${String(at)}`);
    if (at === 0) await expect(postTexts(page).first()).toHaveText("<script>alert(1)</script>");
    await expect(postTexts(page).locator(loading)).toHaveCount(0);
  }
  expect(troubles).toEqual([]);
});

test("files come back equal, and no cache keeps them @both", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  await awaitWorker(page);
  const data = { name: "年賀 & plan.bin", mimeType: "text/html", buffer: randomBytes(3_000_000) };
  const chooser = page.waitForEvent("filechooser");
  await page.locator(".composer-clip").click();
  await (await chooser).setFiles(data);
  const dataTransfer = await page.evaluateHandle(
    (bytes) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes)], "photo.png"));
      return transfer;
    },
    [...read("public/icon-192.png")],
  );
  await composer(page).dispatchEvent("drop", { dataTransfer });
  await expect(page.locator(".tiles img")).toHaveCount(1);
  await write(page, "The plan for New Year");
  const picture = page.locator("main article .picture-open img");
  await expect(picture).toHaveJSProperty("naturalWidth", 192);
  const address = String(await picture.getAttribute("src"));

  const started = page.waitForEvent("download");
  await page.locator(".file-card").getByRole("button", { name: /^Save/ }).click();
  const download = await started;
  expect(download.suggestedFilename()).toBe(data.name);
  expect(readFileSync(await download.path()).equals(data.buffer)).toBe(true);

  await page.reload();
  await expect(picture).toHaveJSProperty("naturalWidth", 192);
  const kept = await page.evaluate(async () => {
    const entries: [path: string, text: string][] = [];
    for (const name of await caches.keys()) {
      const cache = await caches.open(name);
      for (const request of await cache.keys()) {
        const text = (await (await cache.match(request))?.text()) ?? "";
        entries.push([new URL(request.url).pathname, text]);
      }
    }
    return entries;
  });
  const others = kept.map(([path]) => path).filter((path) => !path.startsWith("/assets/"));
  if (nodes.anywhere) expect(others.join()).not.toMatch(/api|picture|download/);
  else expect(others.sort()).toEqual(["/", "/icon.svg", "/theme.js"]);
  expect(kept.filter(([, text]) => text.includes("The plan for New Year"))).toEqual([]);
  expect(await storedTexts(node)).toHaveLength(1);

  const addresses = [address, download.url()];
  const statuses = () =>
    page.evaluate((all) => {
      const statusOf = async (url: string) => (await fetch(url, { cache: "force-cache" })).status;
      return Promise.all(all.map(statusOf));
    }, addresses);
  expect(await statuses()).toEqual([200, 200]);
  await node.json("web", "remove", "--all");
  await expect(heading(page)).toHaveText("This browser is signed out");
  const refused = nodes.anywhere ? 503 : 401;
  await expect.poll(statuses, "the HTTP cache has no copy").toEqual([refused, refused]);
});
