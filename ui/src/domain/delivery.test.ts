import { expect, it } from "vitest";
import type { DeliveryView, FileView, PostView } from "../ipc/bindings";
import { AYA } from "../ipc/mock/people";
import { made } from "../ipc/mock/posts";
import { leavesFilesBehind, showsMark, unansweredIn } from "./delivery";

const WAITING: DeliveryView = {
  reach: "waiting",
  confirmed: 0,
  people: 2,
  files_unconfirmed_since: null,
};

const own = (at: number, delivery: Partial<DeliveryView>): PostView => ({
  ...made(AYA, at, "text"),
  delivery: { ...WAITING, ...delivery },
});

const arrived = own(1000, { reach: "somebody", is_in_mailbox: true });
const inMailbox = own(2000, { is_in_mailbox: true });
const waiting = own(3000, {});

it("a post in the mailbox has neither arrived, nor does it wait for a meeting", () => {
  expect(unansweredIn([arrived, inMailbox, waiting], AYA.pubkey)).toEqual({
    arrived: arrived.event.id,
    inMailbox: inMailbox.event.id,
    waiting: waiting.event.id,
    waitingSince: 3000,
  });
  expect(unansweredIn([inMailbox], AYA.pubkey).waitingSince).toBeNull();
});

it("a dot does not speak for a ring beside it", () => {
  expect(showsMark(waiting, inMailbox)).toBe(true);
  expect(showsMark(inMailbox, inMailbox)).toBe(false);
});

it("files keep kukuri running only until somebody has them", () => {
  const files = [{ n: 1 } as FileView];
  const posts = [{ ...inMailbox, files }, { ...arrived, files }, inMailbox];
  expect(posts.map(leavesFilesBehind)).toEqual([true, false, false]);
});
