import { expect, it } from "vitest";
import { cleanName, nameToCopy } from "./names";

it("counts the characters of a title as people do", () => {
  const family = "👨\u200d👩\u200d👧\u200d👦";
  expect(cleanName(family.repeat(64))).toBe(family.repeat(64));
  expect(cleanName(family.repeat(65))).toBe(`${family.repeat(63)}…`);
});

it("copies a topic's name, and neither its title nor its nickname", () => {
  const by = { pubkey: "aa", npub: "npub1aa", name: "Aya" };
  const titled = {
    name: "in-laws",
    title: "in-laws",
    original_title: "Sato Family (in-laws)",
    shared_title: { text: "Sato Family", by, revision: "01" },
  };
  expect(nameToCopy(titled)).toBe("in-laws");
  const nicknamed = { name: "lobby", title: "Hall", original_title: "Lobby" };
  expect(nameToCopy(nicknamed)).toBe("Lobby");
});
