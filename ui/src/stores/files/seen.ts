// The previews that a browser has shown of its kept posts. They are there without the node, and a slow link
// need not carry them again. browser/kept.ts says which ones belong here; in the window there are none.
import { useEffect, useState } from "react";
import { isStrings, keep, kept } from "../app/storage";
import { drawn } from "../../ipc/browser/scale";
import { dropHeld, held, hold } from "./held";

const KEY = "seen-previews";
/** About 10 MB. */
const PREVIEWS_MAX = 100;
const QUALITY = 0.9;

/** Their addresses at the node, the oldest first. From the storage, since another tab may have changed it. */
const addresses = () => kept<string[]>(KEY, isStrings, []);

/** Keeps the wanted previews that the page shows now, and drops those that are no longer wanted. */
export function keepSeen(wanted: ReadonlySet<string>): void {
  const before = addresses();
  const all = new Set(before.filter((address) => wanted.has(address)));
  for (const image of document.images) {
    const address = image.getAttribute("src") ?? "";
    const isLoaded = image.complete && image.naturalWidth > 0;
    if (!isLoaded || !wanted.has(address) || all.has(address)) continue;
    const pixels = drawn(image, image.naturalWidth, image.naturalHeight);
    if (pixels === null) continue;
    hold(address, pixels.toDataURL("image/jpeg", QUALITY));
    all.add(address);
  }
  const now = [...all].slice(-PREVIEWS_MAX);
  // What the list does not name could never be dropped.
  const listed = keep(KEY, now) ? now : [];
  for (const address of [...before, ...all]) if (!listed.includes(address)) dropHeld(address);
}

/** The source for a preview: its kept copy, or else the address itself. Undefined while the copy is read. */
export function useSeen(address: string): string | undefined {
  const sourceOf = () => ({ address, source: addresses().includes(address) ? undefined : address });
  const [found, setFound] = useState(sourceOf);
  if (found.address !== address) setFound(sourceOf());
  const isReading = found.source === undefined;
  useEffect(() => {
    if (!isReading) return;
    void held<string>(address).then((copy) => {
      setFound((now) => (now.address === address ? { address, source: copy ?? address } : now));
    });
  }, [address, isReading]);
  return found.source;
}
