// Checks what is pasted into a field for names. The check reads the clipboard, not the field, which
// drops line ends and may cut the text short.
import type { ClipboardEvent } from "react";
import * as ipc from "../ipc";
import type { FoundSecret } from "../ipc/bindings";

/** A paste handler that calls `found` if Rust finds a secret in the pasted text. */
export function onPastedSecret(found: (secret: FoundSecret, text: string) => void) {
  return (event: ClipboardEvent): void => {
    const text = event.clipboardData.getData("text");
    ipc.findSecret(text).then(
      (secret) => {
        if (secret !== null) found(secret, text);
      },
      // Rust refuses a secret as a name in any case.
      () => undefined,
    );
  };
}
