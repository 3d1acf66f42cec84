// Puts text into a field as if it had been typed: the cursor stands behind it, and it can be undone.

export function typeInto(
  field: HTMLTextAreaElement,
  text: string,
  from = field.selectionStart,
  to = field.selectionEnd,
): void {
  field.focus({ preventScroll: true });
  field.setSelectionRange(from, to);
  // Deprecated, and the only way that keeps what can be undone.
  const isDone =
    typeof document.execCommand === "function" && document.execCommand("insertText", false, text);
  if (isDone) return;
  // Where the web view does not do it, the text comes in all the same, and cannot be undone.
  field.setRangeText(text, from, to, "end");
  field.dispatchEvent(new Event("input", { bubbles: true }));
}
