// How a family begins: the first start, the pencil, an invite through the camera, and its words.
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { renderSVG } from "uqr";
import mock from "../../playwright.config";
import { expect, type KukuriNode, PHONE, test } from "./nodes";

/** What Chromium's camera shows. It reads the file when the page asks for the camera. */
const CAMERA = join(tmpdir(), `kukuri-camera-${String(process.pid)}.mjpeg`);
const launch = mock.use?.launchOptions;
const args = [
  "--use-fake-ui-for-media-stream",
  "--use-fake-device-for-media-stream",
  `--use-file-for-fake-video-capture=${CAMERA}`,
];
test.use({ ...PHONE, launchOptions: { ...launch, args: [...(launch?.args ?? []), ...args] } });
test.afterEach(() => {
  rmSync(CAMERA, { force: true });
});

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const title = (page: Page) => page.locator(".head-title h1");
const topicsOf = async (node: KukuriNode) =>
  (await node.request("status", {})).topics.map(({ visibility }) => visibility);

test("a family begins with a private topic and a QR code", async ({ page, browser, nodes }) => {
  const [mikasNode, obasNode] = [await nodes.start(), await nodes.start()];
  const obasPhone = await browser.newContext({ ...PHONE, locale: "ja-JP" });
  const [mika, oba] = [page, await obasPhone.newPage()];
  await mikasNode.signIn(mika);
  await obasNode.signIn(oba);

  await test.step("Mika starts a private topic, and joins no public one", async () => {
    await mika.locator("#first-name").fill("Mika");
    await mika.keyboard.press("Enter");
    await expect(mika.getByRole("alert")).toContainText("Choose one");
    await mika.getByRole("radio", { name: /Start a private topic/ }).tap();
    await button(mika, "Open kukuri").tap();
    await mika.locator("#join-name").fill("Tanaka Family");
    await mika.keyboard.press("Enter");
    await title(mika).getByRole("button", { name: "Tanaka Family" }).tap();
    await button(mika, /^Invite$/).tap();
    await button(mika, "Make the invite").tap();
    await mika.locator(".qr path").waitFor();
    await mika.locator(".qr").screenshot({ path: CAMERA, type: "jpeg", quality: 60 });
    expect(await topicsOf(mikasNode)).toEqual(["private"]);
  });

  await test.step("Oba scans it, and reads the same words in Japanese", async () => {
    await oba.locator("#first-name").fill("おばあちゃん");
    await oba.getByRole("radio", { name: /招待で参加する/ }).tap();
    await oba.locator(".first-end button").tap();
    await button(oba, "QR コードを読み取る").tap();
    const words = (await mika.locator(".safety-words span").allTextContents()).map(
      (word) => new RegExp(`^[ァ-ー]+${word}$`),
    );
    expect(words).toHaveLength(5);
    await expect(oba.locator(".safety-words span")).toHaveText(words);
    await oba.locator(".dialog-foot .button-main").tap();
    await expect(oba.locator("[data-composer]")).toBeVisible();
    await expect(mika.getByRole("dialog")).toContainText("Used by");
    expect(await topicsOf(obasNode)).toEqual(["private"]);
  });

  await test.step("the pencil makes a private topic of a name, and offers Oba", async () => {
    await mika.goto("about:blank");
    await mika.goto(mikasNode.url);
    await button(mika, "New message or topic").tap();
    await button(mika, "New private topic").tap();
    await expect(mika.locator("#join-name")).toBeFocused();
    await mika.keyboard.type("Cousins\n");
    await expect(title(mika)).toContainText("Cousins");
    expect(await topicsOf(mikasNode)).toEqual(["private", "private"]);
    await button(mika, /^Back/).tap();
    await button(mika, "New message or topic").tap();
    await mika.getByRole("dialog").getByRole("button", { name: "おばあちゃん" }).tap();
    await mika.getByRole("dialog").getByRole("textbox").fill("Are you well?");
    expect(await topicsOf(mikasNode)).toHaveLength(2);
    await button(mika, /^Send$/).tap();
    await expect(title(mika)).toContainText("おばあちゃん");
    await expect(mika.locator("main").getByText("Are you well?")).toBeVisible();
  });
  await obasPhone.close();
});

test("the camera takes only an invite, and stops; a photo does too @long", async ({
  page,
  nodes,
}) => {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  const other = await nodes.start({ name: "Ken" });
  await other.json("topic", "create", "family");
  const { ticket } = await other.json<{ ticket: string }>("topic", "invite", "family");
  const pictureOf = async (text: string, path?: string) => {
    await page.setContent(`<div style="width: 300px; padding: 30px">${renderSVG(text)}</div>`);
    return page.locator("div").screenshot({ type: "jpeg", path });
  };
  const buffer = await pictureOf(ticket.toUpperCase());
  await pictureOf("https://example.org", CAMERA);
  await node.signIn(page);
  await button(page, "New message or topic").tap();
  await page.getByText("Use an invite").tap();
  await button(page, "Scan a QR code").tap();
  await expect(page.getByText("This QR code is not an invite or a link to a topic.")).toBeVisible();
  const camera = await page
    .locator(".scanner video")
    .evaluateHandle((video: HTMLVideoElement) => video.srcObject as MediaStream);
  await button(page, "Stop scanning").tap();
  await expect.poll(() => camera.evaluate((stream) => stream.active)).toBe(false);

  await page.evaluate(() => {
    navigator.mediaDevices.getUserMedia = () =>
      Promise.reject(new DOMException("", "NotAllowedError"));
  });
  await button(page, "Scan a QR code").tap();
  await expect(page.getByRole("alert")).toContainText("Allow the camera");
  const photo = { name: "invite.jpg", mimeType: "image/jpeg", buffer };
  await page.locator(".dialog input[type=file]").setInputFiles(photo);
  await expect(page.locator("#join-invite")).toHaveValue(ticket.toUpperCase());
});
