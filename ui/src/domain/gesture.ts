// What the movements of fingers mean: a swipe, a pull, a pinch. Pure.

export type Spot = { x: number; y: number };

/** A finger that moves less than this still presses. */
export const SLOP_PX = 10;
/** A swipe or a pull acts from this length on. */
export const SWIPE_PX = 64;
/** The browser's own swipes begin this near the edge of the screen. */
const EDGE_PX = 24;

export const isAtEdge = (x: number, width: number): boolean => x < EDGE_PX || x > width - EDGE_PX;

export const distance = (a: Spot, b: Spot): number => Math.hypot(a.x - b.x, a.y - b.y);

export type Direction = "left" | "right" | "up" | "down";

/** Null until the finger has left the spot where it came down. */
export function directionOf({ x, y }: Spot): Direction | null {
  if (Math.hypot(x, y) < SLOP_PX) return null;
  if (Math.abs(x) > Math.abs(y)) return x > 0 ? "right" : "left";
  return y > 0 ? "down" : "up";
}

/** One step of one or two fingers: where their middle was, how it moved, and how far they spread. */
export type Step = { from: Spot; by: Spot; spread: number };

export function stepOf(before: readonly Spot[], after: readonly Spot[]): Step {
  const middle = ([a = { x: 0, y: 0 }, b = a]: readonly Spot[]) => ({
    x: (a.x + b.x) / 2,
    y: (a.y + b.y) / 2,
  });
  const span = ([a, b]: readonly Spot[]) => (a && b ? Math.max(distance(a, b), 1) : 1);
  const [from, to] = [middle(before), middle(after)];
  return { from, by: { x: to.x - from.x, y: to.y - from.y }, spread: span(after) / span(before) };
}

/** An enlarged picture: its scale, and how far its middle is from that of the stage. */
export type Zoom = Spot & { scale: number };

export const UNZOOMED: Zoom = { x: 0, y: 0, scale: 1 };
export const ZOOM_MAX = 4;

/** The largest scale for a picture of this width by height. A long screenshot needs more to be read. */
export function zoomMaxOf(shape: number): number {
  const doublings = Math.ceil(Math.log2(Math.max(shape, 1 / shape) / 2.5));
  return ZOOM_MAX * 2 ** Math.min(Math.max(doublings, 0), 3);
}

type Size = { width: number; height: number };

/**
 * Keeps the spot between the fingers under them, and the picture's edges outside the stage. `from`
 * counts from the middle of the stage; `picture` is its size at scale 1.
 */
export function pinched(zoom: Zoom, { from, by, spread }: Step, stage: Size, picture: Size): Zoom {
  const zoomMax = zoomMaxOf(picture.width / picture.height);
  const scale = Math.min(Math.max(zoom.scale * spread, 1), zoomMax);
  const along = (axis: "x" | "y", side: keyof Size) => {
    const wanted = from[axis] + by[axis] - ((from[axis] - zoom[axis]) * scale) / zoom.scale;
    const room = (picture[side] * scale - stage[side]) / 2;
    return room <= 0 ? 0 : Math.min(Math.max(wanted, -room), room);
  };
  return { x: along("x", "width"), y: along("y", "height"), scale };
}
