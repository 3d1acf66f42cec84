import { expect, it } from "vitest";
import { withLineEndsOf } from "./line-ends";

it.each([
  ["a\r\nb\r\n", "a\nB\n", "a\r\nB\r\n"],
  ["a\r\nb", "a\nnew\nb\nc", "a\r\nnew\r\nb\r\nc"],
  ["a\nb\r\nc\nd", "a\nb\nC\nd", "a\nb\r\nC\nd"],
  ["a\rb\nc\nd\r\ne", "a\nd\ne", "a\rd\r\ne"],
  ["a\nb", "a\nb\nc", "a\nb\nc"],
  ["", "a\nb", "a\nb"],
])("%j, edited to %j, is %j", (original, edited, wanted) => {
  expect(withLineEndsOf(original, edited)).toBe(wanted);
});
