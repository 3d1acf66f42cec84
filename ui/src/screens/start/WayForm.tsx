// What somebody fills in who exists already. Enter does the next step, and whatever was refused has the
// focus again.
import { useEffect, useImperativeHandle, useRef, type ReactNode, type Ref } from "react";
import { focusAfterPress, isComposing } from "../../components/focus";
import type { AppError } from "../../ipc/bindings";

export type WayHandle = {
  /** Does the next step, as its button does. */
  use: () => void;
};

type WayFormProps = {
  handle: Ref<WayHandle>;
  refused: AppError | null;
  onUse: () => void;
  children: ReactNode;
};

export function WayForm({ handle, refused, onUse, children }: WayFormProps) {
  const box = useRef<HTMLDivElement>(null);
  useImperativeHandle(handle, () => ({ use: onUse }));
  useEffect(() => focusAfterPress(() => box.current?.querySelector("input")), []);
  useEffect(() => {
    if (refused !== null) box.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus();
  }, [refused]);
  return (
    <div
      ref={box}
      className="way-form"
      onKeyDown={(event) => {
        if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
        if (isComposing(event.nativeEvent)) return;
        event.preventDefault();
        onUse();
      }}
    >
      {children}
    </div>
  );
}

const ABOUT_PASSPHRASE = ["missing_passphrase", "wrong_passphrase"];

export const isAboutPassphrase = (error: AppError | null): boolean =>
  error !== null && ABOUT_PASSPHRASE.includes(error.code);
