import { describe, expect, it } from "vitest";
import type { PostView } from "../ipc/bindings";
import { generated } from "../ipc/mock/posts";
import { writtenAt } from "./post";
import { canBeUnread, newestOf, unreadAfterMark } from "./unread";
import { PAGE, withArrived, withNewest, without } from "./window";

const first = generated(1);
const second = generated(2);
const now = writtenAt(second);
const nextYear = (post: PostView): PostView => ({
  ...post,
  event: { ...post.event, created_at: post.event.created_at + 365 * 86_400 },
});
const ownAhead = { ...nextYear(generated(3)), delivery: {} } as PostView;

describe("unread posts", () => {
  it("are counted back from the end without the late ones", () => {
    expect(unreadAfterMark({ unread: 5, late: 2 })).toBe(3);
    expect(unreadAfterMark({ unread: 5 })).toBe(5);
  });

  it("are neither own nor deleted", () => {
    expect(canBeUnread(first, "somebody else")).toBe(true);
    expect(canBeUnread(first, first.event.pubkey)).toBe(false);
    expect(canBeUnread({ ...first, deleted_at: first.received_at }, null)).toBe(false);
  });
});

describe("an own post that is dated ahead", () => {
  it("is not the newest post", () => {
    expect(newestOf([first, ownAhead], now)).toBe(first);
    expect(newestOf([ownAhead], now)).toBeUndefined();
  });

  it("differs from a post of somebody else on a screen whose clock is behind", () => {
    const { delivery: _own, ...ofOther } = ownAhead;
    expect(newestOf([first, ofOther], now)).toBe(ofOther);
  });

  it("does not keep new posts from being counted, and can be dropped", () => {
    const arrived = withArrived(withNewest([ownAhead, first], PAGE), [second], false, now);
    expect(arrived.newBelow).toBe(1);
    expect(without(arrived.window, new Set([ownAhead.event.id])).posts).toEqual([first, second]);
  });
});
