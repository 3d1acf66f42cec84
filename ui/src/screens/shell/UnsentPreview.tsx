// What the list says of a topic in which a message waits, or was not sent.
import { CircleAlert } from "lucide-react";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { countOf } from "../../domain/files";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { NO_ATTACHMENTS, useAttachments } from "../../stores/files/attachments";
import { useOutbox, type Message } from "../../stores/writing/outbox";

/** The topic's first refused message, or else its newest. */
export function useWaiting(topic: TopicView): Message | undefined {
  return useOutbox(({ messages }) => {
    const own = messages.filter((message) => message.topic === topic.id);
    return own.find(({ error }) => error !== undefined) ?? own.at(-1);
  });
}

export function WaitingSign({ message }: { message: Message }) {
  const t = useText().outbox;
  const isRefused = message.error !== undefined;
  return (
    <span className="row-waiting" role="img" aria-label={isRefused ? t.notSent : t.waiting}>
      {isRefused ? (
        <CircleAlert size={14} strokeWidth={2} />
      ) : (
        <StatusIcon kind="trying" size={14} />
      )}
    </span>
  );
}

export function UnsentPreview({ message }: { message: Message }) {
  const t = useText();
  const files = useAttachments((store) => store.files[message.key] ?? NO_ATTACHMENTS);
  const count = countOf(
    files.map(({ kind }) => kind),
    t.files.counted,
  );
  return (
    <span className="row-last ellipsis">
      {t.frame.lineBy(message.error === undefined ? t.outbox.waiting : t.outbox.notSent)}
      <bdi className="row-post">{message.text.trim() || (count ?? files[0]?.name)}</bdi>
    </span>
  );
}
