import { describe, expect, it } from "vitest";
import { addressOf, extended, LIST, parseAddress, type Page } from "./route";

const [A, B, POST] = ["a".repeat(64), "b".repeat(64), "c".repeat(64)];
const family: Page = { ...LIST, topic: A };
const talk: Page = { ...LIST, topic: B };
const members: Page = { ...family, isPanelOver: true };
const home: Page = { ...LIST, screen: "home" };
const inbox: Page = { ...LIST, isInboxOpen: true };

const after = (isPhone: boolean, ...pages: Page[]) =>
  pages.reduce<readonly Page[]>((trail, page) => extended(trail, page, isPhone), [LIST]);

describe("an address", () => {
  it.each([LIST, family, home, inbox])("leads back to its page", (page) => {
    expect(parseAddress(addressOf(page))).toEqual({ page, post: null });
  });

  it("of a thread names its first post", () => {
    const address = addressOf({ ...home, thread: { topic: A, root: POST } });
    expect(parseAddress(address)).toEqual({ page: family, post: POST });
  });

  it.each(["#code=abc", "#/topic/", "#/topic/lobby", `#/topic/${A}/post/1`, `#/topic/${A}/x`])(
    "%s names no page",
    (hash) => {
      expect(parseAddress(hash)).toBeNull();
    },
  );
});

describe("the trail", () => {
  it("remembers where a topic was opened from", () => {
    expect(after(true, inbox, family, members, talk)).toEqual([LIST, inbox, family, members, talk]);
  });

  it("drops a page that was closed", () => {
    expect(after(true, family, members, family)).toEqual([LIST, family]);
    expect(after(false, family, members, family)).toEqual([family]);
  });

  it("holds one tab of a phone at a time", () => {
    expect(after(true, home, family, inbox)).toEqual([LIST, inbox]);
    expect(after(true, home, inbox, LIST)).toEqual([LIST]);
  });

  it("gains no step when a wide screen opens its first topic behind a page", () => {
    const withTopic = { ...home, topic: A };
    expect(after(false, home, withTopic)).toEqual([withTopic]);
  });

  it("keeps each change of topic on a wide screen", () => {
    expect(after(false, family, talk, family)).toEqual([family, talk, family]);
  });
});
