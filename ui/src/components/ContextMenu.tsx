// A context menu and its place. The code that positions it is read after the first posts.
export { ContextMenu } from "./deferred";

/** A place in the window, and the part of it that the menu belongs to. */
export type Point = { x: number; y: number; area: Element };

/** Where the menu belongs: a press of the menu key has no place, so it is at the element. */
export function pointOf(event: React.MouseEvent): Point {
  const area = event.currentTarget.closest("nav, main, aside") ?? document.body;
  if (event.clientX > 0 || event.clientY > 0) return { x: event.clientX, y: event.clientY, area };
  const box = event.currentTarget.getBoundingClientRect();
  return { x: box.left + 48, y: box.top + 24, area };
}
