// What the list says of a topic in which a message waits, was not sent, or is a draft.
import { CircleAlert } from "lucide-react";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { countOf } from "../../domain/files";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { NO_ATTACHMENTS, useAttachments } from "../../stores/files/attachments";
import { useOutbox, type Message } from "../../stores/writing/outbox";
import { useView } from "../../stores/app/view";
import { destinationOf, useDrafts } from "../../stores/writing/drafts";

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

/** The draft of a topic that is not on screen. In the open one, the composer shows it. */
export function useListedDraft({ id }: TopicView): string | undefined {
  const isOpen = useView(({ screen, topic }) => screen === "topic" && topic === id);
  return useDrafts(({ texts }) => {
    if (isOpen) return undefined;
    const key =
      id in texts ? id : Object.keys(texts).find((one) => destinationOf(one).topic === id);
    return texts[key ?? ""]?.trim() || undefined;
  });
}

export function DraftPreview({ text }: { text: string }) {
  const t = useText();
  return (
    <span className="row-last ellipsis">
      <span className="row-typing">{t.frame.lineBy(t.outbox.draft)}</span>
      <bdi className="row-post">{text}</bdi>
    </span>
  );
}
