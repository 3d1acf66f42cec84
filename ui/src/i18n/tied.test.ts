import { expect, test } from "vitest";
import { tied } from "./tied";

test("a number and what it counts stay on one line", () => {
  const { ja, count } = tied({ ja: "7.9 秒間、2 回", count: (name: string) => `${name} 5 MB` });
  expect(ja).toBe("7.9\u00a0秒間、2\u00a0回");
  expect(count("\u20682 人\u2069")).toBe("\u20682 人\u2069 5\u00a0MB");
});
