// An answer that is written in Home, below the post that it answers. It names who can read it,
// and stays open after a post, because the user may type on.
import { useEffect, useMemo, useRef } from "react";
import { Composer } from "../../components/Composer";
import { isComposing } from "../../components/focus";
import { isEarlier } from "../../domain/moves";
import { isolated, nameOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { useHome } from "../../stores/posts/home";
import { useIsReadOnly, useTopic } from "../../stores/topics/topics";
import { useReaders } from "../private/useReaders";
import { usePeople, type Me } from "../timeline/people";

type AnswerProps = { topic: string; post: PostView; me: Me; onClose: () => void };

export function Answer({ topic: id, post, me, onClose }: AnswerProps) {
  const t = useText();
  const topic = useTopic(id);
  const readers = useReaders(topic);
  const isReadOnly = useIsReadOnly(id) || isEarlier(post);
  const field = useRef<HTMLTextAreaElement>(null);
  const held = useHome((store) => store.byTopic[id]?.posts);
  const people = usePeople(
    useMemo(() => held ?? [], [held]),
    NOBODY,
    me,
  );
  useEffect(() => {
    field.current?.focus();
  }, []);
  if (isReadOnly) return null;
  return (
    <div
      className="home-answer"
      onKeyDown={(event) => {
        if (event.key !== "Escape" || isComposing(event.nativeEvent)) return;
        // Home itself stays open.
        event.preventDefault();
        onClose();
      }}
    >
      <Composer
        destination={{ topic: id, root: post.reply?.root ?? post.event.id }}
        replyTo={post.event.id}
        placeholder={t.replyToName(isolated(nameOf(post.author)))}
        remark={`${isolated(topic === undefined ? "" : titleOf(topic))}${t.between}${readers}`}
        isPrivate={topic?.visibility === "private"}
        verb={t.reply}
        names={people.names}
        keys={people.keys}
        fieldRef={field}
      />
    </div>
  );
}

const NOBODY: readonly never[] = [];
