// Keeps a number and what it counts on one line: "7.9 秒", "5 人", "64 kB".
import { phrased } from "./phrased";

/** Names are isolated, and stay as their owners write them. */
const PLACES = /\u2068[^\u2069]*\u2069|(\d) (?=[ぁ-ヺ一-鿿]|(?:ms|s|min|h|[kMGT]B)\b)/g;

/** Few texts have one, and the window goes through all of them at its start. */
const NUMBER = /\d /;

/** The same texts, and functions that make the same, with spaces there that break no line. */
export function tied<T>(value: T, reworded = (text: string) => text): T {
  const made = (part: unknown): unknown => {
    if (typeof part === "string") {
      const text = phrased(reworded(part));
      if (!NUMBER.test(text)) return text;
      return text.replace(PLACES, (all, digit?: string) =>
        digit === undefined ? all : `${digit}\u00a0`,
      );
    }
    if (typeof part === "function") return (...given: unknown[]) => made(part(...given));
    if (Array.isArray(part)) return part.map(made);
    if (typeof part !== "object" || part === null) return part;
    const copy: Record<string, unknown> = { ...part };
    for (const key in copy) copy[key] = made(copy[key]);
    return copy;
  };
  return made(value) as T;
}
