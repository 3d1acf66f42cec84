// The direction in which a line is written. A browser goes by the line's first letter, which is
// wrong if that belongs to a mention, as in "@Mika" before a question in Hebrew. Pure.
import { segments } from "./segments";

/** The blocks of Hebrew, Arabic and the other scripts that are written from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{1e800}-\u{1efff}]/u;
/** Where the names are not known, a mention is a word that begins with `@`. */
const MENTION = /\B([@＠]\S+)/u;

export const hasRightToLeft = (text: string): boolean => RIGHT_TO_LEFT.test(text);

/** Cuts a text so that its mentions are at the odd indices. It stays whole if their direction cannot matter. */
export const splitAtMentions = (text: string): string[] =>
  RIGHT_TO_LEFT.test(text) ? text.split(MENTION) : [text];

function firstLetterOf(line: string, names: readonly string[]): string | undefined {
  const words = segments(line, names, null)
    .filter(({ kind }) => kind !== "mention")
    .flatMap(({ text }) => text.split(MENTION).filter((_, index) => index % 2 === 0));
  return /\p{L}/u.exec(words.join(""))?.[0];
}

/**
 * The `dir` of an element that cannot isolate its mentions, such as a text field: "rtl" if every
 * line is written so. With "auto", the browser decides for each line.
 */
export function directionOf(text: string, names: readonly string[] = []): "rtl" | "auto" {
  if (!RIGHT_TO_LEFT.test(text)) return "auto";
  const letters = text.split("\n").flatMap((line) => firstLetterOf(line, names) ?? []);
  return letters.length > 0 && letters.every((one) => RIGHT_TO_LEFT.test(one)) ? "rtl" : "auto";
}
