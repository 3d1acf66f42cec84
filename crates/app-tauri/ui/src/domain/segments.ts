// Cuts a line of a post into plain text, emphasis, code, addresses and mentions. Pure. Everything
// stays text: an address is shown and never loaded, and nothing is markup but these signs.

export type Segment =
  | { kind: "text" | "code" | "address" | "mention" | "own-mention"; text: string }
  | { kind: "strong" | "em"; text: string; parts: Segment[] };

/** Letters between two signs of emphasis, at most: each sign is looked for its partner. */
const SPAN_MAX = 500;

const CODE = "`([^`\\n]+)`";
const ADDRESS = '\\b((?:https?|ftp|wss?):\\/\\/[^\\s<>"`、。，．（）「」『』【】]+)';
const STRONG = `\\*\\*(?=[^\\s*])([^\\n]{0,${String(SPAN_MAX)}}?[^\\s*])\\*\\*(?!\\*)`;
const EM = `(?<![A-Za-z0-9*])\\*(?=[^\\s*])([^*\\n]{0,${String(SPAN_MAX)}}[^\\s*]|[^\\s*])\\*(?![A-Za-z0-9*])`;
const UNDERLINED = `(?<![\\p{L}\\p{N}_])_(?=[^\\s_])([^_\\n]{0,${String(SPAN_MAX)}}[^\\s_]|[^\\s_])_(?![\\p{L}\\p{N}_])`;
/** Most lines have none of these, and the pattern is slow to compile. */
const SIGNS = /[`*_]|:\/\//;
let pattern: RegExp | undefined;

/** The parts of a text in order. `names` are people that may be mentioned, `own` is one of them. */
export function segments(text: string, names: readonly string[], own: string | null): Segment[] {
  if (!SIGNS.test(text)) return mentions(text, names, own);
  pattern ??= new RegExp([CODE, ADDRESS, STRONG, EM, UNDERLINED].join("|"), "giu");
  const parts: Segment[] = [];
  let at = 0;
  for (const match of text.matchAll(pattern)) {
    const [whole, code, address, strong, em, underlined] = match;
    parts.push(...mentions(text.slice(at, match.index), names, own));
    at = match.index + whole.length;
    const slanted = em ?? underlined;
    if (code !== undefined) parts.push({ kind: "code", text: code });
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

/** The text without its signs of emphasis and code, for an excerpt. */
export function plainText(text: string): string {
  const plain = (part: Segment): string =>
    "parts" in part ? part.parts.map(plain).join("") : part.text;
  return segments(text, [], null).map(plain).join("");
}

/** The same for a text that is cut into pieces. A sign and its partner may be in two of them. */
export function plainPieces<Piece extends { text: string }>(pieces: readonly Piece[]): Piece[] {
  const plain = plainText(pieces.map(({ text }) => text).join(""));
  let at = 0;
  return pieces.map((piece) => {
    const from = at;
    for (const char of piece.text) if (plain.startsWith(char, at)) at += char.length;
    return { ...piece, text: plain.slice(from, at) };
  });
}

/** Cuts a text at ranges that are counted in Unicode characters, not in UTF-16 units. */
export function highlighted(
  text: string,
  ranges: readonly (readonly [number, number])[],
): { text: string; isMatch: boolean }[] {
  const chars = [...text];
  const parts: { text: string; isMatch: boolean }[] = [];
  let at = 0;
  for (const [begin, end] of [...ranges].sort((a, b) => a[0] - b[0])) {
    const from = Math.max(begin, at);
    if (end <= from) continue;
    if (from > at) parts.push({ text: chars.slice(at, from).join(""), isMatch: false });
    parts.push({ text: chars.slice(from, end).join(""), isMatch: true });
    at = end;
  }
  if (at < chars.length) parts.push({ text: chars.slice(at).join(""), isMatch: false });
  return parts;
}
