// Mailboxes as the node would show them. The mock changes none.
import type { MailboxRelay, MailboxView } from "../bindings";
import { KEN, MIKA } from "./people";

export const SUGGESTED = ["one", "two", "three", "four", "five"].map(
  (name) => `wss://${name}.example`,
);

export const NO_MAILBOX: MailboxView = {
  relays: [],
  proposal: null,
  declined: null,
  missing: null,
  unaware: [],
  pause: null,
  waiting: 0,
  has_log: false,
};

export const PROPOSED: MailboxView = {
  ...NO_MAILBOX,
  proposal: { by: MIKA, relays: SUGGESTED.slice(0, 2) },
};

export const WORKING: MailboxRelay = {
  url: "wss://family.example/k7Qx2",
  state: "ready",
  is_inherited: false,
  read_at: "2026-12-26T07:02:00.000Z",
  stored_at: "2026-12-26T07:41:00.000Z",
  failure: null,
};

const REFUSING: MailboxRelay = {
  ...WORKING,
  url: "wss://two.example",
  state: "failing",
  stored_at: "2026-12-24T11:15:00.000Z",
  failure: {
    error: { kind: "refused", detail: "blocked: <b>pay</b> at https://two.example" },
    at: "2026-12-26T07:41:00.000Z",
  },
};

export const IN_USE: MailboxView = {
  ...NO_MAILBOX,
  relays: [WORKING, REFUSING],
  missing: [KEN],
  waiting: 2,
};
