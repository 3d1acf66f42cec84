// The posts that the user keeps, of all topics, the newest bookmark first.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AppError, BookmarkView, PostView } from "../../ipc/bindings";
import { showCopies } from "./copies";
import { warnOfEnd } from "./end-warning";
import { PAGE, readNewest, timeOfItem } from "./older";
import { attempt } from "../files/files";
import { JOINS, screenQuery } from "../app/queries";

type BookmarkStore = {
  items: readonly BookmarkView[];
  hasMore: boolean;
  isLoaded: boolean;
  error: AppError | null;
  /** Follows the list until the returned function is called. */
  watch: () => () => void;
  retry: () => Promise<void>;
  more: () => Promise<void>;
};

export const itemKeyOf = ({ topic_id, id }: BookmarkView): string => `${topic_id} ${id}`;

const query = screenQuery();

export const useBookmarks = create<BookmarkStore>((set, get) => {
  let count = PAGE;
  return {
    items: [],
    hasMore: false,
    isLoaded: false,
    error: null,
    watch: () => {
      count = Math.max(PAGE, get().items.length);
      void query.open(() => readNewest(count, itemKeyOf, timeOfItem, ipc.bookmarks), {
        on: ["post_changed", "community", ...JOINS],
        show: (page) => set({ ...page, isLoaded: true, error: null }),
        fail: (error) => set({ error }),
      });
      return query.close;
    },
    retry: query.load,
    more: () => {
      count = get().items.length + PAGE;
      return query.load();
    },
  };
});

/** Keeps a post, or keeps it no longer. */
export async function toggleBookmark(topic: string, post: PostView): Promise<void> {
  const { id } = post.event;
  if (post.bookmarked_at !== null) {
    await removeBookmark(id);
    showCopies(topic, [{ ...post, bookmarked_at: null }]);
    return;
  }
  await attempt(
    (t) => t.bookmarks.notKept,
    async () => {
      await ipc.addBookmark(topic, id);
      warnOfEnd(post);
      showCopies(topic, [{ ...post, bookmarked_at: new Date().toISOString() }]);
      query.refresh();
    },
  );
}

/** Also one whose post is not here. */
export async function removeBookmark(id: string): Promise<void> {
  await attempt(
    (t) => t.bookmarks.notRemoved,
    async () => {
      await ipc.removeBookmark(id);
      const { items } = useBookmarks.getState();
      useBookmarks.setState({ items: items.filter((item) => item.id !== id) });
    },
  );
}
