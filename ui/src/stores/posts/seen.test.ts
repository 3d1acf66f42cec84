// Up to which post a topic was read on this screen.
import { expect, it } from "vitest";
import { rememberSeen, seenOf } from "./seen";

it("distrusts a mark on a post that is dated ahead", () => {
  const seen = { writtenAt: Date.now(), id: "post", at: Date.now() };
  rememberSeen("topic", seen);
  expect(seenOf("topic")).toEqual(seen);
  rememberSeen("topic", { ...seen, writtenAt: seen.writtenAt + 86_400_000 });
  expect(seenOf("topic")).toBeNull();
});
