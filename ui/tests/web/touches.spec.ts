// What a reader does with posts on a phone, against real nodes: photos, reactions, links and search.
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { Fingers } from "../fingers";
import { expect, PHONE, test, type KukuriNode, type Nodes } from "./nodes";

const PHOTOS = [
  "../../public/icon-192.png",
  "../../public/icon-512.png",
  "../../pictures/large-view.png",
].map((path) => join(import.meta.dirname, path));

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const post = (page: Page, text: string | RegExp) => page.locator("main article", { hasText: text });
const say = (node: KukuriNode, text: string) => node.request("post", { topic: "family", text });
const attach = (node: KukuriNode, text: string, paths: string[], topic = "family") =>
  node.json("post", topic, text, ...paths.flatMap((path) => ["--attach", path]), "--wait", "0");

async function startFamily(nodes: Nodes): Promise<KukuriNode> {
  const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
  await node.request("topic.create", { name: "family" });
  return node;
}

// Playwright cannot cut the requests of a page that a service worker serves.
test.use({ ...PHONE, serviceWorkers: "block" });

test("photos load again, lead on to the next post's, and are all saved @long", async ({
  page,
  nodes,
}) => {
  const node = await startFamily(nodes);
  await attach(node, "At the lake", PHOTOS.slice(0, 2));
  await say(node, "🎉🎉");
  await say(node, "See www.example.org/map, or call 090-1234-5678.");
  await attach(node, "Home again", PHOTOS.slice(0, 1));
  await page.clock.install();
  await page.route("**/picture/**", (route) => route.abort());
  await node.signIn(page);
  await button(page, /family/).tap();
  const fingers = await Fingers.on(page);
  const inState = (state: string) => page.locator(`main .picture[data-state=${state}]`);

  await test.step("a failed picture comes on a tap, and by itself", async () => {
    await expect(inState("broken")).toHaveCount(3);
    await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000));
    await expect(inState("broken")).toHaveCount(3);
    await page.unroute("**/picture/**");
    await button(page, "Try again").first().tap();
    await expect(inState("loaded")).toHaveCount(1);
    await page.clock.resume();
    await expect(inState("loaded")).toHaveCount(3);
  });

  await test.step("a swipe leads into the next post, and back", async () => {
    await post(page, "At the lake").locator(".picture-open").last().tap();
    const [stage, when] = [page.locator(".viewer-stage"), page.locator(".viewer-when")];
    await expect(when).toContainText("2 of 2");
    await fingers.swipe(stage, -120, 0);
    await expect(when).not.toContainText(" of ");
    await fingers.swipe(stage, 120, 0);
    await expect(when).toContainText("2 of 2");
    await page.goBack();
  });

  await test.step("all photos of a post are saved", async () => {
    const saved: string[] = [];
    page.on("download", (download) => saved.push(download.suggestedFilename()));
    await fingers.hold(post(page, "At the lake"), page.locator(".sheet"));
    await page.getByRole("menuitem", { name: "Save all photos" }).tap();
    await expect
      .poll(() => saved.toSorted())
      .toEqual([expect.stringMatching(/^icon-192/), expect.stringMatching(/^icon-512/)]);
  });

  await test.step("emoji are large, and a tap on a reaction shows who", async () => {
    await expect(post(page, "🎉🎉").locator(".post-text")).toHaveCSS("font-size", "40px");
    await fingers.hold(post(page, "🎉🎉"), page.locator(".sheet"));
    await button(page, "React with ❤️").tap();
    await page.locator("main .reaction").tap();
    await expect(page.locator(".reactors li")).toHaveText([/Mika❤️$/]);
    await button(page, "Remove my ❤️").tap();
    await expect(page.locator("main .reaction")).toHaveCount(0);
  });

  await test.step("an address and a number are links, and a toast leaves the header free", async () => {
    await page.getByRole("link", { name: "www.example.org/map" }).tap();
    await expect(page.locator(".link-whole")).toHaveText("https://www.example.org/map");
    await page.goBack();
    await page.getByRole("link", { name: "090-1234-5678" }).tap();
    await expect(page.locator(".link-host")).toHaveText("09012345678");
    await button(page, "Copy number").tap();
    const toast = await page.locator(".toast").boundingBox();
    const head = await page.locator("main .head").boundingBox();
    expect(toast?.y).toBeGreaterThanOrEqual((head?.y ?? NaN) + (head?.height ?? NaN));
  });
});

test("a search result opens at its place, without the posts since @long", async ({
  page,
  nodes,
}) => {
  const node = await startFamily(nodes);
  const chat = async (from: number, to: number) => {
    for (let n = from; n < to; n += 1) await say(node, `line ${n}`);
  };
  await attach(node, "The first photo", PHOTOS.slice(0, 1));
  await chat(0, 120);
  await attach(node, "The needle", PHOTOS.slice(1, 2));
  await chat(120, 520);
  await attach(node, "The last photos", PHOTOS.slice(0, 2));
  await node.signIn(page);
  await button(page, /^Search/).tap();
  await page.locator(".search-field input").fill("needle");
  const answers: Promise<string>[] = [];
  page.on("response", (response) => {
    if (response.request().postData()?.includes('"method":"read')) answers.push(response.text());
  });
  await page.locator(".found").tap();
  await expect(page.locator(".feed .post-found")).toContainText("The needle");
  await expect(page.locator(".feed .post-found")).toBeInViewport({ ratio: 1 });
  const read = (await Promise.all(answers)).join();
  expect([read.includes("line 120"), read.includes("line 400")]).toEqual([true, false]);

  await test.step("swipes reach photos that the conversation has not read", async () => {
    const [fingers, stage] = [await Fingers.on(page), page.locator(".viewer-stage")];
    const step = async (x: number, index: number, name: RegExp) => {
      await expect(page.locator(".viewer-step").nth(index)).toBeEnabled();
      await fingers.swipe(stage, x, 0);
      await expect(stage.locator("img")).toHaveAttribute("alt", name);
    };
    await page.locator(".post-found .picture-open").tap();
    await step(120, 0, /^icon-192/);
    await step(-120, 1, /^icon-512/);
    await step(-120, 1, /^icon-192/);
    await expect(page.locator(".viewer-when")).toContainText("1 of 2");
    await page.goBack();
  });

  await test.step("scrolling reaches the end, and Back the results", async () => {
    const scrollDown = () =>
      page.locator(".feed-scroll").evaluate((feed) => {
        feed.scrollTop = feed.scrollHeight;
        return feed.textContent;
      });
    await expect.poll(scrollDown).toContain("The last photos");
    await expect(post(page, "The last photos")).toHaveAttribute("aria-posinset", "502");
    await page.goBack();
    await expect(page.locator(".found")).toContainText("The needle");
  });
});

test("saving all fetches a stranger's photos, and an error goes with its cause @long", async ({
  page,
  nodes,
}) => {
  const [mika, ken] = await nodes.pair();
  await attach(ken, "At the lake", PHOTOS, "lobby");
  await mika.signIn(page);
  await button(page, /lobby/).tap();
  const fingers = await Fingers.on(page);
  const hold = () =>
    fingers.hold(post(page, "At the lake").locator(".post-text"), page.locator(".sheet"));
  const saved: string[] = [];
  page.on("download", (download) => saved.push(download.suggestedFilename()));
  await hold();
  await page.getByRole("menuitem", { name: "Save all photos" }).tap();
  await expect.poll(() => saved.length).toBe(3);

  await mika.stop();
  await hold();
  await page.locator(".sheet").getByRole("button", { name: "More" }).tap();
  await page.getByRole("menuitem", { name: "Bookmark" }).tap();
  await expect(page.locator(".toast[role=alert]")).toBeVisible();
  await expect(page.locator("main .node-notice")).toBeVisible();
  await mika.start();
  await page.evaluate(() => window.dispatchEvent(new Event("online")));
  await expect(page.locator(".toast[role=alert]")).toHaveCount(0);
});
