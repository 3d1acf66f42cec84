// What the user writes in a private topic or a talk that has not let this device in, and the field for it.
import { useRef, type ReactNode } from "react";
import { Composer } from "../../components/Composer";
import { useRead } from "../../components/useRead";
import { firstMessagesOf, withPosts } from "../../domain/first-messages";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { FirstMessages } from "./FirstMessages";

/** The newest posts that are shown among the first messages. */
const POSTS_SHOWN = 200;
const NO_NAMES: readonly string[] = [];
const NO_KEYS: ReadonlyMap<string, string> = new Map();

const readNewest = (topic: string) =>
  ipc.readPosts({ topic, limit: POSTS_SHOWN, before: null, author: null, roots: false });

type EarlyPostsProps = {
  topic: TopicView;
  /** The words of the field. Null if the user can no longer write. */
  field: { placeholder: string; remark: string } | null;
  /** What stands between the messages and the field. */
  children?: ReactNode;
};

export function EarlyPosts({ topic, field, children }: EarlyPostsProps) {
  const t = useText();
  const fieldRef = useRef<HTMLTextAreaElement>(null);
  const { id } = topic;
  const { value, reload } = useRead(readNewest, [id], { after: [topic], topic: id });
  const messages = [...(topic.talk?.earlier_lines ?? []), ...firstMessagesOf(topic)];
  return (
    <>
      <FirstMessages
        topic={topic}
        messages={withPosts(messages, value?.posts ?? [])}
        onChanged={() => void reload()}
      />
      {children}
      {field === null ? null : (
        <Composer
          {...field}
          destination={{ topic: id, root: null }}
          replyTo={null}
          isPrivate
          verb={t.post}
          names={NO_NAMES}
          keys={NO_KEYS}
          fieldRef={fieldRef}
        />
      )}
    </>
  );
}
