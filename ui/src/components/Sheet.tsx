// A sheet that rises from the bottom of a touch screen. Back, a swipe down or a tap beside it closes it.
import { useEffect, useRef, useState, type KeyboardEvent, type ReactNode, type Ref } from "react";
import { createPortal } from "react-dom";
import { SLOP_PX, SWIPE_PX } from "../domain/gesture";
import { useText } from "../i18n";
import { borrowFocus, isComposing, trapTab } from "./focus";
import { useBack } from "./useBack";

type SheetProps = {
  label: string;
  onClose: () => void;
  children: ReactNode;
  /** Gets the room above the sheet. */
  aboveRef?: Ref<HTMLDivElement>;
  onKeyDown?: ((event: KeyboardEvent) => void) | undefined;
};

/** Whether a swipe down from here would scroll something. */
function isScrolled(element: Element | null): boolean {
  return element !== null && (element.scrollTop > 0 || isScrolled(element.parentElement));
}

export function Sheet({ label, onClose, children, aboveRef, onKeyDown }: SheetProps) {
  const t = useText();
  const box = useRef<HTMLDivElement>(null);
  const pullFrom = useRef<number | null>(null);
  const [pulled, setPulled] = useState(0);
  useBack(onClose);
  useEffect(() => {
    const giveBack = borrowFocus(box.current);
    box.current?.focus({ preventScroll: true });
    return giveBack;
  }, []);
  return createPortal(
    <div
      className="sheet-frame"
      onContextMenu={(event) => {
        event.stopPropagation();
      }}
    >
      <div ref={aboveRef} className="sheet-above" onClick={onClose} />
      <div
        ref={box}
        className="sheet"
        role="dialog"
        aria-modal="true"
        aria-label={label}
        tabIndex={-1}
        style={pulled > SLOP_PX ? { translate: `0 ${String(pulled)}px` } : undefined}
        onKeyDown={(event) => {
          event.stopPropagation();
          if (isComposing(event.nativeEvent)) return;
          if (event.key === "Escape") onClose();
          trapTab(event, event.currentTarget);
          onKeyDown?.(event);
        }}
        // Touch events go on where the browser would scroll; pointer events end there.
        onTouchStart={({ touches, target }) => {
          pullFrom.current = isScrolled(target as Element) ? null : (touches[0]?.clientY ?? null);
        }}
        onTouchMove={({ touches }) => {
          if (pullFrom.current === null) return;
          const by = (touches[0]?.clientY ?? 0) - pullFrom.current;
          if (by < -SLOP_PX) pullFrom.current = null;
          setPulled(by);
        }}
        onTouchEnd={({ changedTouches }) => {
          const y = changedTouches[0]?.clientY ?? 0;
          if (pullFrom.current !== null && y - pullFrom.current >= SWIPE_PX) onClose();
          setPulled(0);
        }}
        onTouchCancel={() => {
          setPulled(0);
        }}
      >
        {/* For screen readers, which cannot tap beside the sheet. */}
        <button type="button" className="hidden-text" onClick={onClose}>
          {t.close}
        </button>
        <div className="sheet-body">{children}</div>
      </div>
    </div>,
    document.body,
  );
}
