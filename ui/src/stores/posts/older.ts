// Lists of which the newest items are shown, and older ones on demand.

export const PAGE = 50;
/** The most items that one request reads. */
const LIMIT_MAX = 500;

type Page<T> = { items: T[]; hasMore: boolean };

/** The newest `count` items. The moment of a request's last item is read again, so that nothing of it is left out. */
export async function readNewest<T>(
  count: number,
  keyOf: (item: T) => string,
  timeOf: (item: T) => number,
  read: (page: { limit: number; before: number | null }) => Promise<readonly T[]>,
): Promise<Page<T>> {
  const found = new Map<string, T>();
  const limit = Math.min(count, LIMIT_MAX);
  for (let before = null as number | null; ;) {
    const page = await read({ limit, before });
    const known = found.size;
    for (const item of page) found.set(keyOf(item), item);
    const last = page.at(-1);
    const hasMore = last !== undefined && page.length >= limit && found.size > known;
    if (!hasMore || found.size >= count) return { items: [...found.values()], hasMore };
    before = timeOf(last) + 1;
  }
}

export const timeOfItem = ({ at }: { at: string }): number => Date.parse(at);
