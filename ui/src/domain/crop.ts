// The square of a picture that the user chooses for a photo: moving it, and where the picture then lies. Pure.
import type { Crop } from "../ipc/bindings";

export const ZOOM_MAX = 4;

/** The largest square in the middle. */
export const MIDDLE: Crop = { x: 0.5, y: 0.5, side: 1 };

const clamp = (value: number, least: number, most: number) =>
  Math.min(Math.max(value, least), most);

/** The size of a picture in sides of the square. `shape` is its width by its height. */
const sizeOf = ({ side }: Crop, shape: number) => ({
  width: Math.max(shape, 1) / side,
  height: Math.max(1 / shape, 1) / side,
});

/** The place of a square that begins `start` into a picture of this `length`, both in its sides. */
const positionOf = (start: number, length: number) =>
  length > 1 ? clamp(start / (length - 1), 0, 1) : 0.5;

/** The picture's box in sides of the square, from the square's top left corner. */
export function boxAround(crop: Crop, shape: number) {
  const { width, height } = sizeOf(crop, shape);
  return { width, height, left: (1 - width) * crop.x, top: (1 - height) * crop.y };
}

/** Moves the square by parts of its side, as far as the picture reaches. */
export function moved(crop: Crop, shape: number, right: number, down: number): Crop {
  const { width, height, left, top } = boxAround(crop, shape);
  return { ...crop, x: positionOf(right - left, width), y: positionOf(down - top, height) };
}

/** Resizes the square around its middle, as far as the picture reaches. */
export function zoomed(crop: Crop, shape: number, zoom: number): Crop {
  const side = 1 / clamp(zoom, 1, ZOOM_MAX);
  const { left, top } = boxAround(crop, shape);
  const { width, height } = sizeOf({ ...crop, side }, shape);
  const start = (edge: number) => ((0.5 - edge) * crop.side) / side - 0.5;
  return { x: positionOf(start(left), width), y: positionOf(start(top), height), side };
}
