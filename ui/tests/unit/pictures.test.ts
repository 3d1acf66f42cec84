import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";
import { packed, PICTURES, SHIFT_MAX } from "../pack";
import { decoded, encoded } from "../png";
import { WALK_THROUGH } from "../walk-through";

const BYTES_MAX = 170_000;

describe("a kept picture", () => {
  it("is small", () => {
    const names = readdirSync(PICTURES);
    expect(names.length).toBeGreaterThan(20);
    expect(names.filter((name) => statSync(join(PICTURES, name)).size > BYTES_MAX)).toEqual([]);
  });

  // The picture of a screen that was renamed would no longer be compared, and nothing would fail.
  it("has the name of a screen", () => {
    const read = (spec: string) => readFileSync(join(import.meta.dirname, "..", spec), "utf8");
    const desktop = read("pictures.spec.ts");
    const phone = read("phone.spec.ts");
    const isTaken = (name: string) =>
      name.startsWith("phone-")
        ? phone.includes(`check(page, "${name.slice("phone-".length)}")`)
        : desktop.includes(`name: "${name}"`) || WALK_THROUGH.some((one) => one.name === name);
    const names = readdirSync(PICTURES).map((file) => basename(file, ".png"));
    expect(names.filter((name) => !isTaken(name))).toEqual([]);
  });

  it("is packed already", () => {
    const pixels = decoded(readFileSync(join(PICTURES, "first-start-small.png")));
    expect(packed(pixels).rgb.equals(pixels.rgb)).toBe(true);
    expect(decoded(encoded(pixels)).rgb.equals(pixels.rgb)).toBe(true);
  });
});

describe("packing", () => {
  it("keeps what is frequent, and moves what is rare by little", () => {
    const area = [241, 241, 237];
    const rare = [[240, 239, 233], [200, 0, 0], area.map((one) => one - SHIFT_MAX - 1)];
    const pixels = [area, area, area, ...rare].flat();
    const before = { width: 2, height: 3, rgb: Buffer.from(pixels) };
    const after = packed(before);
    expect([...after.rgb]).toEqual([area, area, area, area, ...rare.slice(1)].flat());
    expect(packed(after)).toEqual(after);
  });
});

describe("a PNG", () => {
  it("of another kind is refused", () => {
    expect(() => decoded(Buffer.from("GIF89a"))).toThrow("no PNG");
  });
});
