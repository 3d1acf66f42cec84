// Takes the picture of a screen. It is compared if `pictures/` has one of its name, and otherwise
// written to `target/pictures`. To keep one more, copy it from there and run `pictures:update`.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { PICTURES } from "./pack";

const NOT_KEPT = join(import.meta.dirname, "../../target/pictures");

/** Either way it waits until two pictures in a row are equal, so that composer and rows have settled. */
export async function takePicture(page: Page, name: string): Promise<void> {
  const file = `${name}.png`;
  if (existsSync(join(PICTURES, file))) {
    await expect(page).toHaveScreenshot(file);
    return;
  }
  const take = () => page.screenshot({ path: join(NOT_KEPT, file), animations: "disabled" });
  let latest = await take();
  const hasSettled = async () => {
    const previous = latest;
    latest = await take();
    return latest.equals(previous);
  };
  await expect.poll(hasSettled, { message: `${name} keeps changing` }).toBe(true);
}
