// A dialog: takes the focus, keeps it, gives it back, and closes with Escape or beside it. What was
// typed into it is never dropped without asking, however often somebody presses beside it.
import { useEffect, useId, useRef, useState, type ReactNode } from "react";
import { X } from "lucide-react";
import { useText } from "../i18n";
import { warnOfUnload } from "../stores/app/unsaved";
import { Button, IconButton } from "./Button";
import { holdFocus, moveFocus, isTyping, trapTab } from "./focus";
import { useBack } from "./useBack";

type DialogProps = {
  title: ReactNode;
  onClose: () => void;
  children: ReactNode;
  /** What stands below; it may close the dialog as Escape does. */
  footer?: ReactNode | ((leave: () => void) => ReactNode);
  /** In place of `footer`: the dialog's one button, which is shown after Cancel. */
  action?: ReactNode;
  /** Whether that Cancel has the first focus, so that a stray Enter does no harm. */
  startsOnCancel?: true;
  isNarrow?: boolean;
  /** Its height changes with a choice in it, and the choices must stay under the pointer. */
  isAtTop?: boolean;
  /** Something was typed that closing would drop. */
  isUnsaved?: boolean;
};

export function Dialog(props: DialogProps) {
  const { title, onClose, children, footer, isNarrow, isAtTop, isUnsaved } = props;
  const t = useText();
  const titleId = useId();
  const box = useRef<HTMLDivElement>(null);
  const [isAsking, setAsking] = useState(false);
  const stay = useRef<HTMLButtonElement>(null);
  const written = useRef<HTMLElement | null>(null);
  useEffect(() => {
    const giveBack = holdFocus(box.current);
    const wanted = box.current?.querySelector<HTMLElement>("[data-first-focus]");
    moveFocus(wanted ?? box.current);
    return giveBack;
  }, []);
  useEffect(() => {
    if (isAsking) moveFocus(stay.current);
  }, [isAsking]);
  useEffect(() => (isUnsaved === true ? warnOfUnload() : undefined), [isUnsaved]);
  const leave = () => {
    if (isUnsaved !== true) {
      onClose();
      return;
    }
    const at = document.activeElement;
    if (at instanceof HTMLElement && isTyping(at)) written.current = at;
    setAsking(true);
  };
  useBack(leave);
  const goOn = () => {
    setAsking(false);
    const first = box.current?.querySelector<HTMLElement>("[data-first-focus]");
    (written.current ?? first)?.focus();
  };
  return (
    <div
      className={isAtTop === true ? "scrim scrim-top" : "scrim"}
      onMouseDown={(event) => {
        if (event.target !== event.currentTarget) return;
        // The focus stays in the dialog, which may stay open.
        event.preventDefault();
        leave();
      }}
    >
      <div
        ref={box}
        className={isNarrow === true ? "dialog dialog-narrow" : "dialog"}
        role="dialog"
        aria-modal="true"
        aria-labelledby={titleId}
        tabIndex={-1}
        onInput={() => {
          setAsking(false);
        }}
        onKeyDown={(event) => {
          if (event.key === "Escape" && !event.nativeEvent.isComposing) {
            event.stopPropagation();
            leave();
          }
          if (box.current !== null) trapTab(event, box.current);
        }}
      >
        <div className="dialog-head">
          <h2 id={titleId} className="title grow">
            {title}
          </h2>
          <IconButton icon={X} label={t.close} onClick={leave} />
        </div>
        <div className="dialog-body">{children}</div>
        {isAsking ? (
          <div className="dialog-foot">
            <span className="grow" role="alert">
              {t.discardAsk}
            </span>
            <Button look="danger" onClick={onClose}>
              {t.discard}
            </Button>
            <Button ref={stay} onClick={goOn}>
              {t.goOn}
            </Button>
          </div>
        ) : props.action !== undefined ? (
          <div className="dialog-foot">
            <Button data-first-focus={props.startsOnCancel} onClick={leave}>
              {t.cancel}
            </Button>
            {props.action}
          </div>
        ) : footer === undefined ? null : (
          <div className="dialog-foot">{typeof footer === "function" ? footer(leave) : footer}</div>
        )}
      </div>
    </div>
  );
}
