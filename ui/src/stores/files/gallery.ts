// The posts with files of the topic whose gallery is open, newest first, a page at a time.
import { create } from "zustand";
import { filesOf } from "../../domain/files";
import { compared } from "../../domain/post";
import * as ipc from "../../ipc";
import type { AppError, PostView, TopicId } from "../../ipc/bindings";
import type { TopicNews } from "../app/news-parts";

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
  apply: (news: ReadonlyMap<string, TopicNews>) => void;
};

export const useGallery = create<GalleryStore>((set, get) => {
  let opened = 0;
  /** The oldest post of the last page. */
  let before: string | null = null;
  const merge = (copies: readonly PostView[]) => {
    const byId = new Map([...get().posts, ...copies].map((post) => [post.event.id, post]));
    const posts = [...byId.values()].filter((post) => filesOf(post).length > 0);
    set({ posts: posts.sort((a, b) => compared(b, a)) });
  };
  return {
    topic: null,
    posts: [],
    hasMore: false,
    isLoading: false,
    error: null,
    open: (topic) => {
      opened += 1;
      before = null;
      set({ topic, posts: [], hasMore: topic !== null, isLoading: false, error: null });
      void get().more();
    },
    reload: () => {
      get().open(get().topic);
    },
    more: async () => {
      const { topic, hasMore, isLoading } = get();
      if (topic === null || !hasMore || isLoading) return;
      const turn = opened;
      set({ isLoading: true, error: null });
      try {
        const page = await ipc.postsWithFiles(topic, GALLERY_PAGE, before);
        if (turn !== opened) return;
        before = page.at(-1)?.event.id ?? before;
        merge(page);
        set({ isLoading: false, hasMore: page.length === GALLERY_PAGE });
      } catch (thrown) {
        if (turn === opened) set({ isLoading: false, error: ipc.errorOf(thrown) });
      }
    },
    apply: (news) => {
      const { topic, posts } = get();
      const part = topic === null ? undefined : news.get(topic);
      if (topic === null || part === undefined) return;
      if (part.posts.some((post) => filesOf(post).length > 0)) merge(part.posts);
      const changed = posts.map(({ event }) => event.id).filter((id) => part.changed.has(id));
      if (changed.length === 0) return;
      const turn = opened;
      ipc.readSome(topic, changed).then(
        (copies) => {
          if (turn === opened) merge(copies);
        },
        // What is shown stays as it was; the next change reads it again.
        () => undefined,
      );
    },
  };
});
