// Cuts a line of a post into plain text, emphasis, code, addresses and mentions. Pure. Everything
// stays text: an address is shown and never loaded, and nothing is markup but these signs.
import { blocksOf, type Block } from "./blocks";
import { folded } from "./folded";
import { cleanText } from "./names";
import { phoneNumbersIn } from "./phone";

export type Segment =
  | { kind: "text" | "code" | "address" | "mention" | "own-mention"; text: string }
  /** A link to a topic, or `#name`. */
  | { kind: "topic"; text: string }
  | { kind: "link"; text: string; address: string }
  | { kind: "strong" | "em" | "strike"; text: string; parts: Segment[] };

/** Letters between two signs of emphasis, at most: each sign is looked for its partner. */
const SPAN_MAX = 500;

/** The backtick of a face such as (´・ω・`) begins no code. */
const CODE = "`(?!\\**[)）])([^`´\\n]+)`";
/** Letters of Japanese, Chinese and Korean, which follow an address without a space. を is never in one. */
const UNSPACED = "[\\p{sc=Han}\\p{sc=Hangul}ぁ-ゑん-ゖァ-ー]";
const PARTICLE = "[がはにでのとへもだ]|から|より|って|など|こ[れち]";
/** They belong to an address where they begin a part of it, as in /wiki/東京, but not as a particle. */
const UNSPACED_PART = `(?:=|(?:_\\(|[/#_+])(?!${PARTICLE}))${UNSPACED}(?:${UNSPACED}|\\d)*`;
/** Also ASCII without `"<>` and the backtick, and the letters of alphabets. */
const IN_ADDRESS = `(?:${UNSPACED_PART}|[!#-;=?-_a-~–]|(?=[\\p{L}\\p{M}])[\\u00c0-\\u1fff])`;
const ADDRESS = `\\b((?:https?|ftp|wss?):(?:\\/\\/|\\/(?=${UNSPACED_PART}))${IN_ADDRESS}+)`;
/** The host has Latin letters only: Japanese follows it without a space, and laughs as "www". */
const WWW = `\\b(www(?:\\.[a-z0-9-]{1,63}){1,8}\\.[a-z]{2,24}\\b(?::\\d{1,5})?(?:(?=[/?#])${IN_ADDRESS}+)?)`;
/** `[text](address)`, for web addresses only. An address may hold pairs of parentheses. */
const LINK = `\\[([^\\[\\]\\n]{1,${String(SPAN_MAX)}})\\]\\((https?:\\/\\/(?:[^\\s()]|\\([^\\s()]*\\))+)\\)`;
const TOPIC_LINK = "\\b(kukuri:topic\\/[a-z0-9%/-]*[a-z0-9])";
/** It has a letter, so that "#1" is none. */
const HASHTAG =
  "([#＃](?=[\\p{N}_-]{0,63}\\p{L})[\\p{L}\\p{N}](?:[\\p{L}\\p{M}\\p{N}_-]{0,62}[\\p{L}\\p{M}\\p{N}])?)";
const STRIKE = `~~(?=[^\\s~])([^\\n]{0,${String(SPAN_MAX)}}?[^\\s~])~~(?!~)`;
const STRONG = `\\*\\*(?=[^\\s*])([^\\n]{0,${String(SPAN_MAX)}}?[^\\s*])\\*\\*(?!\\*)`;
/** One sign is also an eye, a mouth or a cheek, as in (^_^). It begins emphasis only before a word. */
const WORD_AHEAD = "(?=[@＠#＃\"'“‘「『[`~*_$]{0,3}[\\p{Lu}\\p{Ll}\\p{Lo}\\p{N}])";
const EM = `\\*${WORD_AHEAD}(?=[^*])([^*\\n]{0,${String(SPAN_MAX)}}[^\\s*]|[^\\s*])\\*(?![A-Za-z0-9*])`;
const UNDERLINED = `_${WORD_AHEAD}(?=[^_])([^_\\n]{0,${String(SPAN_MAX)}}[^\\s_]|[^\\s_])_(?![\\p{L}\\p{N}_])`;
// What must not stand before a match. Safari before 16.4 fails on a look-behind.
const BEFORE_EM = /[A-Za-z0-9*(（\\]$/;
const BEFORE_UNDERLINED = /[\p{L}\p{N}_(（\\]$/u;
const BEFORE_WWW = /(?:@|\w[./-])$/;
const BEFORE_HASHTAG = /[A-Za-z0-9&/#]$/;
/** Most lines have none of these, and the pattern is slow to compile. */
const SIGNS = /[`*_#＃]|~~|:\/\/|www\.|kukuri:/i;
const VISIBLE = /[^\s\p{Default_Ignorable_Code_Point}]/u;
let pattern: RegExp | undefined;

/** The parts of a text in order. `names` are people that may be mentioned, `own` is one of them. */
export function segments(text: string, names: readonly string[], own: string | null): Segment[] {
  if (!SIGNS.test(text)) return words(text, names, own);
  pattern ??= new RegExp(
    [CODE, LINK, ADDRESS, WWW, STRIKE, STRONG, EM, UNDERLINED, TOPIC_LINK, HASHTAG].join("|"),
    "giu",
  );
  const parts: Segment[] = [];
  let at = 0;
  for (let from = 0; ;) {
    // The calls for inner parts use the same pattern.
    pattern.lastIndex = from;
    const match = pattern.exec(text);
    if (match === null) break;
    const [whole, code, label, target, address, www, strike, strong, em, underlined] = match;
    const [topicLink, hashtag] = match.slice(-2) as (string | undefined)[];
    const before = text.slice(Math.max(0, match.index - 2), match.index);
    if (
      em !== undefined
        ? BEFORE_EM.test(before)
        : underlined !== undefined && BEFORE_UNDERLINED.test(before)
    ) {
      from = match.index + 1;
      continue;
    }
    from = match.index + whole.length;
    if (www !== undefined && BEFORE_WWW.test(before)) continue;
    if (hashtag !== undefined && BEFORE_HASHTAG.test(before)) continue;
    parts.push(...words(text.slice(at, match.index), names, own));
    at = from;
    const slanted = em ?? underlined;
    if (code !== undefined) parts.push({ kind: "code", text: code });
    else if ((topicLink ?? hashtag) !== undefined) parts.push({ kind: "topic", text: whole });
    else if (label !== undefined && target !== undefined) {
      const shown = unmarked(label);
      parts.push({ kind: "link", text: VISIBLE.test(shown) ? shown : target, address: target });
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
    } else if (www !== undefined) {
      const shown = withoutEnd(www);
      parts.push({ kind: "link", text: shown, address: `https://${shown}` });
      at -= www.length - shown.length;
    }
  }
  parts.push(...words(text.slice(at), names, own));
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
    else if (!/[.,;:!?'*(–・]/u.test(last)) break;
  }
  return address.slice(0, end);
}

/** Text without markup, cut at its mentions and phone numbers. */
function words(text: string, names: readonly string[], own: string | null): Segment[] {
  return mentions(text, names, own).flatMap((part) => {
    if (part.kind !== "text") return part;
    const parts: Segment[] = [];
    let at = 0;
    for (const { start, end, address } of phoneNumbersIn(part.text)) {
      if (start > at) parts.push({ kind: "text", text: part.text.slice(at, start) });
      parts.push({ kind: "link", text: part.text.slice(start, end), address });
      at = end;
    }
    return at < part.text.length ? [...parts, { kind: "text", text: part.text.slice(at) }] : parts;
  });
}

const AT = /[@＠]/g;
const IN_WORD = /\w/;

function mentions(text: string, names: readonly string[], own: string | null): Segment[] {
  if (text === "") return [];
  if (text.search(AT) === -1) return [{ kind: "text", text }];
  const parts: Segment[] = [];
  const longestFirst = (own === null ? names : [own, ...names])
    .map(folded)
    .filter((name) => name !== "")
    .sort((a, b) => b.length - a.length);
  // A letter may be written as a base and two marks.
  const reach = 3 * (longestFirst[0]?.length ?? 0) + 1;
  let plain = 0;
  for (const { index: start } of text.matchAll(AT)) {
    // Within a word it is that of a mail address.
    if (start < plain || IN_WORD.test(text.charAt(start - 1))) continue;
    const written = text.slice(start + 1, start + 1 + reach);
    const rest = folded(written);
    const name = longestFirst.find((known) => beginsWithName(rest, known));
    if (name === undefined) continue;
    let length = 1;
    while (!folded(written.slice(0, length)).startsWith(name)) length += 1;
    if (start > plain) parts.push({ kind: "text", text: text.slice(plain, start) });
    plain = start + 1 + length;
    const kind = name === folded(own ?? "") ? "own-mention" : "mention";
    parts.push({ kind, text: text.slice(start, plain) });
  }
  if (plain < text.length) parts.push({ kind: "text", text: text.slice(plain) });
  return parts;
}

/** Whether the name stands there as a whole: "@Ann" is not a mention in "@Anna". */
function beginsWithName(text: string, name: string): boolean {
  const goesOn = IN_WORD.test(name.slice(-1)) && IN_WORD.test(text.charAt(name.length));
  return text.startsWith(name) && !goesOn;
}

/** Whether the text mentions this name. */
export function isMentioned(text: string, own: string | null): boolean {
  const isOwn = (part: Segment): boolean =>
    part.kind === "own-mention" || ("parts" in part && part.parts.some(isOwn));
  if (own === null || text.search(AT) === -1) return false;
  return folded(text).includes(`@${folded(own)}`) && segments(text, [], own).some(isOwn);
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
