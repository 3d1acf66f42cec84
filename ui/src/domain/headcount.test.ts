import { describe, expect, it } from "vitest";
import { en } from "../i18n/en";
import { ja } from "../i18n/ja";
import type { PeerView } from "../ipc/bindings";
import { headcountOf, type Headcount } from "./headcount";

const device = (id: string, pubkey: string | null): PeerView => ({
  id,
  author: pubkey === null ? null : { pubkey, npub: "", name: null },
  name: null,
  path: "direct",
  rtt_ms: null,
  clock_skew_ms: null,
  found_by: "ticket",
  found_after_ms: 1,
  topics: [],
  topic_ids: [],
  connected_at: "2026-11-21T09:26:41.114Z",
});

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

  it.each<[Headcount, string, string]>([
    [
      { people: 2, hasOwnDevice: true },
      "2 people are here with you",
      "2 人とここでつながっています",
    ],
    [
      { people: 0, hasOwnDevice: true },
      "Your other device is here",
      "自分の別のデバイスとここでつながっています",
    ],
  ])("is said in words: %o", (headcount, english, japanese) => {
    expect(en.connectedHere(headcount)).toBe(english);
    expect(ja.connectedHere(headcount)).toBe(japanese);
  });
});
