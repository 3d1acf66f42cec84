// The emoji catalogue, which loads when a picker first opens, and the user's recent emoji and skin tone.
import { create } from "zustand";
import { catalogueOf, TONES } from "../../domain/emoji";
import type { Emoji, EmojiRecord, EmojiWords, Tone } from "../../domain/emoji";
import { isStrings, keep, kept } from "../app/storage";

const RECENT_MAX = 24;
/** The recent emoji of somebody who has chosen none yet. */
const COMMON = [
  "👍",
  "❤️",
  "😂",
  "🙏",
  "👀",
  "🎉",
  "👏",
  "😊",
  "😍",
  "😢",
  "😮",
  "🤔",
  "👌",
  "🔥",
  "✅",
  "🙇",
];
/** Every emoji font in use has this version of Unicode Emoji. */
const VERSION_EVERYWHERE = 12;

type EmojiStore = {
  catalogue: readonly Emoji[] | null;
  hasFailed: boolean;
  /** Signs without a tone, the latest first. */
  recent: readonly string[];
  tone: Tone;
  load: () => Promise<void>;
  remember: (emoji: Emoji) => void;
  nextTone: () => void;
};

const isTone = (value: unknown): value is Tone =>
  typeof value === "number" && Number.isInteger(value) && value >= 0 && value < TONES;

/** Drops new emoji that the system's font lacks: a box or a split sequence has another width. */
function drawable(catalogue: readonly Emoji[]): readonly Emoji[] {
  const pen = "OffscreenCanvas" in window ? new OffscreenCanvas(1, 1).getContext("2d") : null;
  if (pen === null) return catalogue;
  pen.font = '32px "Noto Color Emoji", "Apple Color Emoji", "Segoe UI Emoji", sans-serif';
  const usual = pen.measureText("🍵").width;
  return catalogue.filter(
    ({ sign, version }) =>
      version <= VERSION_EVERYWHERE || Math.abs(pen.measureText(sign).width - usual) < usual / 10,
  );
}

export const useEmoji = create<EmojiStore>((set, get) => ({
  catalogue: null,
  hasFailed: false,
  recent: kept("recent-emoji", isStrings, COMMON),
  tone: kept("skin-tone", isTone, 0),
  load: async () => {
    if (get().catalogue !== null) return;
    set({ hasFailed: false });
    try {
      // As scripts: the content security policy lets the page fetch nothing.
      const [en, ja] = await Promise.all([
        import("emojibase-data/en/data.json?raw"),
        import("emojibase-data/ja/compact.json?raw"),
      ]);
      const all = catalogueOf(
        JSON.parse(en.default) as EmojiRecord[],
        JSON.parse(ja.default) as EmojiWords[],
      );
      set({ catalogue: drawable(all) });
    } catch {
      set({ hasFailed: true });
    }
  },
  remember: ({ sign }) => {
    const recent = [sign, ...get().recent.filter((one) => one !== sign)].slice(0, RECENT_MAX);
    set({ recent });
    keep("recent-emoji", recent);
  },
  nextTone: () => {
    const tone = (get().tone + 1) % TONES;
    set({ tone });
    keep("skin-tone", tone);
  },
}));
