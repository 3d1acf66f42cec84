// Lists of which the newest items are held, and older ones are read on demand.

export const PAGE = 50;

type Item = { at: string };
type Page<T> = { items: readonly T[]; hasMore: boolean };

/** The list with the page behind its last item. That item's moment is read again, so that nothing of it is
 * left out. */
export async function withOlder<T extends Item>(
  list: () => readonly T[],
  positionOf: (item: T) => string,
  read: (page: { limit: number; before: number }) => Promise<readonly T[]>,
): Promise<Page<T> | null> {
  const last = list().at(-1);
  if (last === undefined) return null;
  const older = await read({ limit: PAGE, before: Date.parse(last.at) + 1 });
  const held = list();
  const positions = new Set(held.map(positionOf));
  const fresh = older.filter((item) => !positions.has(positionOf(item)));
  return { items: [...held, ...fresh], hasMore: older.length >= PAGE && fresh.length > 0 };
}
