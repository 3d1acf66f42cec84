// Copies text, and says so. Owns no text.
import { useToasts } from "../stores/app/toasts";

export async function copyText(text: string): Promise<void> {
  const { show } = useToasts.getState();
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    if (!copyBySelection(text)) {
      show({ kind: "error", text: (t) => t.notCopied, key: "copied" });
      return;
    }
  }
  show({ kind: "done", text: (t) => t.copied, key: "copied" });
}

/** For web views that keep the clipboard from pages. Returns whether it has copied. */
function copyBySelection(text: string): boolean {
  const field = document.createElement("textarea");
  field.value = text;
  field.className = "hidden-text";
  document.body.append(field);
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  return isCopied;
}
