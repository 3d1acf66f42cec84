// The messages of a talk whose posts are not here yet, as bubbles. They have no tick: nobody confirms them.
import { useEffect, useState } from "react";
import { Button } from "../../components/Button";
import { PlainText } from "../../components/PlainText";
import { ReachSign } from "../../components/signs/DeliveryMark";
import { firstMessagesOf } from "../../domain/first-messages";
import { langOf } from "../../domain/language";
import { nameOf } from "../../domain/names";
import { clock, dayOf, shortDay } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { FirstLine, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useAttention } from "../../stores/app/attention";
import { useIsPhone } from "../../stores/app/device";
import { changeFirstMessage } from "../../stores/private/requests";
import { useView } from "../../stores/app/view";
import { useToday } from "../shell/useToday";

type FirstMessagesProps = {
  topic: TopicView;
  messages: readonly FirstLine[];
  onChanged?: () => void;
};

export function FirstMessages({ topic, messages, onChanged }: FirstMessagesProps) {
  useMarkSeen(topic);
  return <MessageList topic={topic.id} messages={messages} onChanged={onChanged} />;
}

type MessageListProps = {
  topic: string;
  messages: readonly FirstLine[] | undefined;
  onChanged?: (() => void) | undefined;
};

/** The bubbles alone. Whoever shows them calls `useMarkSeen`. */
export function MessageList({ topic, messages = [], onChanged }: MessageListProps) {
  const t = useText();
  if (messages.length === 0) return null;
  return (
    <div className="first-messages">
      <ol aria-label={t.reading.firstMessages} aria-live="polite">
        {messages.map((message) => (
          <OneMessage
            key={`${message.author.pubkey} ${message.at}`}
            message={message}
            onChange={async (id, text) => {
              const isChanged = await changeFirstMessage(topic, id, text);
              onChanged?.();
              return isChanged;
            }}
          />
        ))}
      </ol>
    </div>
  );
}

/** The other person's first messages in an earlier talk. They stay for good, so they are folded. */
export function EarlierFirstMessages({ topic }: { topic: TopicView }) {
  const t = useText();
  const messages = topic.talk?.earlier_lines ?? [];
  if (messages.length === 0) return null;
  return (
    <details className="timeline-notice talk-words">
      <summary className="help">{t.reading.earlierFirstMessages}</summary>
      <FirstMessages topic={topic} messages={messages} />
    </details>
  );
}

/** Tells the node that the messages were seen, while somebody is at the screen and nothing covers them. */
export function useMarkSeen(topic: TopicView): void {
  const isAttending = useAttention((store) => store.isAttending);
  const isCovered = useView((view) => view.isPanelOpen || view.isInboxOpen);
  const isPhone = useIsPhone();
  const isSeen = isAttending && !(isPhone && isCovered);
  const newest = firstMessagesOf(topic).findLast((message) => message.is_new)?.at;
  useEffect(() => {
    if (!isSeen || newest === undefined) return;
    // After a failure they only stay unread.
    void ipc.markFirstMessagesSeen(topic.id, Date.parse(newest)).catch(() => null);
  }, [topic.id, isSeen, newest]);
}

type OneMessageProps = {
  message: FirstLine;
  /** Edits the message, or with null deletes it. Returns whether it did. */
  onChange: (id: string, text: string | null) => Promise<boolean>;
};

function OneMessage({ message, onChange }: OneMessageProps) {
  const t = useText();
  const language = useLanguage();
  const today = useToday();
  const isOwn = useOwn()?.pubkey === message.author.pubkey;
  const [edited, setEdited] = useState<string | null>(null);
  const { id, text, files } = message;
  const at = Date.parse(message.at);
  const day = dayOf(at) === dayOf(today) ? "" : `${shortDay(at, today, language)} `;
  if (id !== null && edited !== null) {
    const save = async () => {
      if (await onChange(id, edited)) setEdited(null);
    };
    return (
      <li className="post-own">
        <textarea
          className="input"
          aria-label={t.editPost}
          value={edited}
          onChange={(event) => setEdited(event.target.value)}
          autoComplete="off"
        />
        <p>
          <Button size="small" look="quiet" onClick={() => setEdited(null)}>
            {t.cancel}
          </Button>
          <Button size="small" onClick={() => void save()}>
            {t.save}
          </Button>
        </p>
      </li>
    );
  }
  return (
    <li className={isOwn ? "post-own" : undefined}>
      <div className="bubble selectable">
        <span className="hidden-text">{isOwn ? t.frame.you : nameOf(message.author)}</span>
        <p className="post-text" dir="auto" lang={langOf(text, language)}>
          <PlainText text={text} />
        </p>
        {message.is_cut ? <span className="help">{t.reading.restFollows}</span> : null}
        {files > 0 ? <span className="help">{t.reading.filesFollow}</span> : null}
        <span className="stamp help">
          <time dateTime={message.at}>{day + clock(at, language)}</time>
          {message.is_in_mailbox === true ? (
            <ReachSign reach="mailbox" label={t.mailbox.delivery.mark} />
          ) : null}
        </span>
      </div>
      {id === null || !isOwn ? null : (
        <p className="first-message-actions">
          <Button size="small" look="quiet" onClick={() => setEdited(text)}>
            {t.editPost}
          </Button>
          <Button size="small" look="quiet" onClick={() => void onChange(id, null)}>
            {t.deletePost}
          </Button>
        </p>
      )}
    </li>
  );
}
