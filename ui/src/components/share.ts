// Hands a text to the system's sheet for sharing.
import { copyText } from "./clipboard";

/** Browsers offer it only with a certificate that they trust, and some not at all. */
export const canShare = () => "share" in navigator;

/** If the browser refuses, this copies the text instead, and says so. */
export async function share(text: string): Promise<void> {
  try {
    await navigator.share({ text });
  } catch (thrown) {
    const isClosedByUser = thrown instanceof DOMException && thrown.name === "AbortError";
    if (!isClosedByUser) await copyText(text);
  }
}
