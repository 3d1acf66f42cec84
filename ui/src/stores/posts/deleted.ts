// The ids of the posts whose deletion this page has seen. `ending.ts` takes their older copies off the screen.
import { create } from "zustand";
import type { PostView } from "../../ipc/bindings";

export const useDeleted = create<{ ids: ReadonlySet<string> }>(() => ({ ids: new Set() }));

export function recordDeleted(posts: readonly PostView[]): void {
  const { ids } = useDeleted.getState();
  const fresh = posts.filter((post) => post.deleted_at !== null && !ids.has(post.event.id));
  if (fresh.length > 0)
    useDeleted.setState({ ids: new Set([...ids, ...fresh.map(({ event }) => event.id)]) });
}
