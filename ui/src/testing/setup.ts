// What every test starts with: matchers, a size for what scrolls, an empty storage.
import { performance } from "node:perf_hooks";
import "@testing-library/jest-dom/vitest";
import { cleanup, configure, prettyDOM } from "@testing-library/react";
import { afterEach, beforeEach } from "vitest";
import { loadLanguage } from "../i18n/catalogues";
import { DEADLINE_MS } from "./deadline";

await loadLanguage("ja");

const VIEW = { width: 800, height: 600 };
const ROW_HEIGHT = 60;

configure({
  asyncUtilTimeout: DEADLINE_MS,
  // A query for the text of a post means the post, not its copy in the topic list.
  defaultIgnore: "script, style, .row-post",
  // The default prints the page for each look of a wait. `afterEach` prints it once, for a failure.
  getElementError: (message) => new Error(message ?? ""),
});

/**
 * The tests load no style sheet, so an element's style follows from its tag and a few attributes. jsdom
 * would match all its default rules again for each element of each query.
 */
const computeStyle = window.getComputedStyle.bind(window);
// Only an element in the document has a style. No query finds one in a closed shadow tree.
const host = document.documentElement.appendChild(document.createElement("div"));
const samples = host.attachShadow({ mode: "closed" });
const styles = new Map<string, CSSStyleDeclaration>();
window.getComputedStyle = (element: Element): CSSStyleDeclaration => {
  const attributes = ["type", "hidden", "open", "style"].map((name) => element.getAttribute(name));
  const key = JSON.stringify([element.tagName, ...attributes]);
  const style =
    styles.get(key) ?? computeStyle(samples.appendChild(element.cloneNode() as Element));
  styles.set(key, style);
  return style;
};

// jsdom has no canvas either, and would print that for each call.
HTMLCanvasElement.prototype.getContext = () => null;

/** What scrolls and holds only the rows that are near the screen. */
const isScroller = (element: Element) =>
  element.classList.contains("feed-scroll") || element.classList.contains("entries-scroll");

/** jsdom lays nothing out; the feed needs the size of its frame and of its rows. */
const sizeOf = (element: HTMLElement) => {
  if (isScroller(element)) return VIEW;
  return { width: VIEW.width, height: element.classList.contains("feed-row") ? ROW_HEIGHT : 0 };
};

Object.defineProperties(HTMLElement.prototype, {
  offsetWidth: {
    configurable: true,
    get(this: HTMLElement) {
      return sizeOf(this).width;
    },
  },
  offsetHeight: {
    configurable: true,
    get(this: HTMLElement) {
      return sizeOf(this).height;
    },
  },
});

/** The feed is as high as its rows say. */
const heightOfFeed = (element: Element) =>
  isScroller(element)
    ? Number.parseFloat(
        element.querySelector<HTMLElement>(".feed, .entries-rows")?.style.height ?? "0",
      )
    : 0;

Object.defineProperties(Element.prototype, {
  clientHeight: {
    configurable: true,
    get(this: Element) {
      return isScroller(this) ? VIEW.height : 0;
    },
  },
  scrollHeight: {
    configurable: true,
    get(this: Element) {
      return heightOfFeed(this);
    },
  },
});

class NoResizes {
  observe(): void {
    // Nothing changes its size in jsdom.
  }
  unobserve(): void {
    // As above.
  }
  disconnect(): void {
    // As above.
  }
}

/** Whatever is in the page is in view. */
class AllInView {
  constructor(private readonly tell: (entries: Partial<IntersectionObserverEntry>[]) => void) {}
  observe(target: Element): void {
    this.tell([{ target, isIntersecting: true }]);
  }
  unobserve(): void {
    // Each element is told once.
  }
}

// That of jsdom keeps no marks.
Object.defineProperty(window, "performance", {
  value: performance,
  configurable: true,
  writable: true,
});
Object.assign(window, {
  ResizeObserver: NoResizes,
  IntersectionObserver: AllInView,
  innerWidth: 1280,
  innerHeight: 800,
});
Element.prototype.scrollTo = function scrollTo(this: Element, to?: ScrollToOptions | number): void {
  if (typeof to !== "object" || to.top === undefined) return;
  this.scrollTop = Math.max(0, Math.min(to.top, this.scrollHeight - this.clientHeight));
  this.dispatchEvent(new Event("scroll"));
};
Element.prototype.scrollIntoView = () => undefined;

beforeEach(() => {
  localStorage.clear();
});

afterEach(({ task }) => {
  if (task.result?.state === "fail") console.error(prettyDOM(document.body));
  cleanup();
});
