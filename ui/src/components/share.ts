// Hands a text to the system's sheet for sharing.

/** Browsers offer it only with a certificate that they trust, and some not at all. */
export const canShare = () => "share" in navigator;

export async function share(text: string): Promise<void> {
  // The user may close the system's sheet, or the browser refuse. The dialog still offers the text.
  await navigator.share({ text }).catch(() => undefined);
}
