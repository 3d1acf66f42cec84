// Makes the images of the README and the guides from the kept pictures, so that they stay current.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decoded, encoded, type Pixels } from "./png";
import { WALK_THROUGH } from "./walk-through";

const IMAGES = join(import.meta.dirname, "../../docs/images");
/** Around and between the screens of a phone. */
const MARGIN_PX = 24;
const GROUND = Buffer.from([0xc9, 0xcc, 0xc6]);

/** Each image, and the pictures that it shows from left to right. */
const SOURCES: Record<string, string[]> = {
  "desktop-en": ["family-light"],
  "desktop-ja": ["family-dark-ja"],
  "entries-en": ["entries-light"],
  "phone-en": ["phone-list-light", "phone-conversation-light", "phone-members-light"],
  "phone-ja": ["phone-list-dark-ja", "phone-conversation-dark-ja", "phone-sheet-dark-ja"],
  ...Object.fromEntries(WALK_THROUGH.map(({ name }) => [name, [name]])),
};

function sideBySide(screens: Pixels[]): Pixels {
  const margin = screens.length > 1 ? MARGIN_PX : 0;
  const width = screens.reduce((sum, screen) => sum + screen.width + margin, margin);
  const height = Math.max(...screens.map((screen) => screen.height)) + 2 * margin;
  const rgb = Buffer.alloc(3 * width * height, GROUND);
  let left = margin;
  for (const screen of screens) {
    const line = 3 * screen.width;
    for (let y = 0; y < screen.height; y += 1) {
      screen.rgb.copy(rgb, 3 * ((margin + y) * width + left), y * line, (y + 1) * line);
    }
    left += screen.width + margin;
  }
  return { width, height, rgb };
}

export function writeDocsImages(pictures: string): void {
  for (const [image, names] of Object.entries(SOURCES)) {
    const screens = names.map((name) => decoded(readFileSync(join(pictures, `${name}.png`))));
    writeFileSync(join(IMAGES, `${image}.png`), encoded(sideBySide(screens)));
  }
}
