// Which posts of a timeline or a thread are really on screen, by their boxes.

/** The ids of the posts in the scrolling element that show whole, or fill half of it. */
export function postsOnScreen(scroller: Element | null): Set<string> {
  const ids = new Set<string>();
  if (scroller === null) return ids;
  const frame = scroller.getBoundingClientRect();
  for (const article of scroller.querySelectorAll<HTMLElement>("article.post[data-id]")) {
    const { top, bottom, height } = article.getBoundingClientRect();
    const shown = Math.min(bottom, frame.bottom) - Math.max(top, frame.top);
    // Boxes lie on fractions of pixels.
    const isShown = shown > 0 && shown + 1 >= Math.min(height, frame.height / 2);
    if (isShown) ids.add(article.dataset["id"] ?? "");
  }
  return ids;
}
