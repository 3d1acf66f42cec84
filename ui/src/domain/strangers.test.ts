import { expect, it } from "vitest";
import type { AuthorView } from "../ipc/bindings";
import { AYA, KEN, MIKA, TOMO } from "../ipc/mock/people";
import { keyShownFor, type KeyShown } from "./strangers";

const contacts = new Map([
  [KEN.pubkey, { author: KEN, nickname: "Papa", is_known: true, has_namesake: false }],
  [MIKA.pubkey, { author: MIKA, nickname: null, is_known: true, has_namesake: true }],
]);
const called = (name: string | null) => ({ ...TOMO, name });

it.each<[string, AuthorView, KeyShown, KeyShown]>([
  ["oneself", AYA, "none", "none"],
  ["a known person", KEN, "none", "none"],
  ["one of two known people of one name", MIKA, "key", "key"],
  ["a stranger", TOMO, "key", "none"],
  ["a stranger without a name", called(null), "none", "none"],
  ["a stranger with a known name", called("Ｋ e\u200dN"), "lookalike", "lookalike"],
  ["a stranger with a known nickname", called("papa"), "lookalike", "lookalike"],
  ["a stranger with the user's name", called("AyaKitamura"), "lookalike", "lookalike"],
])("decides the key of %s", (_, author, inPublic, inPrivate) => {
  const shown = (isPublic: boolean) =>
    keyShownFor(author, { own: AYA, contacts, isPublic, isNamesake: false });
  expect([shown(true), shown(false)]).toEqual([inPublic, inPrivate]);
});

it("marks a namesake by the posts alone only where the node does not know them", () => {
  const setting = { own: AYA, isPublic: false, isNamesake: true };
  expect(keyShownFor(KEN, { ...setting, contacts: null })).toBe("key");
  expect(keyShownFor(KEN, { ...setting, contacts })).toBe("none");
});
