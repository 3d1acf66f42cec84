// Lets work wait until the user sees what has been rendered.

/** Resolves after the next frame is painted. A hidden page paints nothing, so there it resolves at once. */
export function afterPaint(): Promise<void> {
  if (document.hidden) return Promise.resolve();
  // A frame's callbacks run before its paint, and a task that they queue runs after it.
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}
