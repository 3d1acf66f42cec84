import { expect, it } from "vitest";
import type { DeliveryView, FileView, PostView } from "../ipc/bindings";
import { AYA, KEN } from "../ipc/mock/people";
import { made } from "../ipc/mock/posts";
import { leavesFilesBehind, readersOf, showsMark, unansweredIn } from "./delivery";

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
  const states = ["uploading", "failed", "in_mailbox"] as const;
  const uploads = states.map((state) => ({
    ...own(1000, { is_in_mailbox: true, files: state }),
    files,
  }));
  expect(uploads.map(leavesFilesBehind)).toEqual([true, true, false]);
});

const iso = (at: number) => new Date(at).toISOString();
const edited = { ...own(500, {}), edited: { id: "edit", text: "new", at: iso(4000) } };

it("an edit or a deletion waits from its own time, also above an answer", () => {
  const deleted = { ...own(500, {}), deleted_at: iso(4000) };
  for (const post of [edited, deleted]) {
    expect(showsMark(post, undefined)).toBe(true);
    expect(unansweredIn([post, made(KEN, 1000, "ok")], AYA.pubkey)).toMatchObject({
      waiting: post.event.id,
      waitingSince: 4000,
    });
  }
  const delivered = { ...own(500, { reach: "everybody" }), deleted_at: iso(4000) };
  expect(showsMark(delivered, undefined)).toBe(false);
});

it("an edited post is read only once its edit is", () => {
  const readers = (until: number) =>
    readersOf([edited], AYA.pubkey, [{ topic_id: "", person: KEN.pubkey, until: iso(until) }]).size;
  expect([readers(3999), readers(4000)]).toEqual([0, 1]);
});
