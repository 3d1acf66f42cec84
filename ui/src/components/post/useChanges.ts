// A post as it will be once the user's waiting reactions and edits have reached the node.
import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { withOwnReaction } from "../../domain/reactions";
import type { AuthorView, PostView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useLink } from "../../stores/app/link";
import { useOutbox, type Change } from "../../stores/writing/outbox";

function changed(post: PostView, { id, at, act }: Change, own: AuthorView): PostView {
  if (act.kind === "delete") return post;
  if (act.kind === "edit") {
    // Nobody has the new text yet, so the mark of the old one must not stand beside it.
    const { delivery: _delivery, ...rest } = post;
    return { ...rest, edited: { id, text: act.text, at: new Date(at).toISOString() } };
  }
  const reactions = withOwnReaction(post.reactions, act.content, act.isOn ? id : null, own);
  return { ...post, reactions };
}

export function useChanges(stored: PostView) {
  const own = useOwn();
  const isOfPost = ({ post, author }: Change) => post === stored.event.id && author === own?.pubkey;
  const changes = useOutbox(useShallow((store) => store.changes.filter(isOfPost)));
  const post = useMemo(
    () => (own === null ? stored : changes.reduce((now, one) => changed(now, one, own), stored)),
    [stored, changes, own],
  );
  const waitsForNode = useLink(({ isLost }) => isLost && changes.length > 0);
  return { post, isLeaving: changes.some(({ act }) => act.kind === "delete"), waitsForNode };
}
