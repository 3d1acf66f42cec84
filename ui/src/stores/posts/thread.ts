// The thread that is open: its first post and all answers, oldest first.
import { create } from "zustand";
import { compared } from "../../domain/post";
import { withCopies, withNames, without, withStates } from "../../domain/window";
import * as ipc from "../../ipc";
import type { AppError, PostView } from "../../ipc/bindings";
import { onNews, withNews, type TopicNews } from "../app/news";
import { screenQuery } from "../app/queries";

type ThreadStore = {
  topic: string | null;
  root: string | null;
  /** The answer that was looked for. */
  target: string | null;
  posts: readonly PostView[];
  isLoading: boolean;
  error: AppError | null;
  open: (topic: string, root: string, target?: string) => Promise<void>;
  close: () => void;
  reload: () => Promise<void>;
  apply: (news: ReadonlyMap<string, TopicNews>) => void;
  copies: (topic: string, posts: readonly PostView[]) => void;
  drop: (topic: string, gone: ReadonlySet<string>) => void;
};

const CLOSED = { topic: null, root: null, target: null, posts: [], isLoading: false, error: null };

const query = screenQuery();

async function read(topic: string, root: string): Promise<readonly PostView[]> {
  const [posts, told] = await withNews(topic, () => ipc.readThread(topic, root));
  const inOrder: readonly PostView[] = posts.toSorted(compared);
  return told.reduce((known, part) => applied(known, root, part), inOrder);
}

export const useThread = create<ThreadStore>((set, get) => {
  return {
    ...CLOSED,
    open: async (topic, root, target) => {
      const isSame = get().topic === topic && get().root === root;
      set({
        topic,
        root,
        target: target ?? null,
        isLoading: true,
        error: null,
        ...(isSame ? {} : { posts: [] }),
      });
      await query.open(() => read(topic, root), {
        topic,
        on: ["community"],
        show: (posts) => set({ posts, isLoading: false, error: null }),
        fail: (error) => set({ isLoading: false, error }),
      });
    },
    close: () => {
      query.close();
      set(CLOSED);
    },
    reload: query.load,
    apply: (news) => {
      const { topic, root, posts } = get();
      const part = topic === null ? undefined : news.get(topic);
      if (topic === null || root === null || part === undefined) return;
      const next = applied(posts, root, part);
      if (next !== posts) set({ posts: next });
    },
    copies: (topic, copies) => {
      if (get().topic === topic) set((held) => withCopies(held, copies));
    },
    drop: (topic, gone) => {
      if (get().topic === topic) set((held) => without(held, gone));
    },
  };
});

onNews(useThread.getState().apply);

/** A thread with what was told; the same list if that changes nothing. */
function applied(
  posts: readonly PostView[],
  root: string,
  { posts: told, states, authors }: TopicNews,
): readonly PostView[] {
  const known = new Set(posts.map((post) => post.event.id));
  const fresh = told.filter((post) => {
    if (post.reply?.root !== root || known.has(post.event.id)) return false;
    known.add(post.event.id);
    return true;
  });
  const held = { posts: fresh.length > 0 ? [...posts, ...fresh].sort(compared) : posts };
  return withNames(withStates(held, states), authors).posts;
}
