// Fingers on the screen of a phone, as Chromium's own touch events. Playwright only taps.
import type { CDPSession, Locator, Page } from "@playwright/test";

export type Spot = { x: number; y: number };

const STEPS = 6;
const STEP_MS = 16;
const REST_MS = 200;

async function middleOf(target: Locator): Promise<Spot> {
  await target.scrollIntoViewIfNeeded();
  const box = await target.boundingBox();
  if (box === null) throw new Error("the target is not on the screen");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

export class Fingers {
  private constructor(private readonly session: CDPSession) {}

  static async on(page: Page): Promise<Fingers> {
    return new Fingers(await page.context().newCDPSession(page));
  }

  /** Holds a finger on `target` until `opened` is there. */
  async hold(target: Locator, opened: Locator): Promise<void> {
    await this.touch("touchStart", [await middleOf(target)]);
    await opened.waitFor();
    await this.touch("touchEnd", []);
  }

  async swipe(from: Locator | Spot, x: number, y: number): Promise<void> {
    const start = "x" in from ? from : await middleOf(from);
    await this.move((part) => [{ x: start.x + x * part, y: start.y + y * part }]);
  }

  /** Spreads two fingers over `target` by `factor`, or brings them together. */
  async pinch(target: Locator, factor: number): Promise<void> {
    const { x, y } = await middleOf(target);
    const reach = (part: number) => 50 * (1 + (factor - 1) * part);
    await this.move((part) => [-1, 1].map((side) => ({ x: x + side * reach(part), y })));
  }

  /** The fingers rest before they lift. After a fling, Chromium would swallow the next tap. */
  private async move(spotsAt: (part: number) => Spot[]): Promise<void> {
    const began = Date.now() - REST_MS - STEPS * STEP_MS;
    await this.touch("touchStart", spotsAt(0), began);
    for (let step = 1; step <= STEPS; step += 1) {
      await this.touch("touchMove", spotsAt(step / STEPS), began + step * STEP_MS);
    }
    await this.touch("touchEnd", []);
  }

  private async touch(
    type: "touchStart" | "touchMove" | "touchEnd",
    spots: Spot[],
    atMs = Date.now(),
  ): Promise<void> {
    const touchPoints = spots.map((spot, id) => ({ ...spot, id }));
    await this.session.send("Input.dispatchTouchEvent", {
      type,
      touchPoints,
      timestamp: atMs / 1000,
    });
  }
}
