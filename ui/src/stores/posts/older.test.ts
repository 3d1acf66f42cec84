import { expect, it } from "vitest";
import { readNewest } from "./older";

it("reads beyond one request, and leaves out nothing of the moment at which a request ends", async () => {
  // Three items share each moment, so the 500th and the 501st do.
  const all = Array.from({ length: 900 }, (_, n) => ({
    id: String(n),
    at: 1000 - Math.floor(n / 3),
  }));
  const read = async ({ limit, before }: { limit: number; before: number | null }) =>
    all.filter(({ at }) => before === null || at < before).slice(0, limit);
  const newest = (count: number) =>
    readNewest(
      count,
      (one) => one.id,
      (one) => one.at,
      read,
    );
  expect(await newest(50)).toEqual({ items: all.slice(0, 50), hasMore: true });
  expect(await newest(1000)).toEqual({ items: all, hasMore: false });
});
