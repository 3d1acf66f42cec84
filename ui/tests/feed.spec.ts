// Where the timeline stands while posts come in, are written and turn out high, in a real browser.
import { expect, test, type Page } from "@playwright/test";
import type { Mock } from "../src/ipc/mock";
import { NOW, open } from "./scene";

test("what is read does not move while posts come in below", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, "");
  await page.getByRole("navigation").first().getByRole("button", { name: "global" }).click();
  await page.locator(".feed-row").nth(5).waitFor();
  const feed = page.locator(".feed-scroll");
  await feed.evaluate(async (element) => {
    element.scrollTop -= 3000;
    // The rows that come into view are measured in the next frames, which moves the others.
    let [before, stillFrames] = ["", 0];
    while (stillFrames < 10) {
      await new Promise(requestAnimationFrame);
      const now = `${String(element.scrollTop)} ${String(element.scrollHeight)}`;
      stillFrames = now === before ? stillFrames + 1 : 0;
      before = now;
    }
  });
  const place = () =>
    feed.evaluate((element) => {
      const frame = element.getBoundingClientRect();
      const post = [...element.querySelectorAll<HTMLElement>("article")].find(
        (one) => one.getBoundingClientRect().top >= frame.top,
      );
      return { id: post?.dataset["id"], top: Math.round(post?.getBoundingClientRect().top ?? 0) };
    });
  const before = await place();
  await page.evaluate(() => {
    const { arrive } = window as unknown as {
      arrive: (topic: string, author: object, text: string) => void;
    };
    const author = { name: "みなと", npub: "npub1h2d84ks2c5v9y3gs9ln", pubkey: "2".repeat(64) };
    for (let n = 0; n < 300; n += 1) arrive("global", author, `came in below, ${String(n)}`);
  });
  await expect(page.getByRole("button", { name: /new below/ })).toBeVisible();
  expect(await place()).toEqual(before);
  await page.getByRole("button", { name: /new below/ }).click();
  await expect(page.getByText("came in below, 299")).toBeVisible();
});

test("posts that were fetched after the start show from the first, and stay unread", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, "");
  await page.getByRole("navigation").first().getByRole("button", { name: "mesh-lab" }).click();
  const unread = () =>
    page.evaluate(
      () => (window as unknown as { mock: Mock }).mock.world.topics.get("mesh-lab")?.unread,
    );
  // The topic opens with two unread posts, which would count among the new ones.
  await expect.poll(unread).toBe(0);
  await page.evaluate((before) => {
    const { arrive } = window as unknown as {
      arrive: (topic: string, author: object, text: string, at: number) => void;
    };
    const author = { name: "みなと", npub: "npub1h2d84ks2c5v9y3gs9ln", pubkey: "2".repeat(64) };
    for (let n = 0; n < 60; n += 1) arrive("mesh-lab", author, `missed ${String(n)}.`, before + n);
  }, NOW.getTime() - 1000);
  await expect(page.getByText(/^60 new since/)).toBeInViewport();
  await expect(page.locator("article").getByText("missed 0.")).toBeInViewport();
  // Those on screen are read.
  await expect.poll(unread).toBeLessThan(60);
  expect(await unread()).toBeGreaterThan(20);
  await page.locator(".below button").click();
  await expect.poll(unread).toBe(0);
  await expect(page.locator("article").getByText("missed 59.")).toBeInViewport();
});

test("typing goes on behind a kept draft", async ({ page }) => {
  await open(page, "");
  const field = page.locator(".timeline textarea");
  await field.fill("half a");
  await page.keyboard.press("Alt+ArrowDown");
  await expect(field).toHaveValue("");
  await page.keyboard.press("Alt+ArrowUp");
  await expect(field).toHaveValue("half a");
  await page.keyboard.type(" sentence");
  await expect(field).toHaveValue("half a sentence");
});

test("a reader further up who posts sees the new post", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, "");
  await page.getByRole("navigation").first().getByRole("button", { name: "global" }).click();
  await page.locator(".feed-row").nth(5).waitFor();
  const feed = page.locator(".feed-scroll");
  for (const [n, up] of [3000, 90_000].entries()) {
    for (let gone = 0; gone < up; gone += 3000) {
      await feed.evaluate(
        (element) =>
          new Promise<void>((done) => {
            element.scrollTop -= 3000;
            requestAnimationFrame(() =>
              requestAnimationFrame(() => {
                done();
              }),
            );
          }),
      );
    }
    await expect(page.locator(".below button")).toBeVisible();
    await page.locator(".timeline textarea").fill(`written from above, ${String(n)}`);
    await page.keyboard.press("Control+Enter");
    await expect(
      page.locator("article").getByText(`written from above, ${String(n)}`),
    ).toBeInViewport();
    await expect(page.locator(".below button")).toBeHidden();
  }
});

test("a slow machine shows the whole of an own post, however high it is", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate: 8 });
  await open(page, "");
  const field = page.locator(".timeline textarea");
  for (let n = 0; n < 5; n += 1) {
    await field.fill(
      `- high ${String(n)}\n- is\n\n1. this\n\n> post\n\n\`\`\`\nend ${String(n)}\n\`\`\``,
    );
    await page.keyboard.press("Control+Enter");
    await expect(page.locator("article").getByText(`end ${String(n)}`)).toBeInViewport();
    await expect(page.locator(".below button")).toBeHidden();
  }
});

test("the emoji leave the typed text in sight", async ({ page }) => {
  await open(page, "");
  const field = page.locator(".timeline textarea");
  await field.fill("tea for two");
  await field.press("Control+e");
  const picker = await page.getByRole("dialog", { name: "Emoji" }).boundingBox();
  const text = await field.boundingBox();
  if (picker === null || text === null) throw new Error("one of them is not shown");
  expect(picker.y + picker.height).toBeLessThanOrEqual(text.y);
});

test("a tall composer leaves the last post in sight", async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 520 });
  await open(page, "");
  const field = page.locator(".timeline textarea");
  await field.fill("the last post");
  await field.press("Enter");
  await expect(field).toHaveValue("");
  await field.fill("a line\n".repeat(30));
  await expect.poll(async () => (await field.boundingBox())?.height).toBeGreaterThan(120);
  const last = page.locator("article").getByText("the last post");
  await expect(last).toBeInViewport({ ratio: 1 });
  // Nothing lies over it.
  await last.click({ trial: true });
});

test("Home and End lead to the first and the last post", async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 520 });
  await open(page, "");
  await page
    .getByRole("navigation")
    .first()
    .getByRole("button", { name: "自作キーボード" })
    .click();
  const post = (index: number) => page.locator(`.feed-row[data-index="${String(index)}"] article`);
  await post(28).waitFor();
  for (const isOnPost of [false, true]) {
    if (isOnPost) await post(39).focus();
    for (const [key, index] of [
      ["Home", 0],
      ["End", 39],
    ] as const) {
      await expect(post(index)).not.toBeInViewport();
      await page.keyboard.press(key);
      await expect(post(index)).toBeInViewport();
      await expect(isOnPost ? post(index) : page.locator(".timeline textarea")).toBeFocused();
    }
  }
});

test("the first of thousands of unread posts is on screen", async ({ page }) => {
  await open(page, "");
  await page.evaluate(() => {
    const { world, tell } = (window as unknown as { mock: Mock }).mock;
    const topic = world.topics.get("global");
    if (topic !== undefined) world.topics.set("global", { ...topic, unread: 2990 });
    tell({ topic: "global", type: "read" });
  });
  await page.locator(".list-scroll .row", { hasText: "global", hasNotText: "148" }).click();
  await expect(page.getByRole("feed").getByText(/2,990.new/)).toBeInViewport();
  await expect(page.getByRole("feed").getByText(", 97010:")).toBeInViewport();
});

test("the list of topics follows the chosen one", async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 520 });
  await open(page, "private");
  const last = page.locator(".list-scroll .row", { hasText: "写真フィルム" });
  await last.waitFor();
  await expect(last).not.toBeInViewport();
  await page.keyboard.press("Control+K");
  await page.keyboard.type("写真");
  await page.keyboard.press("Enter");
  await expect(last).toBeInViewport({ ratio: 0.9 });
});

/** Lets a bookmark fail. The toast of an error stays until it is closed. */
async function showToast(page: Page): Promise<void> {
  await page.evaluate(() => {
    (window as unknown as { mock: Mock }).mock.failNext("bookmark.add", "disk_full");
  });
  await page.locator("article").last().click({ button: "right" });
  await page.getByRole("menuitem", { name: "More" }).click();
  await page.getByRole("menuitem", { name: /bookmark/i }).click();
}

/** Null while either of them is not shown. */
async function doesToastCover(page: Page, selector: string): Promise<boolean | null> {
  const [a, b] = await Promise.all(
    [".toast", selector].map((part) => page.locator(part).boundingBox()),
  );
  if (!a || !b) return null;
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

test("a toast keeps clear of the reminders", async ({ page }) => {
  await open(page, "family&album&full");
  await page.locator(".reminder").first().waitFor();
  await showToast(page);
  await expect.poll(() => doesToastCover(page, ".reminders")).toBe(false);
});

test("a toast keeps clear of the composer at each size, and above a dialog", async ({ page }) => {
  await open(page, "");
  await page.locator(".timeline textarea").fill("a line\n".repeat(30));
  await showToast(page);
  for (const [width, height] of [
    [1280, 800],
    [960, 640],
    [720, 520],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => doesToastCover(page, ".composer")).toBe(false);
  }
  // A click reaches it only if it lies above the veil of a dialog.
  await page.keyboard.press("Control+n");
  await page.getByRole("dialog").waitFor();
  await page.locator(".toast .icon-button").click();
  await expect(page.locator(".toast")).toHaveCount(0);
});

test("the tools of the top post in Home are whole", async ({ page }) => {
  await open(page, "");
  await page.locator(".feed-row").first().waitFor();
  await page.keyboard.press("Alt+Home");
  await page.locator(".home article").first().hover();
  await expect(page.locator(".home .post-tools").first()).toBeInViewport({ ratio: 1 });
});

test("a reply leads to the post that it answers, far above, and typing goes on", async ({
  page,
}) => {
  await page.setViewportSize({ width: 960, height: 640 });
  await open(page, "family");
  const answered = page.locator(".post-text", { hasText: "Who comes when" });
  await page.locator(".bubble").first().waitFor();
  await page.evaluate(() => {
    const { arrive } = window as unknown as {
      arrive: (topic: string, author: object, text: string, at: number) => void;
    };
    const author = { name: "Yui", npub: "npub1y5r8m2c4k7v9d3u2a", pubkey: "f".repeat(64) };
    const noon = Date.parse("2026-12-26T12:00:00+09:00");
    for (let n = 0; n < 150; n += 1)
      arrive("kitamura family", author, `between ${String(n)}`, noon + n);
  });
  await expect(answered).toBeHidden();
  await page.locator(".reply-quote").click();
  await expect(answered).toBeInViewport();
  await page.keyboard.type("On Sunday");
  await page.keyboard.press("Enter");
  await expect(page.locator(".post-text", { hasText: "On Sunday" }).last()).toBeInViewport();
});

test("what opens at the last bubble of a small window is whole, and closes at its button", async ({
  page,
}) => {
  await page.setViewportSize({ width: 720, height: 520 });
  await open(page, "family&talk");
  const last = page.locator("article").last();
  for (const name of ["More", "React", /Waiting/]) {
    await last.hover();
    const box = await last.getByRole("button", { name, exact: true }).boundingBox();
    if (box === null) throw new Error("the button is not shown");
    const press = () => page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    await press();
    await expect(page.locator(".menu-frame")).toBeInViewport({ ratio: 1 });
    await press();
    await expect(page.locator(".menu-frame")).toBeHidden();
    await expect(page.locator(".timeline textarea")).toBeFocused();
  }
});

test("the next post does not overlap a deleted one of one line", async ({ page }) => {
  await open(page, "");
  const field = page.locator(".timeline textarea");
  for (const text of ["one", "two", "three"]) {
    await field.fill(text);
    await field.press("Enter");
    await page.locator("article").getByText(text, { exact: true }).waitFor();
  }
  // A node sends a deleted post without its text, which changes the estimate of its height.
  await page.evaluate(() => {
    const { world } = (window as unknown as { mock: Mock }).mock;
    const post = [...world.posts.values()].flat().find(({ event }) => event.content === "two");
    if (post !== undefined) post.event = { ...post.event, content: "" };
  });
  await page.locator("article").getByText("two", { exact: true }).click({ button: "right" });
  await page.getByRole("menuitem", { name: /^Delete/ }).click();
  await page.locator(".post-deleted").waitFor();
  const gap = () =>
    page.locator(".feed-row:has(.post-deleted)").evaluate((row) => {
      const next = row.nextElementSibling?.getBoundingClientRect().top ?? NaN;
      return next - row.getBoundingClientRect().bottom;
    });
  await expect.poll(gap).toBe(0);
});
