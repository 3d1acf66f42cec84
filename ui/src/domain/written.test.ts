import { describe, expect, it } from "vitest";
import { isTopicLink } from "./link";
import { isMentioned, plainText, segments } from "./segments";

describe("a face", () => {
  it.each([
    "(^_^)(^_^)",
    "¯\\_(ツ)_/¯",
    ">_< ごめん",
    ">>1 ありがとう",
    "(*^_^*)",
    "(*ノωノ*)",
    "(*´ω｀*)",
    "(^^*)やった(*^^)",
    "m(_ _)m (>_<)(>_<) (・_・)(・_・) -_- -_-",
    "_(:3」∠)_",
    "(´・ω・`)(´・ω・`)",
    "(`・ω・´)(`・ω・´)",
    "(´・ω・`) ね (`・ω・´)",
  ])("keeps its signs: %s", (text) => {
    expect(plainText(text)).toBe(text);
  });

  it("leaves room for emphasis, code and quotes", () => {
    expect(plainText("> *はい* _so_ *@Ken* _“it”_ (`a`) (^_^)")).toBe(
      "はい so @Ken “it” (a) (^_^)",
    );
  });
});

describe("an address", () => {
  const addresses = (text: string) =>
    segments(text, [], null).flatMap((part) => (part.kind === "text" ? [] : part.text));

  it.each([
    ["https://example.org/a", "を見てください"],
    ["https://example.org/", "を見てください"],
    ["https://example.org/", "です"],
    ["https://example.org/a", "見て"],
    ["https://example.org", "에서"],
    ["https://example.org/a", "！"],
    ["https://example.org/a", "”"],
    ["https://example.org/a", "(参考)"],
    ["https://example.org/a", "😀"],
    ["https://example.org/a_", ""],
    ["https://example.org/wiki/東京2020オリンピック", "を見て"],
    ["https://example.org/wiki/おにぎり", "。"],
    ["https://example.org/wiki/Go_(プログラミング言語)", "です"],
    ["https://example.org/?q=はなび&n=1", "で検索"],
    ["https://example.org/wiki/Москва–Café", "…"],
    ["https://日本語.example", "です"],
    ["www.example.org/東京", "を見て"],
    ["www.example.org/a_", "！"],
  ])("%s ends before %j", (address, rest) => {
    expect(addresses(`“${address}${rest}`)).toEqual([address]);
    expect(plainText(address + rest)).toBe(address + rest);
  });

  it("may follow another without a space", () => {
    const both = ["https://a.example/x", "https://b.example"];
    expect(addresses(both.join("と"))).toEqual(both);
  });

  // In quadratic time, each would outlast the test's timeout.
  it.each(["https://aと", "https://a/あ", "@Ke", "＠ken"])("is looked for in much %j", (piece) => {
    const text = piece.repeat(300_000 / piece.length);
    const parts = segments(text, ["Ken"], null);
    expect(parts.reduce((sum, part) => sum + part.text.length, 0)).toBe(text.length);
  });

  it("of a topic may stand in a sentence", () => {
    expect(isTopicLink("Join us: kukuri:topic/birds/npub1x.")).toBe(true);
    expect(isTopicLink("Join us: kukuri:kukuri1abc")).toBe(false);
  });
});

describe("a mention", () => {
  it.each([
    ["@ken", "Ken", true],
    ["＠Ｋｅｎさん", "Ken", true],
    ["おはよう@Ken", "Ken", true],
    ["@ｼﾞｭﾝ", "ジュン", true],
    ["(´・ω・`) @Ken (`・ω・´)", "Ken", true],
    ["https://example.org/を見て@Ken", "Ken", true],
    ["mail@Ken.example", "Ken", false],
    ["@kenta", "Ken", false],
  ])("%s of %s: %s", (text, name, expected) => {
    expect(isMentioned(text, name)).toBe(expected);
  });

  it("is shown as it was written", () => {
    expect(segments("＠ｼﾞｭﾝさん", ["ジュン"], null)).toEqual([
      { kind: "mention", text: "＠ｼﾞｭﾝ" },
      { kind: "text", text: "さん" },
    ]);
  });
});
