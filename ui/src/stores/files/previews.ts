// The small pictures on the tiles of drafts and waiting messages, as `data:` URLs by the id of their file.
import { useEffect } from "react";
import { create } from "zustand";
import { dropHeld, held, hold } from "./held";

const WIDTH = 240;

export const usePreviews = create<Readonly<Record<string, string | undefined>>>(() => ({}));

const keyOf = (id: string) => `${id}.preview`;

export function setPreview(id: string, url: string): void {
  usePreviews.setState({ [id]: url });
  hold(keyOf(id), url);
}

export function dropPreview(id: string): void {
  usePreviews.setState(({ [id]: _gone, ...others }) => others, true);
  dropHeld(keyOf(id));
}

export function usePreview(id: string, isUploaded: boolean): string | undefined {
  const url = usePreviews((previews) => previews[id]);
  useEffect(() => {
    if (url !== undefined) return;
    void held<string>(keyOf(id)).then((kept) => {
      if (kept !== undefined) usePreviews.setState({ [id]: kept });
    });
    // Another tab may have stored one with the upload.
  }, [id, url, isUploaded]);
  return url;
}

/** A preview of the page's own making, for the time of the upload. Null if it cannot decode the file. */
export async function previewOf(file: File): Promise<string | null> {
  try {
    const bitmap = await createImageBitmap(file, { resizeWidth: WIDTH, resizeQuality: "medium" });
    const canvas = document.createElement("canvas");
    [canvas.width, canvas.height] = [bitmap.width, bitmap.height];
    canvas.getContext("2d")?.drawImage(bitmap, 0, 0);
    bitmap.close();
    return canvas.toDataURL("image/webp");
  } catch {
    return null;
  }
}
