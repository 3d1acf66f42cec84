// A small menu that floats at a button. Arrow keys move, Escape closes, the focus goes back.
// On a touch screen it is a sheet.
import { useEffect, useRef, useState, type ReactNode } from "react";
import { Check, ChevronRight, Ellipsis } from "lucide-react";
import { useText } from "../i18n";
import { useHasSheets } from "../stores/app/device";
import { borrowFocus, moveFocus } from "./focus";
import { Sheet } from "./Sheet";
import { useDismiss } from "./useDismiss";

export type MenuItem = {
  label: ReactNode;
  key: string;
  icon?: ReactNode;
  isDanger?: boolean;
  /** Makes it one of several choices, of which one is checked. */
  isChecked?: boolean;
  /** A floating menu has it one level down, behind "More". */
  isRare?: boolean;
  run: () => void;
};

type MenuProps = {
  label: string;
  items: readonly MenuItem[];
  onClose: () => void;
  side?: "up" | "down";
};

export function Menu(props: MenuProps) {
  if (!useHasSheets()) return <FloatingMenu {...props} />;
  return (
    <Sheet label={props.label} onClose={props.onClose}>
      <MenuItems {...props} />
    </Sheet>
  );
}

/** The menu within a sheet. */
export function MenuItems({ label, items, onClose }: MenuProps) {
  return (
    <div role="menu" aria-label={label}>
      <Buttons items={items} tabIndex={0} onClose={onClose} />
    </div>
  );
}

function FloatingMenu({ label, items, onClose, side = "down" }: MenuProps) {
  const t = useText();
  const box = useRef<HTMLDivElement>(null);
  const [showsRare, setShowsRare] = useState(false);
  useEffect(() => borrowFocus(box.current), []);
  useEffect(() => {
    moveFocus(box.current?.querySelector<HTMLElement>("[role^=menuitem]"));
  }, [showsRare]);
  useDismiss(box, onClose);
  const move = (by: number) => {
    const all = [...(box.current?.querySelectorAll<HTMLElement>("[role^=menuitem]") ?? [])];
    const at = all.findIndex((item) => item === document.activeElement);
    moveFocus(all[(at + by + all.length) % all.length]);
  };
  return (
    <div
      ref={box}
      className={`menu menu-${side}`}
      role="menu"
      aria-label={label}
      tabIndex={-1}
      onBlur={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget)) onClose();
      }}
      onKeyDown={(event) => {
        event.stopPropagation();
        if (event.key === "Escape" || event.key === "Tab") onClose();
        else if (event.key === "ArrowDown") move(1);
        else if (event.key === "ArrowUp") move(-1);
        else return;
        event.preventDefault();
      }}
    >
      <Buttons
        items={items.filter(({ isRare = false }) => isRare === showsRare)}
        tabIndex={-1}
        onClose={onClose}
      />
      {showsRare || !items.some(({ isRare }) => isRare) ? null : (
        <button
          type="button"
          role="menuitem"
          aria-haspopup="menu"
          tabIndex={-1}
          className="menu-item"
          onClick={() => {
            // The button leaves the page, and the menu would close without the focus.
            box.current?.focus();
            setShowsRare(true);
          }}
        >
          <Ellipsis size={16} strokeWidth={1.75} aria-hidden="true" />
          <span className="grow">{t.more}</span>
          <ChevronRight size={14} strokeWidth={2} aria-hidden="true" />
        </button>
      )}
    </div>
  );
}

type ButtonsProps = Pick<MenuProps, "items" | "onClose"> & { tabIndex: number };

function Buttons({ items, tabIndex, onClose }: ButtonsProps) {
  return items.map((item) => (
    <button
      key={item.key}
      type="button"
      role={item.isChecked === undefined ? "menuitem" : "menuitemradio"}
      aria-checked={item.isChecked}
      tabIndex={tabIndex}
      className={item.isDanger === true ? "menu-item menu-danger" : "menu-item"}
      onClick={() => {
        onClose();
        item.run();
      }}
    >
      {item.icon}
      <span className="ellipsis grow">{item.label}</span>
      {item.isChecked === true ? <Check size={16} aria-hidden="true" /> : null}
    </button>
  ));
}
