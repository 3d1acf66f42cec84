// The emoji catalogue, built from Emojibase's data (Unicode and CLDR), and the search in it. Pure.
import type { Language } from "../ipc/bindings";
import { folded } from "./folded";

/** Emojibase's numbers of the groups, in the picker's order. Group 2 holds only components. */
export const GROUPS = [0, 1, 3, 4, 5, 6, 7, 8, 9] as const;
export type Group = (typeof GROUPS)[number];

/** A Fitzpatrick skin tone from 1 to 5, or 0 for none. */
export type Tone = number;
export const TONES = 6;

/** The fields of Emojibase's `data.json` that the catalogue uses. */
export type EmojiRecord = {
  hexcode: string;
  emoji: string;
  label: string;
  tags?: string[];
  group?: number;
  order?: number;
  version: number;
  skins?: { emoji: string; tone: number | number[] }[];
};

/** The same of `compact.json`. */
export type EmojiWords = Pick<EmojiRecord, "hexcode" | "label" | "tags">;

export type Emoji = {
  sign: string;
  group: number;
  /** The version of Unicode Emoji that brought it. */
  version: number;
  names: Record<Language, string>;
  /** The signs for the tones 1 to 5. Empty if it has none. */
  skins: readonly string[];
  /** Both names, then their words and the keywords, all as search keys. */
  keys: readonly string[];
};

/** Emojibase appends U+FE0F to some emoji that need none. Keyboards do not. */
const qualified = (sign: string) => sign.replace(/(\p{Emoji_Presentation})\ufe0f/gu, "$1");

/** Folds case and width, and katakana to hiragana: ねこ finds ネコ. */
const keyOf = (text: string) =>
  folded(text).replace(/[ァ-ヶ]/g, (kana) => String.fromCharCode(kana.charCodeAt(0) - 0x60));

const wordsIn = (key: string) => key.split(/[\s:,]+/).filter((word) => word !== "");

export function catalogueOf(en: readonly EmojiRecord[], ja: readonly EmojiWords[]): Emoji[] {
  const japanese = new Map(ja.map((one) => [one.hexcode, one]));
  return en
    .filter(({ group }) => GROUPS.some((one) => one === group))
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
    .map((one) => {
      const other = japanese.get(one.hexcode) ?? one;
      const names = [one.label, other.label].map(keyOf);
      const tags = [...(one.tags ?? []), ...(other.tags ?? [])].join(" ");
      return {
        sign: qualified(one.emoji),
        group: one.group ?? 0,
        version: one.version,
        names: { en: one.label, ja: other.label },
        // A pair of people also has mixed tones, which have an array.
        skins: (one.skins ?? [])
          .filter(({ tone }) => typeof tone === "number")
          .sort((a, b) => Number(a.tone) - Number(b.tone))
          .map((skin) => skin.emoji),
        keys: [...names, ...wordsIn(`${names.join(" ")} ${keyOf(tags)}`)],
      };
    });
}

export const withTone = (emoji: Emoji, tone: Tone): string => emoji.skins[tone - 1] ?? emoji.sign;

const NO_MATCH = Infinity;

/** How well a word matches. Lower is better. */
function rankOf({ keys }: Emoji, word: string): number {
  if (keys.includes(word)) return 1;
  if (keys.some((key) => key.startsWith(word))) return 2;
  // Japanese has no spaces between its words.
  return /[^ -~]/.test(word) && keys.some((key) => key.includes(word)) ? 3 : NO_MATCH;
}

/** The emoji that match every word of the text in either language, the best first. */
export function searchEmoji(catalogue: readonly Emoji[], text: string): Emoji[] {
  const wanted = keyOf(text).trim();
  const pasted = qualified(text.trim());
  const words = wordsIn(wanted);
  const rank = (emoji: Emoji) => {
    const isNamed = emoji.keys[0] === wanted || emoji.keys[1] === wanted;
    if (isNamed || emoji.sign === pasted || emoji.skins.includes(pasted)) return 0;
    return words.reduce((sum, word) => sum + rankOf(emoji, word), 0);
  };
  return catalogue
    .map((emoji) => ({ emoji, rank: rank(emoji) }))
    .filter((one) => one.rank !== NO_MATCH)
    .sort((a, b) => a.rank - b.rank)
    .map(({ emoji }) => emoji);
}
