// Posts that the node did not take, as red bubbles above the composer. Their text and files stay.
import { CircleAlert } from "lucide-react";
import { useLanguage, useText } from "../i18n";
import { detailsOf, meaningOf } from "../i18n/errors";
import * as ipc from "../ipc";
import type { AppError, TopicId } from "../ipc/bindings";
import { cancelMessages, useOutbox, type Message } from "../stores/writing/outbox";
import { attempt } from "../stores/files/files";
import { Button } from "./Button";
import { copyText } from "./clipboard";
import { MessageTiles } from "./Outbox";
import { PlainText } from "./PlainText";
import { SendAnyway } from "./SendAnyway";

type RefusedPostsProps = {
  messages: readonly Message[];
  error: AppError;
  /** Absent where the user can no longer write. */
  composer?: { retry: () => void; edit: () => void };
};

/** The refused messages of a topic that has no composer, for example because the user was removed. */
export function StrandedPosts({ topic }: { topic: TopicId }) {
  const messages = useOutbox((store) => store.messages).filter(
    (message) => message.topic === topic && message.error !== undefined,
  );
  const error = messages.at(-1)?.error;
  if (error === undefined) return null;
  return (
    <div className="composer-area">
      <RefusedPosts messages={messages} error={error} />
    </div>
  );
}

export function RefusedPosts({ messages, error, composer }: RefusedPostsProps) {
  const t = useText();
  const language = useLanguage();
  const isDiskFull = error.code === "disk_full";
  const texts = messages.map(({ text }) => text).filter((text) => text !== "");
  return (
    <div className="refused">
      {messages.map((message) => (
        <p key={message.key} className="refused-text selectable" dir="auto">
          <MessageTiles message={message} />
          <PlainText text={message.text} />
        </p>
      ))}
      <p className="refused-why" role="alert">
        <CircleAlert size={14} strokeWidth={2} aria-hidden="true" />
        <span>
          {isDiskFull ? t.notPosted.disk_full : t.notPosted.other(meaningOf(error, language))}
        </span>
      </p>
      <div className="refused-actions" data-arrows="3">
        {composer !== undefined ? (
          <>
            <Button size="small" look="danger" onClick={composer.retry}>
              {t.conversation.tryAgain}
            </Button>
            <SendAnyway error={error} topic={messages[0]?.topic} send={composer.retry} />
            <Button size="small" onClick={composer.edit}>
              {t.editPost}
            </Button>
          </>
        ) : texts.length > 0 ? (
          <Button size="small" onClick={() => void copyText(texts.join("\n"))}>
            {t.copyText}
          </Button>
        ) : null}
        <Button size="small" onClick={() => cancelMessages(messages)}>
          {t.outbox.discard}
        </Button>
        {(isDiskFull || error.code === "read_only") && ipc.can("open_data_folder") ? (
          <Button size="small" onClick={() => void openFolder()}>
            {t.openDataFolder}
          </Button>
        ) : null}
        <Button size="small" onClick={() => void copyText(detailsOf(error))}>
          {t.copyDetails}
        </Button>
      </div>
    </div>
  );
}

const openFolder = () => attempt((t) => t.folderNotOpened, ipc.openDataFolder);
