// Cuts a line of a post into plain text, emphasis, code, addresses and mentions. Pure. Everything
// stays text: an address is shown and never loaded, and nothing is markup but these signs.
import { blocksOf, type Block } from "./blocks";
import { cleanText } from "./names";

export type Segment =
  | { kind: "text" | "code" | "address" | "mention" | "own-mention"; text: string }
  | { kind: "link"; text: string; address: string }
  | { kind: "strong" | "em" | "strike"; text: string; parts: Segment[] };

/** Letters between two signs of emphasis, at most: each sign is looked for its partner. */
const SPAN_MAX = 500;

const CODE = "`([^`\\n]+)`";
const ADDRESS = '\\b((?:https?|ftp|wss?):\\/\\/[^\\s<>"`、。，．（）「」『』【】]+)';
/** `[text](address)`, for web addresses only. An address may hold pairs of parentheses. */
const LINK = `\\[([^\\[\\]\\n]{1,${String(SPAN_MAX)}})\\]\\((https?:\\/\\/(?:[^\\s()]|\\([^\\s()]*\\))+)\\)`;
const STRIKE = `~~(?=[^\\s~])([^\\n]{0,${String(SPAN_MAX)}}?[^\\s~])~~(?!~)`;
const STRONG = `\\*\\*(?=[^\\s*])([^\\n]{0,${String(SPAN_MAX)}}?[^\\s*])\\*\\*(?!\\*)`;
const EM = `(?<![A-Za-z0-9*])\\*(?=[^\\s*])([^*\\n]{0,${String(SPAN_MAX)}}[^\\s*]|[^\\s*])\\*(?![A-Za-z0-9*])`;
const UNDERLINED = `(?<![\\p{L}\\p{N}_])_(?=[^\\s_])([^_\\n]{0,${String(SPAN_MAX)}}[^\\s_]|[^\\s_])_(?![\\p{L}\\p{N}_])`;
/** Most lines have none of these, and the pattern is slow to compile. */
const SIGNS = /[`*_]|~~|:\/\//;
const VISIBLE = /[^\s\p{Default_Ignorable_Code_Point}]/u;
let pattern: RegExp | undefined;

/** The parts of a text in order. `names` are people that may be mentioned, `own` is one of them. */
export function segments(text: string, names: readonly string[], own: string | null): Segment[] {
  if (!SIGNS.test(text)) return mentions(text, names, own);
  pattern ??= new RegExp([CODE, LINK, ADDRESS, STRIKE, STRONG, EM, UNDERLINED].join("|"), "giu");
  const parts: Segment[] = [];
  let at = 0;
  for (const match of text.matchAll(pattern)) {
    const [whole, code, label, target, address, strike, strong, em, underlined] = match;
    parts.push(...mentions(text.slice(at, match.index), names, own));
    at = match.index + whole.length;
    const slanted = em ?? underlined;
    if (code !== undefined) parts.push({ kind: "code", text: code });
    else if (label !== undefined && target !== undefined) {
      const words = unmarked(label);
      parts.push({ kind: "link", text: VISIBLE.test(words) ? words : target, address: target });
    } else if (strike !== undefined)
      parts.push({ kind: "strike", text: strike, parts: segments(strike, names, own) });
    else if (strong !== undefined)
      parts.push({ kind: "strong", text: strong, parts: segments(strong, names, own) });
    else if (slanted !== undefined)
      parts.push({ kind: "em", text: slanted, parts: segments(slanted, names, own) });
    else if (address !== undefined) {
      const shown = withoutEnd(address);
      parts.push({ kind: "address", text: shown });
      at -= address.length - shown.length;
    }
  }
  parts.push(...mentions(text.slice(at), names, own));
  return parts;
}

/** An address without the signs that end the sentence around it. */
function withoutEnd(address: string): string {
  const count = (sign: string) => address.split(sign).length - 1;
  let open = count("(") - count(")");
  let end = address.length;
  for (; end > 0; end -= 1) {
    const last = address.charAt(end - 1);
    if (last === ")" && open < 0) open += 1;
    else if (!/[.,;:!?'*_]/u.test(last)) break;
  }
  return address.slice(0, end);
}

function mentions(text: string, names: readonly string[], own: string | null): Segment[] {
  if (text === "") return [];
  if (!text.includes("@")) return [{ kind: "text", text }];
  const parts: Segment[] = [];
  const longestFirst = [...new Set(own === null ? names : [own, ...names])]
    .filter((name) => name !== "")
    .sort((a, b) => b.length - a.length);
  let plain = 0;
  let at = text.indexOf("@");
  while (at !== -1) {
    const start = at;
    const name = longestFirst.find((known) => isNamedAt(text, start + 1, known));
    if (name !== undefined) {
      if (start > plain) parts.push({ kind: "text", text: text.slice(plain, start) });
      parts.push({ kind: name === own ? "own-mention" : "mention", text: `@${name}` });
      plain = start + 1 + name.length;
    }
    at = text.indexOf("@", Math.max(start + 1, plain));
  }
  if (plain < text.length) parts.push({ kind: "text", text: text.slice(plain) });
  return parts;
}

/** Whether the name stands there as a whole: "@Ann" is not a mention in "@Anna". */
function isNamedAt(text: string, at: number, name: string): boolean {
  if (!text.startsWith(name, at)) return false;
  const next = text.slice(at + name.length, at + name.length + 1);
  return !/[A-Za-z0-9_]/u.test(next) || !/[A-Za-z0-9_]$/u.test(name);
}

/** Whether the text mentions this name. */
export function isMentioned(text: string, own: string | null): boolean {
  const isOwn = (part: Segment): boolean =>
    part.kind === "own-mention" || ("parts" in part && part.parts.some(isOwn));
  return own !== null && text.includes(`@${own}`) && segments(text, [], own).some(isOwn);
}

/** A paragraph without its inline Markdown. A link becomes its text. */
function unmarked(text: string): string {
  const plain = (part: Segment): string =>
    "parts" in part ? part.parts.map(plain).join("") : part.text;
  return segments(text, [], null).map(plain).join("");
}

function plainBlock(block: Block): string {
  if (block.kind !== "list") return block.kind === "code" ? block.text : unmarked(block.text);
  const marker = (index: number) => (block.isNumbered ? `${String(block.start + index)}.` : "•");
  return block.items.map((item, index) => `${marker(index)} ${unmarked(item)}`).join("\n");
}

/** The text without Markdown, for an excerpt. Its lines stay. */
export function plainText(text: string): string {
  return blocksOf(cleanText(text)).map(plainBlock).join("\n");
}

const LINE_CHARS_MAX = 200;
/** How much of a text is parsed for one line. Addresses make the source longer than the line. */
const LINE_SOURCE_MAX = 2000;

/** The start of a text as one line without Markdown. */
export function oneLine(text: string): string {
  const line = plainText(text.slice(0, LINE_SOURCE_MAX)).replace(/\s+/gu, " ").trim();
  const chars = [...line];
  return chars.length <= LINE_CHARS_MAX ? line : `${chars.slice(0, LINE_CHARS_MAX - 1).join("")}…`;
}
