import { describe, expect, it } from "vitest";
import { excerptOf } from "./excerpt";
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
