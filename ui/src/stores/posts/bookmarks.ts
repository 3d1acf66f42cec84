// The posts that the user keeps, of all topics, the newest bookmark first.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import * as ipc from "../../ipc";
import type { AppError, BookmarkView, PostView } from "../../ipc/bindings";
import { showCopies } from "./copies";
import { warnOfEnd } from "./end-warning";
import { PAGE, withOlder } from "./older";
import { attempt } from "../files/files";

const REFRESH_MS = 1000;

type BookmarkStore = {
  items: readonly BookmarkView[];
  hasMore: boolean;
  isLoaded: boolean;
  error: AppError | null;
  refresh: Paced;
  more: () => Promise<void>;
};

export const itemKeyOf = ({ topic_id, id }: BookmarkView): string => `${topic_id} ${id}`;

export const useBookmarks = create<BookmarkStore>((set, get) => {
  const load = async () => {
    try {
      // As many as are shown, so that the list does not become shorter under the reader.
      const limit = Math.max(PAGE, get().items.length);
      const items = await ipc.bookmarks({ limit, before: null });
      set({ items, hasMore: items.length >= limit, isLoaded: true, error: null });
    } catch (thrown) {
      set({ error: ipc.errorOf(thrown) });
    }
  };
  return {
    items: [],
    hasMore: false,
    isLoaded: false,
    error: null,
    refresh: paced(REFRESH_MS, load),
    more: async () => {
      try {
        const page = await withOlder(() => get().items, itemKeyOf, ipc.bookmarks);
        if (page !== null) set({ ...page, error: null });
      } catch (thrown) {
        set({ error: ipc.errorOf(thrown) });
      }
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
      useBookmarks.getState().refresh();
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
