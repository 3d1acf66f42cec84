import { describe, expect, it } from "vitest";
import { en } from "../i18n/en";
import { ja } from "../i18n/ja";
import { peerView } from "../ipc/bindings.examples";
import type { PeerView } from "../ipc/bindings";
import { headcountOf, inStepOf, type Headcount } from "./headcount";

const device = (id: string, pubkey: string | null): PeerView => {
  const example = peerView[0];
  if (example === undefined) throw new Error("there is no example");
  return { ...example, id, author: pubkey === null ? null : { pubkey, npub: "", name: null } };
};
const held = (peer: string) => ({ peer, since: "", last: "" });

const peers = [
  device("phone", "me"),
  device("laptop", "ada"),
  device("tablet", "ada"),
  device("unknown", null),
];

describe("the headcount", () => {
  it("counts people, not devices, and not oneself", () => {
    expect(headcountOf(peers, "me")).toEqual({ people: 2, hasOwnDevice: true });
    expect(headcountOf(peers.slice(1), "me")).toEqual({ people: 2, hasOwnDevice: false });
    expect(headcountOf(peers.slice(0, 1), "me")).toEqual({ people: 0, hasOwnDevice: true });
  });

  it("counts who is in step in the same way", () => {
    // One of them is not connected any more.
    const all = ["phone", "laptop", "tablet", "gone"].map(held);
    expect(inStepOf(all, peers, "me")).toEqual({ people: 1, hasOwnDevice: true });
    expect(inStepOf([held("phone")], peers, "me")).toEqual({ people: 0, hasOwnDevice: true });
  });

  it.each<[Headcount, string, string]>([
    [{ people: 2, hasOwnDevice: true }, "Connected to 2 people", "2 人とつながっています"],
    [
      { people: 0, hasOwnDevice: true },
      "Connected to your other device",
      "自分の別の端末とつながっています",
    ],
  ])("is said in words: %o", (headcount, english, japanese) => {
    expect(en.connectedTo(headcount)).toBe(english);
    expect(ja.connectedTo(headcount)).toBe(japanese);
  });
});
