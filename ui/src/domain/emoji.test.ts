import en from "emojibase-data/en/data.json?raw";
import ja from "emojibase-data/ja/compact.json?raw";
import { describe, expect, it } from "vitest";
import { KEN, MIKA } from "../ipc/mock/people";
import { catalogueOf, searchEmoji, withTone, type EmojiRecord, type EmojiWords } from "./emoji";
import { contentFor, shownReaction, tallied } from "./reactions";

const catalogue = catalogueOf(JSON.parse(en) as EmojiRecord[], JSON.parse(ja) as EmojiWords[]);
const found = (text: string) => searchEmoji(catalogue, text).map(({ sign }) => sign);

describe("the emoji catalogue", () => {
  it("is complete, and every sign survives as a reaction", () => {
    expect(catalogue.length).toBeGreaterThan(1800);
    const signs = catalogue.flatMap(({ sign, skins }) => [sign, ...skins]);
    expect(signs.filter((sign) => shownReaction(sign) !== sign)).toEqual([]);
    expect(signs.filter((sign) => new TextEncoder().encode(sign).length > 64)).toEqual([]);
  });

  it.each([
    ["kite", "🪁"],
    ["Thumbs Up", "👍"],
    ["ＣＡＴ", "🐈"],
    ["heart red", "❤️"],
    ["ありが", "🙏"],
    ["ねこ", "🐈"],
    ["🪁", "🪁"],
  ])("finds by %s", (text, sign) => {
    expect(found(text).slice(0, 3)).toContain(sign);
  });

  it("finds nothing by the middle of an English word", () => {
    expect(found("humbs")).toEqual([]);
  });

  it("gives a skin tone only to what has skin", () => {
    const toned = (text: string) => searchEmoji(catalogue, text).map((one) => withTone(one, 3))[0];
    expect(["thumbs up", "handshake", "kite"].map(toned)).toEqual(["👍🏽", "🤝🏽", "🪁"]);
  });
});

describe("reactions", () => {
  const reactions = [
    { content: "👍", count: 2, own: null, by: [KEN, MIKA] },
    { content: "+", count: 2, own: "1", by: [KEN] },
    { content: "❤", count: 1, own: null },
    { content: "\u200b", count: 1, own: null },
  ];

  it("that look the same are added up, with each named person once", () => {
    expect(tallied(reactions)).toEqual([
      { shown: "👍", count: 3, isOwn: true, by: [KEN, MIKA] },
      { shown: "❤️", count: 1, isOwn: false, by: [] },
    ]);
  });

  it("are toggled in the spelling that is there", () => {
    expect(["👍", "❤️", "🪁"].map((one) => contentFor(one, reactions))).toEqual(["+", "❤", "🪁"]);
  });
});
