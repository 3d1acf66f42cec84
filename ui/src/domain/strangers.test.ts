import { expect, it } from "vitest";
import type { NameMark } from "../ipc/bindings";
import { keyShownFor, type KeyShown } from "./strangers";

it.each<[NameMark, KeyShown, KeyShown]>([
  ["plain", "none", "none"],
  ["namesake", "key", "key"],
  ["stranger", "key", "none"],
  ["stranger_with_namesake", "key", "key"],
  ["lookalike", "lookalike", "lookalike"],
])("decides the key for the mark %s", (mark, inPublic, inPrivate) => {
  const shown = (isPublic: boolean) => keyShownFor(mark, { isPublic, isNamesake: false });
  expect([shown(true), shown(false)]).toEqual([inPublic, inPrivate]);
});

it("marks a namesake by the posts alone only if they are not known", () => {
  const setting = { isPublic: false, isNamesake: true };
  expect(keyShownFor("stranger", setting)).toBe("key");
  expect(keyShownFor("plain", setting)).toBe("none");
});
