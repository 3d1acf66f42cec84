// The posts with files of the topic whose gallery is open, newest first, a page at a time.
import { create } from "zustand";
import { filesOf } from "../../domain/files";
import * as ipc from "../../ipc";
import type { AppError, PostView, TopicId } from "../../ipc/bindings";
import { screenQuery } from "../app/queries";

export const GALLERY_PAGE = 60;

type GalleryStore = {
  topic: TopicId | null;
  posts: readonly PostView[];
  hasMore: boolean;
  isLoading: boolean;
  error: AppError | null;
  /** Begins with the newest page. Null closes the gallery. */
  open: (topic: TopicId | null) => void;
  reload: () => void;
  more: () => Promise<void>;
};

const query = screenQuery();

export const useGallery = create<GalleryStore>((set, get) => {
  let pages = 1;
  const read = async (topic: TopicId) => {
    const posts: PostView[] = [];
    for (let page = 0; page < pages && posts.length === page * GALLERY_PAGE; page += 1) {
      posts.push(
        ...(await ipc.postsWithFiles(topic, GALLERY_PAGE, posts.at(-1)?.event.id ?? null)),
      );
    }
    return {
      posts: posts.filter((post) => filesOf(post).length > 0),
      hasMore: posts.length === pages * GALLERY_PAGE,
    };
  };
  return {
    topic: null,
    posts: [],
    hasMore: false,
    isLoading: false,
    error: null,
    open: (topic) => {
      pages = 1;
      set({ topic, posts: [], hasMore: topic !== null, isLoading: topic !== null, error: null });
      if (topic === null) return query.close();
      void query.open(() => read(topic), {
        topic,
        on: ["post", "post_changed", "community"],
        when: (event) =>
          event.type === "post_changed"
            ? get().posts.some((post) => post.event.id === event.id)
            : event.type !== "post" || event.files !== undefined,
        show: (found) => set({ ...found, isLoading: false, error: null }),
        fail: (error) => set({ isLoading: false, error }),
      });
    },
    reload: query.refresh,
    more: async () => {
      const { hasMore, isLoading, error } = get();
      if (!hasMore || isLoading) return;
      if (error === null) pages += 1;
      set({ isLoading: true });
      await query.load();
    },
  };
});
