// Send on a phone with a slow link: a message leaves whole, once and in order, or not at all. Only text
// passes a slow upload.
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, OFTEN, PHONE, test, type KukuriNode, type Nodes } from "./nodes";
import { awaitWorker, composer, postTexts, waitingTexts } from "./page";

test.use(PHONE);

const ICON = readFileSync(join(import.meta.dirname, "../../public/icon-192.png"));
const PHOTO_BYTES = 1_500_000;
/** Bytes a second. Three photos would take 75 s. */
const SLOW = 60_000;

/** A decoder ignores what follows a picture. */
const photos = (count: number, bytes = PHOTO_BYTES) =>
  Array.from({ length: count }, (_, n) => ({
    name: `photo-${String(n + 1)}.png`,
    mimeType: "image/png",
    buffer: Buffer.concat([ICON, randomBytes(bytes)]),
  }));

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const bubbleTiles = (page: Page) => page.locator(".outgoing .tile-face img");
const sentBytes = async (page: Page) =>
  Number(await page.locator(".outgoing progress").first().getAttribute("value"));

async function openFamily(page: Page, nodes: Nodes): Promise<KukuriNode> {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.json("topic", "create", "family");
  await node.signIn(page);
  await button(page, /family/).tap();
  await expect(composer(page)).toBeVisible();
  return node;
}

/** Slows down what the page sends. Returns the way to end that. */
async function slowDown(page: Page): Promise<() => Promise<unknown>> {
  const cdp = await page.context().newCDPSession(page);
  const link = { offline: false, latency: 0, downloadThroughput: -1 };
  const set = (uploadThroughput: number) =>
    cdp.send("Network.emulateNetworkConditions", { ...link, uploadThroughput });
  await cdp.send("Network.enable");
  await set(SLOW);
  return () => set(-1);
}

async function choose(page: Page, files: ReturnType<typeof photos>, by = ".composer-clip") {
  const opened = page.waitForEvent("filechooser");
  await page.locator(by).tap();
  const chooser = await opened;
  const capture = await chooser.element().getAttribute("capture");
  await chooser.setFiles(files);
  await expect(page.locator(".tile")).toHaveCount(files.length);
  return capture;
}

async function send(page: Page, text: string): Promise<void> {
  await composer(page).fill(text);
  await page.locator(".composer-send").tap();
  await expect(composer(page)).toHaveValue("");
}

async function postsOf(node: KukuriNode, topic = "family") {
  const query = { topic, limit: 50, before: null, author: null, roots: false };
  return (await node.request("read", query)).posts.toReversed();
}

/** The text and the number of files of each post. */
const stored = async (node: KukuriNode, topic?: string) =>
  (await postsOf(node, topic)).map(({ event, files = [] }) => [
    event.content.replace(/\n?blossom:.*/g, ""),
    files.length,
  ]);

test("text passes three photos, which leave with their caption across a reload", async ({
  page,
  nodes,
}) => {
  const node = await openFamily(page, nodes);
  const speedUp = await slowDown(page);
  await choose(page, photos(3));
  await expect(composer(page)).toHaveAttribute("placeholder", "Add a caption");
  await expect(page.getByRole("textbox")).toHaveCount(1);
  await send(page, "At the lake");
  await expect(bubbleTiles(page)).toHaveCount(3);
  await send(page, "See you");
  await choose(page, photos(1, 0));
  await send(page, "One more");
  await send(page, "Bye");
  await expect(postTexts(page)).toHaveText(["See you", "Bye"]);
  await expect(waitingTexts(page)).toHaveText(["At the lake", "One more"]);
  await expect.poll(() => sentBytes(page), OFTEN).toBeGreaterThan(90_000);
  const before = await sentBytes(page);

  const offsets: number[] = [];
  await page.reload({ waitUntil: "commit" });
  page.on("request", (request) => {
    const offset = new URL(request.url()).searchParams.get("offset");
    if (offset !== null) offsets.push(Number(offset));
  });
  await expect(bubbleTiles(page)).toHaveCount(4);
  await expect.poll(() => offsets.length, OFTEN).toBeGreaterThan(1);
  expect(offsets[1], "it goes on where it was").toBeGreaterThanOrEqual(before % PHOTO_BYTES);
  await page.goBack();
  await expect(button(page, /family/)).toContainText("Waiting: One more");
  expect(await stored(node)).toHaveLength(2);

  await speedUp();
  await expect
    .poll(() => stored(node), OFTEN)
    .toEqual([
      ["See you", 0],
      ["Bye", 0],
      ["At the lake", 3],
      ["One more", 1],
    ]);
  await expect(button(page, /family/)).not.toContainText("Waiting");
});

test("a large JPEG is scaled before its upload, unless the original is wanted @long", async ({
  page,
  nodes,
}) => {
  const node = await openFamily(page, nodes);
  const lying = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 2600, height: 1950 });
    const pixels = new ImageData(canvas.width, canvas.height);
    pixels.data.set(pixels.data.map((_, at) => (at % 4 === 3 ? 255 : 100 + Math.random() * 40)));
    canvas.getContext("2d")?.putImageData(pixels, 0, 0);
    return canvas.toDataURL("image/jpeg", 0.95).split(",")[1] ?? "";
  });
  const bytes = Buffer.from(lying, "base64");
  // Exif with the orientation 6, as a phone writes it that is held upright.
  const exif = "ffe100224578696600004d4d002a00000008000101120003000000010006000000000000";
  const buffer = Buffer.concat([bytes.subarray(0, 2), Buffer.from(exif, "hex"), bytes.subarray(2)]);
  const photo = { name: "kite.jpg", mimeType: "image/jpeg", buffer };
  const sizes = new Set<number>();
  page.on("request", (request) => {
    const size = new URL(request.url()).searchParams.get("size");
    if (size !== null) sizes.add(Number(size));
  });

  await choose(page, [photo]);
  await send(page, "Scaled");
  await expect(postTexts(page)).toHaveCount(1);
  expect(Math.max(...sizes)).toBeLessThan(buffer.length / 2);

  await choose(page, [photo]);
  await expect(page.locator(".tile progress")).toHaveCount(0);
  await page.locator(".tile-original input").tap();
  await send(page, "As it is");
  await expect(postTexts(page)).toHaveCount(2);
  expect((await postsOf(node)).map(({ files }) => files?.[0])).toMatchObject([
    { name: "kite.jpg", width: 1536, height: 2048 },
    { size: buffer.length },
  ]);
});

test("Cancel posts nothing, and Edit holds nothing up @long", async ({ page, nodes }) => {
  const node = await openFamily(page, nodes);
  const speedUp = await slowDown(page);
  await choose(page, [...photos(1, 0), ...photos(2)]);
  await send(page, "Wrong topic");
  await expect.poll(() => sentBytes(page), OFTEN).toBeGreaterThan(ICON.length);
  await button(page, "Cancel sending").tap();
  await expect.poll(() => readdirSync(join(node.home, "web/uploads")), OFTEN).toEqual([]);

  await choose(page, photos(3));
  await send(page, "At the lkae");
  await send(page, "Next");
  await button(page, "Edit before sending").first().tap();
  await expect(composer(page)).toHaveValue("At the lkae");
  await expect(postTexts(page)).toHaveText(["Next"]);
  await expect(page.locator(".tile progress")).not.toHaveCount(0);
  await send(page, "At the lake");
  await speedUp();
  await expect(waitingTexts(page)).toHaveCount(0);
  expect(await stored(node)).toEqual([
    ["Next", 0],
    ["At the lake", 3],
  ]);
});

test("a message waits whole for a node that is away @long @both", async ({ page, nodes }) => {
  const node = await openFamily(page, nodes);
  await awaitWorker(page);
  const speedUp = await slowDown(page);
  await choose(page, [...photos(1, 0), ...photos(2)]);
  await send(page, "At the lake");
  await expect.poll(() => sentBytes(page), OFTEN).toBeGreaterThan(ICON.length);
  await node.kill();
  await expect(page.locator(".outgoing")).toContainText("Not sent yet");
  await page.reload();
  await expect(page.locator(".outgoing .tile-face img")).toHaveCount(3);
  await speedUp();
  await node.start();
  await page.evaluate(() => window.dispatchEvent(new Event("online")));
  await expect(postTexts(page)).toHaveText(["At the lake"]);
  expect(await stored(node)).toEqual([["At the lake", 3]]);
});

test("a draft keeps twelve photos and what it answers @long", async ({ page, nodes }) => {
  const node = await openFamily(page, nodes);
  await send(page, "Who has photos?");
  await page.locator("main article").click({ button: "right" });
  await page
    .getByRole("menuitem", { name: /^Reply/ })
    .first()
    .tap();
  await choose(page, photos(12, 0));
  await page.locator(".tile-face").nth(11).tap();
  await page.locator(".tile-details .input").fill("A heron");
  await composer(page).fill("Here");
  await expect(page.locator(".tile progress")).toHaveCount(0);
  await node.restart();
  await page.reload();
  await expect(page.locator(".tile img")).toHaveCount(12);
  await expect(page.locator(".reply-bar")).toContainText("Who has photos?");
  await page.locator(".composer-send").tap();
  await expect(page.locator("main article")).toHaveCount(3);
  expect((await stored(node)).slice(1)).toEqual([
    ["Here", 10],
    ["", 2],
  ]);
  const [question, first, second] = await postsOf(node);
  expect(first?.reply?.parent).toBe(question?.event.id);
  expect(second?.files?.map(({ alt }) => alt)).toEqual([null, "A heron"]);
});

test("a slow photo holds up no other topic, and a sign-out wipes it @long", async ({
  page,
  nodes,
}) => {
  const node = await openFamily(page, nodes);
  await slowDown(page);
  expect(await choose(page, photos(1, 9_000_000), ".composer-camera")).toBe("environment");
  await send(page, "From the camera");
  await page.goBack();
  await button(page, /lobby/).tap();
  await send(page, "Hello");
  await expect(postTexts(page)).toHaveText(["Hello"]);
  expect(await stored(node)).toEqual([]);

  const countHeld = () =>
    page.evaluate(async () => {
      const resultOf = <T>(request: IDBRequest<T>) =>
        new Promise<T>((done) => (request.onsuccess = () => done(request.result)));
      const database = await resultOf(indexedDB.open("kukuri"));
      return resultOf(database.transaction("held").objectStore("held").count());
    });
  expect(await countHeld()).toBeGreaterThan(0);
  await node.json("web", "remove", "--all");
  await expect.poll(countHeld, OFTEN).toBe(0);
});

test("what another site shares only becomes a draft", async ({ page, nodes }) => {
  const node = await openFamily(page, nodes);
  await awaitWorker(page);
  await page.goto("about:blank");
  await page.setContent(`
    <form action="${node.url}/share" method="post" enctype="multipart/form-data">
      <input name="title" value="Fuji"><input name="text" value="Fuji today">
      <input name="files" type="file" multiple><button>Share</button>
    </form>`);
  await page.locator("[type=file]").setInputFiles(photos(2, 0));
  await button(page, "Share").click();
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText("2 photos");
  await dialog.getByRole("button", { name: /family/ }).tap();
  await expect(composer(page)).toHaveValue("Fuji today");
  await expect(page.locator(".tile")).toHaveCount(2);
  await expect(page.locator(".tile progress")).toHaveCount(0);
  await page.reload();
  await expect(page.locator(".tile img")).toHaveCount(2);
  await expect(dialog).toHaveCount(0);
  expect(await stored(node)).toEqual([]);
  await page.locator(".composer-send").tap();
  await expect.poll(() => stored(node), OFTEN).toEqual([["Fuji today", 2]]);
});
