// Japanese sounds in Latin letters, so that a name is found by what was typed before its characters
// came: "あd" and "mina" find Ada and みなと. Pure. Only for comparing; never shown.
import { folded } from "./folded";

const ROWS: readonly (readonly [string, string])[] = [
  ["", "あいうえお"],
  ["k", "かきくけこ"],
  ["g", "がぎぐげご"],
  ["s", "さしすせそ"],
  ["z", "ざじずぜぞ"],
  ["t", "たちつてと"],
  ["d", "だぢづでど"],
  ["n", "なにぬねの"],
  ["h", "はひふへほ"],
  ["b", "ばびぶべぼ"],
  ["p", "ぱぴぷぺぽ"],
  ["m", "まみむめも"],
  ["r", "らりるれろ"],
];

const SOUNDS = new Map<string, string>([
  ...ROWS.flatMap(([head, row]) =>
    [...row].map((kana, at) => [kana, `${head}${"aiueo".charAt(at)}`] as const),
  ),
  ...([..."やゆよわをん"].map((kana, at) => [
    kana,
    ["ya", "yu", "yo", "wa", "o", "n"][at] ?? "",
  ]) as [string, string][]),
  ...([..."ぁぃぅぇぉ"].map((kana, at) => [kana, "aiueo".charAt(at)]) as [string, string][]),
]);

/** Spellings that keyboards take for the same sound. A letter that is typed twice writes a small っ. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/sh/g, "s"],
  [/c?ch|ty/g, "t"],
  [/ts/g, "t"],
  [/j/g, "z"],
  [/f/g, "h"],
  [/sy/g, "s"],
  [/zy/g, "z"],
  [/([kstp])\1/g, "$1"],
];

/** The text in small letters as it sounds; what is not kana stays as it is. */
export function sounded(text: string): string {
  let latin = "";
  for (const letter of folded(text)) {
    const code = letter.charCodeAt(0);
    const isKatakana = code >= 0x30a1 && code <= 0x30f6;
    const kana = isKatakana ? String.fromCharCode(code - 0x60) : letter;
    if (kana === "ゃ" || kana === "ゅ" || kana === "ょ") {
      latin = `${latin.replace(/i$/, "")}y${{ ゃ: "a", ゅ: "u", ょ: "o" }[kana]}`;
    } else if (kana !== "っ" && kana !== "ー") latin += SOUNDS.get(kana) ?? letter;
  }
  return SPELLINGS.reduce((said, [spelling, sound]) => said.replace(spelling, sound), latin);
}
