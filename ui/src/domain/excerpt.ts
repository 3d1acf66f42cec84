// The part of a post that a search result shows: plain text around the first match. Pure.
import { plainText } from "./segments";

export type Piece = { text: string; isMatch: boolean };

/** Characters shown before a match that stands far into the text. */
const BEFORE = 40;
const LENGTH = 240;
/** Characters of the source that are parsed on each side of the first match. */
const PARSED = 1500;

const escaped = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/**
 * `ranges` count Unicode characters of the Markdown source. Removing the markup moves them, so the
 * matched words are looked up again in the plain text.
 */
export function excerptOf(source: string, ranges: readonly (readonly [number, number])[]): Piece[] {
  const chars = [...source];
  const words = [...new Set(ranges.map(([begin, end]) => chars.slice(begin, end).join("")))]
    .filter((word) => word !== "")
    .sort((a, b) => b.length - a.length);
  const at = ranges[0]?.[0] ?? 0;
  const plain = plainText(chars.slice(Math.max(0, at - PARSED), at + PARSED).join(""));
  const pattern = words.length === 0 ? null : new RegExp(`(${words.map(escaped).join("|")})`, "u");
  const first = [...plain.slice(0, Math.max(0, pattern === null ? 0 : plain.search(pattern)))];
  const from = first.length > BEFORE * 2 ? first.length - BEFORE : 0;
  const text = (from > 0 ? "…" : "") + [...plain].slice(from, from + LENGTH).join("");
  // With one group in the pattern, `split` puts the matches at the odd indices.
  return (pattern === null ? [text] : text.split(pattern))
    .map((piece, index) => ({ text: piece, isMatch: index % 2 === 1 }))
    .filter((piece) => piece.text !== "");
}
