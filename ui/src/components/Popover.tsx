// A box that floats at an element, outside of whatever scrolls or clips there, and inside the window.
import {
  useEffect,
  useLayoutEffect,
  useRef,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
} from "react";
import { createPortal } from "react-dom";
import { useHasSheets } from "../stores/app/device";
import { borrowFocus, isComposing, moveFocus, trapTab } from "./focus";
import { Sheet } from "./Sheet";

const GAP_PX = 6;
const EDGE_PX = 8;

type FloatingProps = {
  anchor: Element;
  /** The edge of the anchor that the box lines up with. */
  align: "start" | "end";
  onClose: () => void;
  children: ReactNode;
};

/** Stands above the anchor, or below it if only there is room. */
export function Floating({ anchor, align, onClose, children }: FloatingProps) {
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = frame.current;
    if (box === null) return;
    const reposition = () => {
      const at = anchor.getBoundingClientRect();
      const { width, height } = box.getBoundingClientRect();
      const within = (wanted: number, room: number) =>
        `${String(Math.max(EDGE_PX, Math.min(wanted, room - EDGE_PX)))}px`;
      const above = at.top - GAP_PX - height;
      const below = at.bottom + GAP_PX;
      const isBelow = above < EDGE_PX && below + height <= window.innerHeight - EDGE_PX;
      box.style.top = within(isBelow ? below : above, window.innerHeight - height);
      // Without room above or below, it stands beside its button: a second press must not hit an item.
      const shift = above < EDGE_PX && !isBelow && at.width > 0 ? at.width + GAP_PX : 0;
      box.style.left = within(
        align === "end" ? at.right - width - shift : at.left + shift,
        window.innerWidth - width,
      );
    };
    reposition();
    const observer = new ResizeObserver(reposition);
    observer.observe(box);
    window.addEventListener("resize", reposition);
    return () => {
      observer.disconnect();
      window.removeEventListener("resize", reposition);
    };
  }, [anchor, align]);
  const dismiss = (event: MouseEvent) => {
    event.preventDefault();
    onClose();
  };
  // A sheet has its own place.
  if (useHasSheets()) return children;
  return createPortal(
    <div ref={frame} className="menu-frame">
      {/* Takes the press that closes the box, which must neither open it again nor move the focus. */}
      <div
        className="floating-backdrop"
        onMouseDown={(event) => {
          event.preventDefault();
        }}
        onClick={dismiss}
        onContextMenu={dismiss}
      />
      {children}
    </div>,
    anchor.closest("nav, main, aside") ?? document.body,
  );
}

type PopoverProps = FloatingProps & {
  label: string;
  className: string;
  onKeyDown?: (event: KeyboardEvent) => void;
};

/** A small dialog. It holds the keys until Escape or a press beside it closes it. */
export function Popover(props: PopoverProps) {
  if (!useHasSheets()) return <FloatingPopover {...props} />;
  return (
    <Sheet label={props.label} onClose={props.onClose} onKeyDown={props.onKeyDown}>
      <div className={props.className}>{props.children}</div>
    </Sheet>
  );
}

function FloatingPopover(props: PopoverProps) {
  const { onClose } = props;
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const giveBack = borrowFocus(box.current);
    moveFocus(box.current?.querySelector("input") ?? box.current, true);
    return giveBack;
  }, []);
  return (
    <Floating anchor={props.anchor} align={props.align} onClose={onClose}>
      <div
        ref={box}
        className={`popover ${props.className}`}
        role="dialog"
        aria-label={props.label}
        tabIndex={-1}
        onKeyDown={(event) => {
          event.stopPropagation();
          if (isComposing(event.nativeEvent)) return;
          const hasControls = event.currentTarget.querySelector("input, button") !== null;
          if (event.key === "Escape" || (event.key === "Tab" && !hasControls)) {
            event.preventDefault();
            onClose();
            return;
          }
          trapTab(event, event.currentTarget);
          props.onKeyDown?.(event);
        }}
      >
        {props.children}
      </div>
    </Floating>
  );
}
