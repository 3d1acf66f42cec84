// A small menu that floats at a button. Arrow keys move, Escape closes, the focus goes back.
// On a touch screen it is a sheet.
import { useEffect, useRef, useState, type ReactNode, type RefObject } from "react";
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
  items?: never;
};

/** An item, or an entry that leads to further items, which then take the place of the menu. */
export type MenuEntry =
  MenuItem | (Omit<MenuItem, "run" | "items"> & { run?: never; items: readonly MenuEntry[] });

type MenuProps = {
  label: string;
  items: readonly MenuEntry[];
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
  const box = useRef<HTMLDivElement>(null);
  return (
    <div ref={box} role="menu" aria-label={label} tabIndex={-1}>
      <Buttons box={box} items={items} tabIndex={0} onClose={onClose} />
    </div>
  );
}

function FloatingMenu({ label, items, onClose, side = "down" }: MenuProps) {
  const t = useText();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => borrowFocus(box.current), []);
  useEffect(() => {
    focusFirst(box);
  }, []);
  useDismiss(box, onClose);
  const shown = items.filter(({ isRare }) => isRare !== true);
  const rare = items.filter(({ isRare }) => isRare === true);
  if (rare.length > 0) {
    const icon = <Ellipsis size={16} strokeWidth={1.75} aria-hidden="true" />;
    shown.push({ key: "rare", label: t.more, icon, items: rare });
  }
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
      <Buttons box={box} items={shown} tabIndex={-1} onClose={onClose} />
    </div>
  );
}

type Box = RefObject<HTMLDivElement | null>;

function focusFirst(box: Box): void {
  moveFocus(box.current?.querySelector<HTMLElement>("[role^=menuitem]"));
}

type ButtonsProps = Pick<MenuProps, "items" | "onClose"> & { box: Box; tabIndex: number };

function Buttons({ box, items, tabIndex, onClose }: ButtonsProps) {
  const [opened, setOpened] = useState<string | null>(null);
  useEffect(() => {
    if (opened !== null) focusFirst(box);
  }, [opened, box]);
  const shown = items.find(({ key }) => key === opened)?.items ?? items;
  return shown.map((item) => (
    <button
      key={item.key}
      type="button"
      role={item.isChecked === undefined ? "menuitem" : "menuitemradio"}
      aria-checked={item.isChecked}
      aria-haspopup={item.items === undefined ? undefined : "menu"}
      tabIndex={tabIndex}
      className={item.isDanger === true ? "menu-item menu-danger" : "menu-item"}
      onClick={() => {
        if (item.items === undefined) {
          onClose();
          item.run();
        } else {
          // The button leaves the page, and a floating menu would close without the focus.
          box.current?.focus();
          setOpened(item.key);
        }
      }}
    >
      {item.icon}
      <span className="ellipsis grow">{item.label}</span>
      {item.isChecked === true ? <Check size={16} aria-hidden="true" /> : null}
      {item.items === undefined ? null : (
        <ChevronRight size={14} strokeWidth={2} aria-hidden="true" />
      )}
    </button>
  ));
}
