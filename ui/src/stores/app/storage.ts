// What the page keeps in the browser's storage: drafts, what was seen, the theme, the outbox, and a
// browser's token. Never a key. A full or missing storage never stops the page.
import { NODE_PREFIX } from "../../ipc/browser/node";
import { dropAllHeld, dropHeldOfOtherNodes } from "../files/held";

/** `theme.js` knows no node. */
const THEME = "theme";

export const storageKey = (key: string) => `kukuri.${key === THEME ? "" : NODE_PREFIX}${key}`;

let isKeeping = true;
/** What `keepAnyway` found no room for. */
const unstored = new Map<string, unknown>();

/** A browser that was signed out keeps nothing more. */
export function setKeeping(isOn: boolean): void {
  isKeeping = isOn;
}

export function kept<T>(key: string, isValid: (value: unknown) => value is T, otherwise: T): T {
  try {
    const text = localStorage.getItem(storageKey(key));
    if (text === null) return otherwise;
    const value: unknown = JSON.parse(text);
    return isValid(value) ? value : otherwise;
  } catch {
    return otherwise;
  }
}

/** The keys that begin so. */
function keptKeys(prefix: string): string[] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(storageKey(prefix)));
    return keys.map((key) => key.slice(storageKey("").length));
  } catch {
    return [];
  }
}

/** The values whose keys begin so, by the rest of the key, in its order. */
export function keptUnder<T>(prefix: string, isValid: (value: unknown) => value is T) {
  const values: Record<string, T> = {};
  for (const key of [...keptKeys(prefix), ...unstored.keys()].sort()) {
    const value = unstored.get(key) ?? kept<T | null>(key, isValid, null);
    if (key.startsWith(prefix) && isValid(value)) values[key.slice(prefix.length)] = value;
  }
  return values;
}

/** Keeps a value for `keptUnder`. If the storage is full, it lasts as long as the page. */
export function keepAnyway(key: string, value: unknown): void {
  if (keep(key, value)) unstored.delete(key);
  else unstored.set(key, value);
}

/** Returns whether the value was stored. */
export const keep = (key: string, value: unknown): boolean => keepWord(key, JSON.stringify(value));

export function forget(key: string): void {
  unstored.delete(key);
  try {
    localStorage.removeItem(storageKey(key));
  } catch {
    // Without a storage nothing was kept.
  }
}

/** Deletes all that belongs to this page's node. */
export function forgetAll(): Promise<void> {
  unstored.clear();
  for (const key of [THEME, ...keptKeys("")]) forget(key);
  return dropAllHeld();
}

/** In the tunnel, deletes what the pages of earlier nodes have left. */
export function forgetOtherNodes(): Promise<void> {
  for (const key of Object.keys(localStorage)) {
    if (!key.startsWith(storageKey("")) && key !== storageKey(THEME)) localStorage.removeItem(key);
  }
  return dropHeldOfOtherNodes();
}

/** Keeps a bare word, which `theme.js` reads before anything else runs. */
export function keepWord(key: string, word: string): boolean {
  try {
    if (isKeeping) localStorage.setItem(storageKey(key), word);
    return isKeeping;
  } catch {
    // Without room the value lives as long as the page.
    return false;
  }
}

export const isTexts = (value: unknown): value is Record<string, string> =>
  typeof value === "object" &&
  value !== null &&
  Object.values(value).every((text) => typeof text === "string");

export const isStrings = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((text) => typeof text === "string");
