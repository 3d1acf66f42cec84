// A box that floats at an element, outside of whatever scrolls or clips there, and inside the window.
import { useEffect, useRef, type KeyboardEvent, type MouseEvent, type ReactNode } from "react";
import { createPortal } from "react-dom";
import { autoUpdate, flip, offset, shift, useFloating } from "@floating-ui/react-dom";
import { useHasSheets } from "../stores/app/device";
import { borrowFocus, isComposing, moveFocus, trapTab } from "./focus";
import { Sheet } from "./Sheet";

const GAP_PX = 6;

/** Keeps a box this far from the edges of the window. Nothing else clips it. */
export const IN_WINDOW = { boundary: [], padding: 8, crossAxis: true };

type FloatingProps = {
  anchor: Element;
  /** The edge of the anchor that the box lines up with. */
  align: "start" | "end";
  onClose: () => void;
  children: ReactNode;
};

/** Stands above the anchor, or below it if only there is room. */
export function Floating({ anchor, align, onClose, children }: FloatingProps) {
  // Without room above or below, it stands beside its button: a second press must not hit an item.
  const beside = align === "end" ? "left" : "right";
  const {
    refs: { setFloating },
    floatingStyles,
  } = useFloating({
    elements: { reference: anchor },
    strategy: "fixed",
    placement: `top-${align}`,
    middleware: [
      offset(GAP_PX),
      flip({ ...IN_WINDOW, crossAxis: false, fallbackPlacements: [`bottom-${align}`, beside] }),
      shift(IN_WINDOW),
    ],
    // A transform would confine the backdrop to the box.
    transform: false,
    whileElementsMounted: autoUpdate,
  });
  const dismiss = (event: MouseEvent) => {
    event.preventDefault();
    onClose();
  };
  // A sheet has its own place.
  if (useHasSheets()) return children;
  return createPortal(
    <div ref={setFloating} className="menu-frame" style={floatingStyles}>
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
