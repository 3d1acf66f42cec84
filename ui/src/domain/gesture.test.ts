import { describe, expect, it } from "vitest";
import { directionOf, isAtEdge, pinched, stepOf, UNZOOMED, ZOOM_MAX } from "./gesture";

const STAGE = { width: 400, height: 800 };
const PICTURE = { width: 400, height: 300 };
const at = (x: number, y = 0) => ({ x, y });

describe("a finger", () => {
  it("has a direction once it has left its spot", () => {
    const moves = [at(5, 5), at(30, 20), at(-30, 20), at(20, 30), at(0, -30)];
    expect(moves.map(directionOf)).toEqual([null, "right", "left", "down", "up"]);
  });

  it("belongs to the browser at both edges", () => {
    expect([10, 60, 380].map((x) => isAtEdge(x, 390))).toEqual([true, false, true]);
  });
});

describe("a pinch", () => {
  it("keeps the spot between the fingers under them", () => {
    const step = stepOf([at(50), at(150)], [at(0), at(200)]);
    expect(pinched(UNZOOMED, step, STAGE, PICTURE)).toEqual({ x: -100, y: 0, scale: 2 });
  });

  it("stays between the whole picture and the largest scale", () => {
    const by = (spread: number) => ({ from: at(90, 90), by: at(0), spread });
    expect(pinched({ x: 80, y: 0, scale: 2 }, by(0.1), STAGE, PICTURE)).toEqual(UNZOOMED);
    expect(pinched(UNZOOMED, by(9), STAGE, PICTURE).scale).toBe(ZOOM_MAX);
    expect(pinched(UNZOOMED, by(99), STAGE, { width: 96, height: 800 }).scale).toBe(16);
  });

  it("moves an enlarged picture up to its edges", () => {
    const drag = stepOf([at(0)], [at(900, 900)]);
    const zoom = { ...UNZOOMED, scale: 3 };
    expect(pinched(zoom, drag, STAGE, PICTURE)).toEqual({ x: 400, y: 50, scale: 3 });
  });
});
