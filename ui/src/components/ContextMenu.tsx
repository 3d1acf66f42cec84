// A menu where the pointer was pressed, or at what the keyboard has chosen; inside of the window.
import { useLayoutEffect, useRef } from "react";
import { createPortal } from "react-dom";
import { useHasSheets } from "../stores/app/device";
import { Menu, MenuItems, type MenuEntry } from "./Menu";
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

const EDGE_PX = 8;

type ContextMenuProps = {
  at: Point;
  label: string;
  items: readonly MenuEntry[];
  onClose: () => void;
};

export function ContextMenu({ at, label, items, onClose }: ContextMenuProps) {
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = frame.current;
    const menu = box?.firstElementChild;
    if (box == null || menu == null) return;
    const place = () => {
      const { width, height } = menu.getBoundingClientRect();
      const x = Math.min(at.x, window.innerWidth - width - EDGE_PX);
      const y = Math.min(at.y, window.innerHeight - height - EDGE_PX);
      box.style.left = `${String(Math.max(EDGE_PX, x))}px`;
      box.style.top = `${String(Math.max(EDGE_PX, y))}px`;
    };
    place();
    // The items of a second level take another room.
    const observer = new ResizeObserver(place);
    observer.observe(menu);
    return () => {
      observer.disconnect();
    };
  }, [at]);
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
    <div ref={frame} className="menu-frame">
      <Menu label={label} items={items} onClose={onClose} />
    </div>,
    at.area,
  );
}
