// Tab goes from area to area: header, topics, timeline, composer and so on; arrows go on within one.
// Where there is much to fill in, in the settings and in dialogs, Tab does what it does elsewhere.
import { FOCUSABLE, focusComposer, isTyping, moveFocus } from "../../components/focus";

/**
 * Marks what arrows go through. Its value is its place among the areas: header 1, topics 2, timeline 3,
 * composer 4 and its tools 5, thread 6, its composer 7 and tools 8; others follow as they stand.
 */
const AREA = "[data-arrows]";

/** Whether neither an attribute nor the layout of this width hides it. */
function isShown(element: Element | null): boolean {
  if (element === null) return true;
  const isHidden = element.hasAttribute("hidden") || getComputedStyle(element).display === "none";
  return !isHidden && isShown(element.parentElement);
}

/** What had the focus last in each area. */
const left = new WeakMap<Element, HTMLElement>();

function inside(area: Element): HTMLElement[] {
  const all = [...area.querySelectorAll<HTMLElement>(FOCUSABLE)];
  return all.filter((one) => isShown(one) && one.closest(AREA) === area);
}

/** Posts are gone through as a whole; what belongs to one lies to its right. */
const postsIn = (area: Element) => [...area.querySelectorAll<HTMLElement>("article")];

function stopIn(area: Element): HTMLElement | undefined {
  const posts = postsIn(area);
  const all = posts.length > 0 ? posts : inside(area);
  const last = left.get(area);
  if (last !== undefined && all.includes(last)) return last;
  const chosen = all.findLast((one) =>
    one.matches("article[tabindex='0'], [aria-current=page], [aria-selected=true]"),
  );
  return chosen ?? (posts.length > 0 ? posts.at(-1) : all[0]);
}

/** Everything that Tab stops at, one for each area, in their order. */
function stops(): { of: Element; stop: HTMLElement }[] {
  const shell = document.querySelector(".shell");
  if (shell === null) return [];
  const found = new Map<Element, HTMLElement>();
  for (const one of shell.querySelectorAll<HTMLElement>(FOCUSABLE)) {
    if (!isShown(one)) continue;
    const area = one.closest(AREA) ?? one;
    const stop = area === one ? one : stopIn(area);
    if (stop !== undefined) found.set(area, stop);
  }
  const rank = (of: Element) => Number(of.getAttribute("data-arrows") ?? "") || 9;
  return [...found].map(([of, stop]) => ({ of, stop })).sort((a, b) => rank(a.of) - rank(b.of));
}

/** Goes to the next area, or the one before. */
export function moveArea(by: 1 | -1): boolean {
  const at = document.activeElement;
  const all = stops();
  const area = at?.closest(AREA) ?? at;
  if (at instanceof HTMLElement && area !== null && area !== at) left.set(area, at);
  const here = all.findIndex(({ of }) => of === area);
  if (here === -1) return focusComposer();
  const next = all[(here + by + all.length) % all.length];
  moveFocus(next?.stop);
  return next !== undefined;
}

/** What an arrow, Home or End does in an area that has no keys of its own. */
export function moveWithin(event: KeyboardEvent): boolean {
  const at = event.target;
  if (!(at instanceof HTMLElement) || isTyping(at)) return false;
  const area = at.closest(AREA);
  if (area === null) return false;
  const post = at.closest("article");
  const isAlong = event.key === "ArrowLeft" || event.key === "ArrowRight";
  const all =
    post === null
      ? inside(area)
      : isAlong
        ? [post, ...inside(area).filter((one) => one !== post && post.contains(one))]
        : postsIn(area);
  const here = all.indexOf(isAlong || post === null ? at : post);
  const last = all.length - 1;
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: here + 1,
    ArrowRight: here + 1,
    ArrowUp: here - 1,
    ArrowLeft: here - 1,
    Home: 0,
    End: last,
  };
  const to = steps[event.key];
  if (to === undefined) return false;
  moveFocus(all[Math.min(Math.max(to, 0), last)]);
  return true;
}
