// The pictures of a conversation around the one in the large view, oldest first.
import { useEffect, useMemo, useState } from "react";
import { filesOf, isPicture, postFilesOf, type PostFile } from "../../domain/files";
import { PAGE } from "../../domain/window";
import * as ipc from "../../ipc";
import type { PostView } from "../../ipc/bindings";
import { useTimeline } from "../../stores/posts/timeline";
import { useEnded } from "./useEnded";

/** Posts with files that are read at once. */
const OLDER_PAGE = 20;

/** Begins with what the timeline holds, and reads on when `post` is the first or last with pictures. */
export function useNearbyPictures(topic: string, post: PostView, isOn: boolean): PostFile[] {
  const { id } = post.event;
  const [held, setHeld] = useState(() => {
    const window = useTimeline.getState().timelines[topic]?.window;
    const isHeld = window?.posts.some((one) => one.event.id === id) === true;
    return isHeld ? window : { posts: [post], hasOlder: true, hasNewer: true };
  });
  const isEnded = useEnded(topic, held.posts);
  const pictures = useMemo(
    () => postFilesOf(held.posts).filter((one) => isPicture(one.file) && !isEnded(one.post)),
    [held.posts, isEnded],
  );
  const [first, last] = [held.posts[0]?.event.id, held.posts.at(-1)?.event.id];
  const before = isOn && held.hasOlder && pictures[0]?.post.event.id === id ? first : undefined;
  const from = isOn && held.hasNewer && pictures.at(-1)?.post.event.id === id ? last : undefined;
  useEffect(() => {
    if (before === undefined && from === undefined) return;
    let isCurrent = true;
    Promise.all([
      before === undefined ? null : ipc.postsWithFiles(topic, OLDER_PAGE, before),
      from === undefined ? null : ipc.readFrom(topic, from, PAGE),
    ]).then(
      ([older, newer]) => {
        if (!isCurrent) return;
        // The last post stays in any case: the next page begins there.
        const later = (newer ?? []).filter(
          (one) => one.event.id !== from && (filesOf(one).length > 0 || one === newer?.at(-1)),
        );
        setHeld((now) => ({
          posts: [...(older ?? []).slice().reverse(), ...now.posts, ...later],
          hasOlder: older === null ? now.hasOlder : older.length === OLDER_PAGE,
          hasNewer: newer === null ? now.hasNewer : newer.length === PAGE,
        }));
      },
      // The view ends here, until the reader comes to this post again.
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [topic, before, from]);
  return pictures;
}
