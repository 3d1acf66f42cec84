import { expect, it } from "vitest";
import { commonTitleOf, nameToCopy } from "./names";

it("invites to a topic under its title alone, and copies its name", () => {
  const by = { pubkey: "aa", npub: "npub1aa", name: "Aya" };
  const titled = {
    name: "in-laws",
    title: "in-laws",
    original_title: "Sato Family (in-laws)",
    shared_title: { text: "Sato Family", by },
  };
  expect(commonTitleOf(titled)).toBe("Sato Family");
  expect(nameToCopy(titled)).toBe("in-laws");
  const nicknamed = { name: "lobby", title: "Hall", original_title: "Lobby" };
  expect([commonTitleOf(nicknamed), nameToCopy(nicknamed)]).toEqual(["Lobby", "Lobby"]);
});
