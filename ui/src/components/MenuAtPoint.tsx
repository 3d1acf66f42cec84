// A menu where the pointer was pressed, or at what the keyboard has chosen; inside of the window.
import { useLayoutEffect } from "react";
import { createPortal } from "react-dom";
import { autoUpdate, shift, useFloating } from "@floating-ui/react-dom";
import { useHasSheets } from "../stores/app/device";
import { Menu, MenuItems, type MenuEntry } from "./Menu";
import { IN_WINDOW } from "./Popover";
import { Sheet } from "./Sheet";
import type { Point } from "./ContextMenu";

type MenuAtPointProps = {
  at: Point;
  label: string;
  items: readonly MenuEntry[];
  onClose: () => void;
};

export function MenuAtPoint({ at, label, items, onClose }: MenuAtPointProps) {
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
