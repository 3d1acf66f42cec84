// Uploads a file in slices. Each is an ordinary request with an offset, and the node answers with the offset
// that it expects next. So an upload goes on where a lost connection or a reload has left it.
import type { Upload } from "../transport";
import { isPreview } from "./addresses";
import { fileGone } from "./errors";
import { askNode } from "./http";
import { sessionHeaders } from "./token";
import { fetchNode } from "./tunnel";

const SLICE_BYTES_MIN = 32 * 1024;
/** The most that the node takes. */
const SLICE_BYTES_MAX = 1024 * 1024;
/** Slices grow and shrink to take about this long: progress shows, and a lost slice costs little. */
const SLICE_MS = 1500;
/** Where even the quickest slice took longer, they may take this multiple of its time: most of it is the round trip. */
const SLICE_STRETCH = 1.25;

/** Returns the node's answer for the whole file. */
export async function upload(file: File, purpose: "post" | "photo", how: Upload): Promise<object> {
  const { id, signal, onProgress } = how;
  const name = encodeURIComponent(file.name);
  const query = `name=${name}&purpose=${purpose}&id=${id}&size=${String(file.size)}`;
  let offset = 0;
  let length = SLICE_BYTES_MIN;
  let quickestMs = Infinity;
  for (;;) {
    // `fetch` would report a file that was deleted or changed as a lost connection.
    const slice = file.slice(offset, offset + length).arrayBuffer();
    const body = await slice.catch(() => Promise.reject(fileGone()));
    const begun = performance.now();
    const path = `/api/files?${query}&offset=${String(offset)}`;
    const result = await askNode(path, { method: "PUT", body, signal: signal ?? null });
    const answer = result as { offset?: number; preview?: unknown };
    if (answer.offset === undefined) {
      return isPreview(answer.preview) ? answer : { ...answer, preview: null };
    }
    offset = answer.offset;
    onProgress?.(offset);
    const tookMs = performance.now() - begun;
    quickestMs = Math.min(quickestMs, tookMs);
    const factor = Math.min(2, Math.max(SLICE_MS, SLICE_STRETCH * quickestMs) / tookMs);
    length = Math.min(SLICE_BYTES_MAX, Math.max(SLICE_BYTES_MIN, Math.floor(length * factor)));
  }
}

/** Has the node delete an unfinished upload. After a failure it does so some hours later. */
export function dropUpload(id: string): void {
  const headers = sessionHeaders();
  fetchNode(`/api/files?id=${id}`, { method: "DELETE", headers }).catch(() => undefined);
}
