// The check of an invite shows what the invite claims, as a claim.
import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { isolated, shortNpub } from "../../domain/names";
import { privateEn } from "../../i18n/private.en";
import { privateJa } from "../../i18n/private.ja";
import { KEN } from "../../ipc/mock/people";
import { freshMock } from "../../testing/app";
import { CheckInvite } from "./CheckInvite";

const messageOf = ({ invite }: typeof privateEn) =>
  `Hello!\n> ${invite.message.invites("Aya Sato", "Sato Family")}\n\nkukuri1abc`;
const from = (name: string) => `The invite says that it is from ${isolated(name)}.`;

it.each([
  [null, messageOf(privateEn), from("Aya Sato")],
  [null, messageOf(privateJa), from("Aya Sato")],
  ["Ken", messageOf(privateEn), from("Ken")],
  [null, "kukuri1abc", "The invite gives no name. The sender’s account has this public key:"],
])("has the topic's spelling, and names the sender: %#", (name, ticket, sentence) => {
  const { world } = freshMock({ hasPrivate: true });
  const claims = {
    topic: "sato family",
    spelling: "Sato Family",
    inviter: { ...KEN, name },
    once: true,
    expires_at: null,
    words: world.safetyWords,
  };
  render(<CheckInvite ticket={ticket} claims={claims} onClose={() => undefined} />);
  expect(screen.getByRole("heading", { name: "Sato Family" })).toBeDefined();
  expect(screen.getByText(/^The invite/).textContent).toBe(sentence);
  expect(screen.queryByText(shortNpub(KEN.npub)) !== null).toBe(sentence.endsWith("key:"));
});
