import { expect, it } from "vitest";
import { boxAround, MIDDLE, moved, zoomed } from "./crop";

it("the picture covers the square, whatever its shape", () => {
  expect(boxAround(MIDDLE, 2)).toEqual({ width: 2, height: 1, left: -0.5, top: 0 });
  const low = { x: 0.5, y: 1, side: 0.5 };
  expect(boxAround(low, 1 / 2)).toEqual({ width: 2, height: 4, left: -0.5, top: -3 });
});

it("the square moves to the edge of the picture and no further", () => {
  expect(moved(MIDDLE, 2, 0.25, 0.25)).toEqual({ x: 0.75, y: 0.5, side: 1 });
  expect(moved({ ...MIDDLE, side: 0.5 }, 2, -9, 9)).toEqual({ x: 0, y: 1, side: 0.5 });
});

it("zooming keeps the middle of the square, within its limits", () => {
  const close = zoomed({ ...MIDDLE, x: 0 }, 2, 2);
  expect(boxAround(close, 2)).toEqual({ width: 4, height: 2, left: -0.5, top: -0.5 });
  expect(zoomed({ x: 1, y: 1, side: 0.25 }, 2, 0)).toEqual({ x: 1, y: 0.5, side: 1 });
  expect(zoomed(MIDDLE, 1, 99).side).toBe(0.25);
});
