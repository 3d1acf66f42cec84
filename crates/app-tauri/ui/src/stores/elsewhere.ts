// What the window shares with the other devices of this person: entries of a private topic that only
// these devices are in. Without a second device there is no such topic, and each call fails.
import * as ipc from "../ipc";
import type { EntryForm } from "../ipc/bindings";

const { DEVICES } = ipc;
/** Entries that are read at once. */
const PAGE = 200;

/** The prefix of drafts that are shared under their topic's name; see `drafts-elsewhere.ts`. */
export const DRAFT_BY_NAME = "draft/";
const DRAFT_BY_NAME_TTL_MS = 30 * 24 * 60 * 60 * 1000;

function formOf(key: string, text: string): EntryForm {
  if (key.startsWith(DRAFT_BY_NAME)) return { key, value: text, ttl_ms: DRAFT_BY_NAME_TTL_MS };
  return text === "" ? { key } : { key, value: text };
}

/** Tells the other devices; an empty text ends an entry. */
export async function tellElsewhere(
  entries: readonly [key: string, text: string][],
): Promise<void> {
  await ipc.writeEntries(
    DEVICES,
    entries.map(([key, text]) => formOf(key, text)),
  );
}

/** What any device told last; null if none did. */
export async function toldElsewhere(key: string): Promise<string | null> {
  const entry = await ipc.readEntry(DEVICES, key);
  return entry === null ? null : (entry.value ?? "");
}

/** What was told last under each key with this beginning. */
export async function allToldElsewhere(prefix: string): Promise<Map<string, string>> {
  const told = new Map<string, string>();
  let after: string | null = null;
  do {
    const page = await ipc.readEntries({ topic: DEVICES, prefix, after, limit: PAGE });
    for (const { key, value } of page.entries) told.set(key, value ?? "");
    after = page.next;
  } while (after !== null);
  return told;
}
