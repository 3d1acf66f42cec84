// Saving in an installed iPhone app. A download would replace its only window, with no way back, so files go to
// the system's sheet, which offers "Save Image" and "Save to Files".
import { isIos } from "../../domain/agent";
import { isInstalled } from "../../stores/app/device";
import { useToasts } from "../../stores/app/toasts";

const TOAST = "share-sheet";

export const savesBySheet = (): boolean =>
  isIos(navigator) && isInstalled() && "share" in navigator;

/** Reads a download of the node into memory, under the name that the node sends. */
export async function fetchAsFile(address: string): Promise<File> {
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`the download failed with status ${String(answer.status)}`);
  const name = /filename\*=UTF-8''([^;]+)/.exec(answer.headers.get("content-disposition") ?? "");
  const bytes = await answer.blob();
  return new File([bytes], decodeURIComponent(name?.[1] ?? "file"), { type: bytes.type });
}

export async function saveBySheet(load: () => Promise<File[]>): Promise<void> {
  const { show, close } = useToasts.getState();
  const toast = show({
    kind: "trying",
    key: TOAST,
    text: (t) => t.phone.save.loading,
    lifeMs: null,
  });
  const files = await load().finally(() => close(toast));
  try {
    await openSheet(files);
  } catch (thrown) {
    if (!isNamed(thrown, "NotAllowedError")) throw thrown;
    // The sheet opens only soon after a tap, and the files took longer.
    const run = () =>
      void openSheet(files).catch(() => show({ kind: "error", text: (t) => t.notSaved }));
    show({
      kind: "offer",
      key: TOAST,
      text: (t) => t.phone.save.ready,
      action: { label: (t) => t.save, run },
      lifeMs: null,
    });
  }
}

const isNamed = (thrown: unknown, name: string) =>
  thrown instanceof DOMException && thrown.name === name;

async function openSheet(files: File[]): Promise<void> {
  try {
    await navigator.share({ files });
  } catch (thrown) {
    // The user has closed it.
    if (!isNamed(thrown, "AbortError")) throw thrown;
  }
}
