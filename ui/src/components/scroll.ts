// What the keys that scroll do with posts, also while the composer has the focus.

/** How much of the page before stays in sight. */
const KEPT_PX = 48;

export function scrollBy(scroller: HTMLElement, key: string): void {
  const page = Math.max(scroller.clientHeight - KEPT_PX, KEPT_PX);
  if (key === "PageUp") scroller.scrollTop -= page;
  else if (key === "PageDown") scroller.scrollTop += page;
  else if (key === "Home") scroller.scrollTop = 0;
  else if (key === "End") scroller.scrollTop = scroller.scrollHeight;
}
