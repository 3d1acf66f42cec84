import { describe, expect, it } from "vitest";
import { excerptOf } from "./excerpt";
import { cleanText } from "./names";
import { isOnlyEmoji } from "./post";
import { oneLine, segments } from "./segments";

const parts = (text: string) => segments(text, ["Ken"], null);

describe("struck text", () => {
  it("may hold other markup", () => {
    expect(parts("at ~~**six**~~ seven")).toMatchObject([
      { kind: "text", text: "at " },
      { kind: "strike", parts: [{ kind: "strong", text: "six" }] },
      { kind: "text", text: " seven" },
    ]);
  });

  it.each(["~one~", "~~open", "yay~~ see you~~", "~~~~", "~~a\nb~~"])("is not %j", (text) => {
    expect(parts(text)).toEqual([{ kind: "text", text }]);
  });
});

describe("a link", () => {
  it.each([
    ["[the map](https://example.org/a_b_c)", "the map", "https://example.org/a_b_c"],
    ["[**Go**](http://example.org/Go_(game))", "Go", "http://example.org/Go_(game)"],
    [
      "[https://bank.example](https://other.example)",
      "https://bank.example",
      "https://other.example",
    ],
    ["[ \u200b](https://example.org)", "https://example.org", "https://example.org"],
  ])("%j has one text and one address", (source, text, address) => {
    expect(parts(source)).toEqual([{ kind: "link", text, address }]);
  });

  it.each(["[x](javascript:alert(1))", "[x](file:///etc/hosts)", "[x](/a)", "[x]()"])(
    "to anything but the web stays text: %s",
    (text) => {
      expect(parts(text)).toEqual([{ kind: "text", text }]);
    },
  );

  it("stays text in code", () => {
    expect(parts("`[x](https://a.example)`")).toEqual([
      { kind: "code", text: "[x](https://a.example)" },
    ]);
  });
});

describe("a link without markup", () => {
  const links = (text: string) =>
    parts(text).flatMap((part) => (part.kind === "link" ? [part.text, part.address] : []));

  it.each([
    ["see www.example.org.", "www.example.org", "https://www.example.org"],
    ["(WWW.example.org/a_b_c?d)", "WWW.example.org/a_b_c?d", "https://WWW.example.org/a_b_c?d"],
    ["地図はwww.example.co.jpにある", "www.example.co.jp", "https://www.example.co.jp"],
    ["call 090-1234-5678 10時に", "090-1234-5678", "tel:09012345678"],
    ["センター０３ー１２３４ー５６７８まで", "０３ー１２３４ー５６７８", "tel:0312345678"],
    ["TEL:09012345678.", "09012345678", "tel:09012345678"],
    ["0120-123-456", "0120-123-456", "tel:0120123456"],
    ["+81 90-1234-5678 10 am", "+81 90-1234-5678", "tel:+819012345678"],
    ["+44 (0)20 7946 0958", "+44 (0)20 7946 0958", "tel:+442079460958"],
    ["@Ken (202) 555-0123", "(202) 555-0123", "tel:2025550123"],
  ])("is found in %j, and no letter is lost", (source, text, address) => {
    expect(links(source)).toEqual([text, address]);
    expect(oneLine(source)).toBe(source);
  });

  it.each([
    "すごいwww.まじで",
    "awww.so.cute",
    "ken@www.example.org",
    "`www.example.org 090-1234-5678`",
    "2026-05-12 10:30, 01-02-2026 10:30",
    "1234567890 yen, +1 000 000, 3.0123456789",
    "〒060-0001, 192.168.0.12, A-03-1234-5678",
    "0123 4567 8901 2345",
  ])("is not in %j", (text) => {
    expect(links(text)).toEqual([]);
  });

  // In quadratic time, each would outlast the test's timeout.
  it.each(["@www.a.bc/", "www.", "a*b", "a_b", "+1 ", "0"])("is looked for in much %j", (piece) => {
    const text = piece.repeat(300_000 / piece.length);
    expect(parts(text).reduce((sum, part) => sum + part.text.length, 0)).toBe(text.length);
  });
});

describe("emphasis", () => {
  it("begins only outside a word, also right after a refused sign", () => {
    expect(parts("2*3* a_b_ é_c_")).toEqual([{ kind: "text", text: "2*3* a_b_ é_c_" }]);
    expect(parts("a*b,*#c*").at(-1)).toMatchObject({ kind: "em", text: "#c" });
  });
});

describe("a text of only emoji", () => {
  it.each(["👍", "❤️ 🎉\n", "👨‍👩‍👧‍👦", "🙏🏽", "🇯🇵", "1️⃣"])("is %j", (text) => {
    expect(isOnlyEmoji(cleanText(text))).toBe(true);
  });

  it.each(["", " ", "1", "#", "ok 👍", "👍!", "🎉".repeat(25)])("is not %j", (text) => {
    expect(isOnlyEmoji(text)).toBe(false);
  });
});

describe("one line of a text", () => {
  it("has no Markdown and no control characters", () => {
    const text = "> **Dinner**\n\n- ~~six~~\n- [seven](https://a.example)\n```\n*x*\n```\n\u0007";
    expect(oneLine(text)).toBe("Dinner • six • seven *x* ␇");
  });

  it("is cut between characters", () => {
    expect(oneLine("🙂".repeat(300))).toBe(`${"🙂".repeat(199)}…`);
  });
});

describe("the excerpt of a search result", () => {
  it("has no Markdown, and keeps a match that is counted in Unicode characters", () => {
    expect(excerptOf("🙂 **green tea** in `a_b`, 2 * 3", [[10, 13]])).toEqual([
      { text: "🙂 green ", isMatch: false },
      { text: "tea", isMatch: true },
      { text: " in a_b, 2 * 3", isMatch: false },
    ]);
  });

  it("has none either where it cuts a text between two signs", () => {
    const source = `> **${"long ".repeat(30)}c++ ${"more ".repeat(60)}end**`;
    const at = source.indexOf("c++");
    const pieces = excerptOf(source, [[at, at + 3]]);
    expect(pieces.map(({ text }) => text).join("")).toMatch(/^…(long ){8}c\+\+ [more ]+$/);
    expect(pieces.filter(({ isMatch }) => isMatch)).toEqual([{ text: "c++", isMatch: true }]);
  });

  it("starts at the beginning if only a hidden address matches", () => {
    expect(excerptOf("see [this](https://kite.example)", [[19, 23]])).toEqual([
      { text: "see this", isMatch: false },
    ]);
  });
});
