import { expect, it } from "vitest";
import { directionOf, splitAtMentions } from "./direction";

it.each([
  ["@Mika מתי אתה מגיע?", "rtl"],
  ["@Mika Sato متى تصل؟\n\n12:30", "rtl"],
  ["@מיקה when do you come?", "auto"],
  ["@Mika say שלום", "auto"],
  ["שלום\nhello", "auto"],
  ["@מיקה", "auto"],
])("a field with %j has the direction %s", (text, direction) => {
  expect(directionOf(text, ["Mika Sato"])).toBe(direction);
});

it("a mail address is no mention", () => {
  expect(splitAtMentions("@Mika כתוב ken@a.example")).toEqual(["", "@Mika", " כתוב ken@a.example"]);
});
