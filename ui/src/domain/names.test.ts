import { expect, it } from "vitest";
import { nameToCopy } from "./names";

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
