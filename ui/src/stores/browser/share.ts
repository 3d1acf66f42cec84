// What another app has shared with kukuri. Any site can post to the share target, so this only ever becomes a
// draft, in a topic that the user chooses. The service worker keeps the last share in a cache.
import { create } from "zustand";
import type { TopicId } from "../../ipc/bindings";
import { isTunnel, tunnelNode } from "../../ipc/browser/node";
import { attachFiles } from "../files/attachments";
import { useDrafts } from "../writing/drafts";
import { useView } from "../app/view";

/** As in worker/share.js and tunnel/worker.js. */
const CACHE = isTunnel ? `kukuri-shared-${tunnelNode}` : "kukuri-shared";
const ADDRESS = "/share";
/** More would not fit into a post, and could fill the page's storage. */
const TEXT_MAX = 16_000;

export type Share = { text: string; files: readonly File[] };

export const useShare = create<{ share: Share | null }>(() => ({ share: null }));

export async function loadShare(): Promise<void> {
  try {
    const form = await (await caches.match(ADDRESS, { cacheName: CACHE }))?.formData();
    if (form === undefined) return;
    const parts = ["title", "text", "url"].map((name) => form.get(name));
    const lines = parts.filter((part) => typeof part === "string").map((part) => part.trim());
    // Apps often repeat the title or the address in the text.
    const isNew = (line: string) => !lines.some((other) => other !== line && other.includes(line));
    const text = [...new Set(lines.filter(isNew))]
      .join("\n")
      .replace(/\r\n?/g, "\n")
      .slice(0, TEXT_MAX);
    const files = form
      .getAll("files")
      .filter((file): file is File => file instanceof File && file.size > 0);
    if (text === "" && files.length === 0) dropShare();
    else useShare.setState({ share: { text, files } });
  } catch {
    // It was no form, or the browser has no caches.
    dropShare();
  }
}

export function dropShare(): void {
  useShare.setState({ share: null });
  if ("caches" in window) caches.delete(CACHE).catch(() => undefined);
}

/** Adds the share to a topic's draft, and opens the topic. */
export function draftShare({ text, files }: Share, topic: TopicId): void {
  const target = { topic, root: null };
  const { texts, write, checkPasted } = useDrafts.getState();
  if (text !== "") {
    write(target, [texts[topic], text].filter(Boolean).join("\n"));
    void checkPasted(target, text);
  }
  attachFiles(topic, files);
  dropShare();
  useView.getState().openTopic(topic);
}
