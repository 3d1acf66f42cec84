// A menu where the pointer was pressed, or at what the keyboard has chosen; inside of the window.
import { useLayoutEffect } from "react";
import { createPortal } from "react-dom";
import { autoUpdate, shift, useFloating } from "@floating-ui/react-dom";
import { useHasSheets } from "../stores/app/device";
import { Menu, MenuItems, type MenuEntry } from "./Menu";
import { IN_WINDOW } from "./Popover";
import { Sheet } from "./Sheet";

/** A place in the window, and the part of it that the menu belongs to. */
export type Point = { x: number; y: number; area: Element };

/** Where the menu belongs: a press of the menu key has no place, so it is at the element. */
export function pointOf(event: React.MouseEvent): Point {
  const area = event.currentTarget.closest("nav, main, aside") ?? document.body;
  if (event.clientX > 0 || event.clientY > 0) return { x: event.clientX, y: event.clientY, area };
  const box = event.currentTarget.getBoundingClientRect();
  return { x: box.left + 48, y: box.top + 24, area };
}

type ContextMenuProps = {
  at: Point;
  label: string;
  items: readonly MenuEntry[];
  onClose: () => void;
};

export function ContextMenu({ at, label, items, onClose }: ContextMenuProps) {
  const {
    refs: { setFloating, setReference },
    floatingStyles,
  } = useFloating({
    strategy: "fixed",
    placement: "bottom-start",
    middleware: [shift(IN_WINDOW)],
    whileElementsMounted: autoUpdate,
  });
  useLayoutEffect(() => {
    setReference({ getBoundingClientRect: () => new DOMRect(at.x, at.y) });
  }, [at, setReference]);
  if (useHasSheets()) {
    // A sheet stands far from what was pressed, and so names it.
    return (
      <Sheet label={label} onClose={onClose}>
        <p className="sheet-title heading ellipsis">{label}</p>
        <MenuItems label={label} items={items} onClose={onClose} />
      </Sheet>
    );
  }
  return createPortal(
    <div ref={setFloating} className="menu-frame" style={floatingStyles}>
      <Menu label={label} items={items} onClose={onClose} />
    </div>,
    at.area,
  );
}
