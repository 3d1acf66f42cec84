import { describe, expect, it } from "vitest";
import { meant, wantedAt } from "./mention";

describe("what is typed behind an @", () => {
  it.each([
    ["@", ""],
    ["hello @Ad", "Ad"],
    ["こんにちは＠あｄ", "あｄ"],
    ["@Aya Kit", "Aya Kit"],
    ["ada@example", null],
    ["no sign", null],
    ["@Ada\nnext", null],
  ])("of %j is %j", (text, letters) => {
    expect(wantedAt(text, text.length)?.letters ?? null).toBe(letters);
  });
});

describe("who is meant", () => {
  const names = ["Ada", "みなと", "田中 蓮", "Jonas Weber", "ショウ", "Adam Ada", "みっちゃん"];
  it.each([
    ["", names],
    ["Ad", ["Ada", "Adam Ada"]],
    ["Ａｄ", ["Ada", "Adam Ada"]],
    ["あd", ["Ada", "Adam Ada"]],
    ["あだ", ["Ada", "Adam Ada"]],
    ["mina", ["みなと"]],
    ["micchan", ["みっちゃん"]],
    ["mittya", ["みっちゃん"]],
    ["ミナ", ["みなと"]],
    ["sho", ["ショウ"]],
    ["web", ["Jonas Weber"]],
    ["蓮", ["田中 蓮"]],
    ["Ada ", []],
    ["zz", []],
  ])("by %j", (letters, found) => {
    expect(meant(letters, names)).toEqual(found);
  });
});
