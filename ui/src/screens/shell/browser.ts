// What the page follows in a browser, and not in the window: the size of the screen, the keyboard on
// it, long presses and the history.
import { watchLongPress } from "../../components/longPress";
import { PHONE, useDevice } from "../../stores/app/device";
import { followHistory } from "../../stores/app/history";

/** A visual viewport that is this much lower than the page has a keyboard below it. */
const KEYBOARD_PX = 120;

/** Call it once, before the app starts. */
export function enterBrowser(): void {
  followDevice();
  followViewport();
  watchLongPress();
  followHistory();
}

function followDevice(): void {
  const narrow = window.matchMedia(`(max-width: ${String(PHONE - 0.02)}px)`);
  const coarse = window.matchMedia("(pointer: coarse)");
  const update = () => {
    const { classList } = document.documentElement;
    // A phone held sideways is still a phone. The screen tells, since a keyboard lowers the page.
    const isSmall = coarse.matches && Math.min(screen.width, screen.height) < PHONE;
    useDevice.setState({
      isPhone: classList.toggle("phone", narrow.matches || isSmall),
      isTouch: classList.toggle("touch", coarse.matches),
    });
  };
  update();
  narrow.addEventListener("change", update);
  coarse.addEventListener("change", update);
}

/** Safari lays its keyboard over the page and scrolls the page away, instead of making it lower. */
function followViewport(): void {
  const viewport = window.visualViewport;
  if (viewport === null) return;
  const update = () => {
    // The user has zoomed in, and moves over a page that must keep its size.
    if (viewport.scale > 1.01) return;
    const { style, classList, clientHeight } = document.documentElement;
    style.setProperty("--viewport-top", `${String(viewport.offsetTop)}px`);
    style.setProperty("--viewport-height", `${String(viewport.height)}px`);
    classList.toggle("keyboard", clientHeight - viewport.height > KEYBOARD_PX);
  };
  update();
  viewport.addEventListener("resize", update);
  viewport.addEventListener("scroll", update);
}
