// A press with the mouse never takes the keys away from what is written: buttons leave the focus
// where it is, and a press beside everything gives it to the composer.
import { useEffect } from "react";
import { focusComposer, isTyping } from "../../components/focus";
import * as ipc from "../../ipc";
import { isTouch } from "../../stores/app/device";
import { useView } from "../../stores/app/view";

const TAKES_KEYS =
  "button, [role=link], input, textarea, select, label, [role=dialog], [role=menu], [role=row]";

const elementOf = (event: Event) => (event.target instanceof Element ? event.target : null);

export function usePointer(): void {
  useEffect(() => {
    const onMouseDown = (event: MouseEvent) => {
      if (event.button === 0 && elementOf(event)?.closest("button") != null) event.preventDefault();
    };
    const onClick = (event: MouseEvent) => {
      const target = elementOf(event);
      if (event.defaultPrevented || useView.getState().overlay !== null) return;
      if (target === null || target.closest(TAKES_KEYS) !== null) return;
      // The user marks a text to copy it.
      if (window.getSelection()?.isCollapsed === false) return;
      // A tap beside the field lowers the keyboard. Safari would keep it up.
      if (isTouch() && isTyping(document.activeElement) && target.closest(".composer") === null)
        (document.activeElement as HTMLElement).blur();
      focusComposer(target);
    };
    // The browser's menu offers to go back and to load anew, which is nothing here; in a field it
    // pastes. In a real browser it stays.
    const onMenu = (event: MouseEvent) => {
      if (!isTyping(event.target) && !ipc.isBrowser()) event.preventDefault();
    };
    window.addEventListener("mousedown", onMouseDown);
    window.addEventListener("click", onClick);
    window.addEventListener("contextmenu", onMenu);
    return () => {
      window.removeEventListener("mousedown", onMouseDown);
      window.removeEventListener("click", onClick);
      window.removeEventListener("contextmenu", onMenu);
    };
  }, []);
}
