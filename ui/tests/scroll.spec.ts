// Scrolls through a topic of 100,000 posts, up and down again, and of 100,000 keys, and measures: rows in the document,
// and how long scripts keep each step. Prints the figures and fails beyond the bounds.
import { expect, test, type CDPSession, type Locator, type Page } from "@playwright/test";
import { open } from "./scene";

const ROWS_MAX = 200;
/** Of the processor, in which a busy machine makes little difference. A frame has 16 ms. */
const STEP_P95_MS = 12;
/** What 100,000 keys may take, and all else with them. */
const HEAP_MAX = 256 * 1_048_576;
const STEPS = 450;
/** A fast turn of the wheel: 18,000 pixels a second at 60 frames. */
const STEP_PX = 300;

async function scriptSeconds(session: CDPSession): Promise<number> {
  const { metrics } = await session.send("Performance.getMetrics");
  return metrics.find((one) => one.name === "ScriptDuration")?.value ?? 0;
}

const quantile = (sorted: readonly number[], part: number) =>
  sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? 0;

/** Scrolls a box step by step, and takes the time that scripts keep each step. */
class Meter {
  private readonly times: number[] = [];

  private constructor(
    private readonly session: CDPSession,
    private readonly box: Locator,
  ) {}

  static async on(page: Page, box: Locator): Promise<Meter> {
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable", { timeDomain: "threadTicks" });
    return new Meter(session, box);
  }

  async step(px: number): Promise<void> {
    const before = await scriptSeconds(this.session);
    await this.box.evaluate(
      (element, by) =>
        new Promise<void>((done) => {
          element.scrollTop += by;
          requestAnimationFrame(() =>
            requestAnimationFrame(() => {
              done();
            }),
          );
        }),
      px,
    );
    this.times.push(((await scriptSeconds(this.session)) - before) * 1000);
  }

  async heapBytes(): Promise<number> {
    const { metrics } = await this.session.send("Performance.getMetrics");
    return metrics.find((one) => one.name === "JSHeapUsedSize")?.value ?? 0;
  }

  get p95(): number {
    return quantile(this.sorted(), 0.95);
  }

  figures() {
    const sorted = this.sorted();
    return {
      steps: sorted.length,
      script_ms: {
        p50: quantile(sorted, 0.5).toFixed(1),
        p95: quantile(sorted, 0.95).toFixed(1),
        max: (sorted.at(-1) ?? 0).toFixed(1),
      },
    };
  }

  private sorted(): number[] {
    return [...this.times].sort((a, b) => a - b);
  }
}

test("100,000 posts", async ({ page }) => {
  test.setTimeout(240_000);
  await page.setViewportSize({ width: 1280, height: 800 });
  const complaints = await open(page, "");
  await page.getByRole("navigation").first().getByRole("button", { name: "global" }).click();
  await page.locator(".feed-row").nth(5).waitFor();
  const feed = page.locator(".feed-scroll");
  const meter = await Meter.on(page, feed);

  let rows = 0;
  const ids = new Set<string>();
  const step = async (px: number) => {
    await meter.step(px);
    const shown = await feed.evaluate((element) =>
      [...element.querySelectorAll<HTMLElement>("article")].map((post) => post.dataset["id"] ?? ""),
    );
    rows = Math.max(rows, shown.length);
    for (const id of shown) ids.add(id);
    return shown;
  };

  for (let n = 0; n < STEPS; n += 1) await step(-STEP_PX);
  const up = ids.size;
  for (let n = 0; n < STEPS * 1.5; n += 1) {
    const shown = await step(STEP_PX);
    if (shown.includes(`e0${(99_999).toString(16).padStart(62, "0")}`)) break;
  }
  const last = await feed.evaluate(
    (element) => [...element.querySelectorAll<HTMLElement>("article")].at(-1)?.dataset["id"],
  );
  const heapMib = ((await meter.heapBytes()) / 1_048_576).toFixed(1);
  const figures = { ...meter.figures(), posts_seen: ids.size, rows_max: rows, heap_mib: heapMib };
  console.log(JSON.stringify(figures));
  expect(complaints).toEqual([]);
  expect(up).toBeGreaterThan(2300);
  expect(rows).toBeLessThanOrEqual(ROWS_MAX);
  expect(meter.p95).toBeLessThan(STEP_P95_MS);
  expect(last).toBe(`e0${(99_999).toString(16).padStart(62, "0")}`);
});

test("100,000 keys", async ({ page }) => {
  test.setTimeout(240_000);
  await page.setViewportSize({ width: 1280, height: 800 });
  const complaints = await open(page, "");
  await page.getByRole("navigation").first().getByRole("button", { name: "global" }).click();
  await page.keyboard.press("Alt+2");
  await page.locator(".entry-row").nth(5).waitFor();
  const table = page.locator(".entries-scroll");
  const meter = await Meter.on(page, table);
  let rows = 0;
  for (let n = 0; n < STEPS; n += 1) {
    await meter.step(STEP_PX);
    rows = Math.max(rows, await table.locator(".entry-row").count());
  }

  // To the very end: each page as soon as the one before is there.
  const last = page.locator('.entry-row[data-key="window/12499/value"]');
  for (let n = 0; n < 2000 && (await last.count()) === 0; n += 1) {
    await table.evaluate(
      (element) =>
        new Promise<void>((done) => {
          element.scrollTop = element.scrollHeight;
          requestAnimationFrame(() => {
            done();
          });
        }),
    );
  }
  await expect(last).toBeVisible();
  await expect(page.getByText("100,000 keys")).toBeVisible();
  const begun = Date.now();
  await last.click();
  await page.getByRole("heading", { name: "window/12499/value" }).waitFor();
  const chosenMs = Date.now() - begun;
  const bytes = await meter.heapBytes();
  const heapMib = (bytes / 1_048_576).toFixed(1);
  const figures = { ...meter.figures(), rows_max: rows, chosen_ms: chosenMs, heap_mib: heapMib };
  console.log(JSON.stringify(figures));
  expect(complaints).toEqual([]);
  expect(rows).toBeLessThanOrEqual(ROWS_MAX);
  expect(meter.p95).toBeLessThan(STEP_P95_MS);
  expect(bytes).toBeLessThan(HEAP_MAX);
});
