// Where the keys go. The composer has the focus unless something else was chosen by the keyboard or
// is typed into; Tab stays inside of what is open; and a Japanese word is composed undisturbed.
// A key that was meant for a text must never act elsewhere, so no screen moves the focus by itself.
import type { KeyboardEvent } from "react";
import { isTouch } from "../stores/app/device";

export const FOCUSABLE =
  'button:not(:disabled), a[href], input:not(:disabled), textarea:not(:disabled), select, [tabindex]:not([tabindex="-1"])';

/** Keeps Tab and Shift Tab inside the box. */
export function trapTab(event: KeyboardEvent, box: HTMLElement): void {
  if (event.key !== "Tab") return;
  const all = [...box.querySelectorAll<HTMLElement>(FOCUSABLE)];
  const first = all[0];
  const last = all.at(-1);
  if (first === undefined || last === undefined) return;
  const at = document.activeElement;
  if (event.shiftKey && (at === first || at === box)) {
    event.preventDefault();
    moveFocus(last);
  } else if (!event.shiftKey && at === last) {
    event.preventDefault();
    moveFocus(first);
  }
}

/** Keys that compose a word belong to the input method alone. */
export function isComposing(event: { isComposing: boolean; keyCode: number }): boolean {
  return event.isComposing || event.keyCode === 229;
}

/** A key handler that runs `act` on Enter, unless that Enter belongs to an input method. */
export const onEnter = (act: () => void) => (event: KeyboardEvent) => {
  if (event.key !== "Enter" || isComposing(event.nativeEvent)) return;
  event.preventDefault();
  act();
};

const NOT_LATIN = /^(?!\p{sc=Latin})[\p{L}\p{M}]$/u;

/**
 * The key as shortcuts name it. A Latin layout such as Dvorak or AZERTY has each shortcut at its own
 * letter. A letter of another script stands for what a US keyboard has in that position, unless it
 * was typed with AltGr, which Windows reports as Ctrl and Alt.
 */
export function shortcutKey(event: KeyboardEvent | globalThis.KeyboardEvent): string {
  const { key, code } = event;
  if (event.altKey || !NOT_LATIN.test(key)) return key;
  if (code === "Comma") return ",";
  const letter = /^Key([A-Z])$/.exec(code)?.[1] ?? key;
  return event.shiftKey ? letter : letter.toLowerCase();
}

/** Whether the key goes into a text. */
export function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || ["INPUT", "TEXTAREA", "SELECT"].includes(target.tagName))
  );
}

/** Whether a key alone writes a letter, a space or a sign. */
export function isPrintable(event: {
  key: string;
  ctrlKey: boolean;
  metaKey: boolean;
  altKey: boolean;
}): boolean {
  return [...event.key].length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey;
}

const MOVING = /^(?:Tab|F6|Escape|Arrow\w+|Home|End|PageUp|PageDown)$/;

/** Keys that keep a selection, besides the arrows, J and K: the letters that act, and modifiers. */
const KEEPS_SELECTION = /^(?:[retbi? ]|Shift|Control|Alt|Meta|Home|End|PageUp|PageDown)$/;

let isMoving = false;
let isSelecting = false;

/** Whether the keyboard moved the focus last. Then J and K move it on. */
export const isChosenByKeys = (): boolean => isMoving;

/**
 * Whether the user selected the focused item with J, K or an arrow. Only then do other letters act
 * on it; after Escape or Tab alone they go to the composer.
 */
export const isSelectedByKeys = (): boolean => isSelecting;

/** Gives an element the focus, with its ring if the keyboard did that: WebKit would leave it out. */
export function moveFocus(element: HTMLElement | null | undefined, preventScroll = false): void {
  const ring: { focusVisible?: boolean } = isMoving || isTouch() ? { focusVisible: isMoving } : {};
  element?.focus({ preventScroll, ...ring });
}

/** Records by what the focus is moved, until the returned function is called. */
export function watchHands(): () => void {
  const onKey = (event: globalThis.KeyboardEvent) => {
    const { target, altKey, ctrlKey, metaKey } = event;
    const key = shortcutKey(event);
    if (MOVING.test(key)) isMoving = true;
    const isStep = key.startsWith("Arrow") || (isMoving && (key === "j" || key === "k"));
    if (isTyping(target)) isSelecting = false;
    else if (isStep) isSelecting = !altKey && !ctrlKey && !metaKey;
    else if (!KEEPS_SELECTION.test(key)) isSelecting = false;
  };
  const onPointer = () => {
    isMoving = false;
    isSelecting = false;
  };
  window.addEventListener("keydown", onKey, true);
  window.addEventListener("pointerdown", onPointer, true);
  return () => {
    window.removeEventListener("keydown", onKey, true);
    window.removeEventListener("pointerdown", onPointer, true);
  };
}

/**
 * After a press on one of several choices, gives the focus to what is filled in for it. A press gives
 * it to the choice itself, after the change was told. Arrows go on from one choice to the next.
 */
export function focusAfterPress(find: () => HTMLElement | null | undefined): () => void {
  if (isChosenByKeys()) return () => undefined;
  const frame = requestAnimationFrame(() => {
    find()?.focus();
  });
  return () => {
    cancelAnimationFrame(frame);
  };
}

/** The composer beside this element, or the one that was opened last. */
function composerOf(near: Element | null): HTMLElement | undefined {
  const all = [...document.querySelectorAll<HTMLElement>("[data-composer]")].filter(
    (field) => field.closest("[hidden]") === null,
  );
  const section = near?.closest("section");
  return all.find((field) => section?.contains(field) === true) ?? all.at(-1);
}

/** Gives the composer the focus for a key that was pressed; false where there is none. */
export function typeInComposer(near: Element | null = null): boolean {
  const field = composerOf(near);
  field?.focus({ preventScroll: true });
  return field !== undefined;
}

/** Like `typeInComposer`, but not on a touch screen, where the focus would raise the keyboard. */
export function focusComposer(near: Element | null = null): boolean {
  return !isTouch() && typeInComposer(near);
}

/**
 * After something was closed: a field that was typed into has the focus again, otherwise the
 * composer, and where there is none whatever had it before.
 */
function giveBackFocus(before: Element | null): void {
  const isThere = before instanceof HTMLElement && before.isConnected;
  if (isTouch()) {
    // The keyboard stays down, unless what was chosen has raised it.
    const isFree = document.activeElement === document.body;
    if (isThere && isFree && !isTyping(before)) before.focus({ preventScroll: true });
  } else if (isThere && isTyping(before)) before.focus();
  else if (!focusComposer(before) && isThere) before.focus();
}

/**
 * Remembers what has the focus now, for something that opens. What this returns gives it back once
 * the box is no longer in the page.
 */
export function borrowFocus(box: HTMLElement | null): () => void {
  const before = document.activeElement;
  return () => {
    if (box?.isConnected !== true) giveBackFocus(before);
  };
}

/** Like `borrowFocus`, for a modal dialog: until it closes, nothing behind it can keep the focus. */
export function holdFocus(box: HTMLElement | null): () => void {
  const giveBack = borrowFocus(box);
  let last = box;
  const hold = ({ target }: Event) => {
    if (box?.isConnected !== true || !(target instanceof HTMLElement)) return;
    if (box.contains(target)) last = target;
    else if (target.closest("[aria-modal=true]") === null) {
      (last?.isConnected === true ? last : box).focus();
    }
  };
  window.addEventListener("focusin", hold);
  // The focused control may have left the page, which fires no focus event.
  window.addEventListener("keydown", hold, true);
  return () => {
    window.removeEventListener("focusin", hold);
    window.removeEventListener("keydown", hold, true);
    giveBack();
  };
}
