// Above a composer: its messages that wait, with their tiles and their progress.
import { useEffect, useRef, useState } from "react";
import { Pencil, X } from "lucide-react";
import { sizesOf } from "../domain/files";
import { clock } from "../domain/time";
import { useLanguage, useText } from "../i18n";
import { NO_ATTACHMENTS, useAttachments } from "../stores/files/attachments";
import { useLink } from "../stores/app/link";
import { cancelMessages, canTakeBack, type Message } from "../stores/writing/outbox";
import { IconButton } from "./Button";
import { PlainText } from "./PlainText";
import { StatusIcon } from "./signs/StatusIcon";
import { TileFace } from "./TileFace";

/** A text that the node takes within this time goes straight into the timeline. */
const QUICK_MS = 300;
/** A bubble with more files counts the rest. */
const TILES_MAX = 6;

type OutboxProps = { messages: readonly Message[]; onEdit?: (message: Message) => void };

/** Mount it only while there are messages. */
export function Outbox({ messages: all, onEdit }: OutboxProps) {
  const messages = all.filter(({ tried }) => tried?.isInTimeline !== true);
  const t = useText().browsers.away;
  const isLost = useLink((store) => store.isLost);
  const [isLate, setLate] = useState(false);
  const isShown = isLate || isLost || messages.some(({ hasFiles }) => hasFiles);
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    const timer = setTimeout(setLate, QUICK_MS, true);
    return () => {
      clearTimeout(timer);
    };
  }, []);
  useEffect(() => {
    list.current?.scrollTo({ top: list.current.scrollHeight });
  }, [messages.length, isShown]);
  if (!isShown || messages.length === 0) return null;
  return (
    <div className="outgoing">
      <ul ref={list} aria-label={t.waiting} tabIndex={0}>
        {messages.map((message) => (
          <li key={message.key}>
            {canTakeBack(message) ? <Actions message={message} onEdit={onEdit} /> : null}
            <Bubble message={message} />
          </li>
        ))}
      </ul>
      <p className={isLost ? "outgoing-why outgoing-lost" : "outgoing-why"} role="status">
        {isLost ? t.onlyHere : t.sending}
      </p>
    </div>
  );
}

function Actions({ message, onEdit }: { message: Message; onEdit: OutboxProps["onEdit"] }) {
  const t = useText().outbox;
  return (
    <>
      <IconButton icon={X} isSmall label={t.cancel} onClick={() => cancelMessages([message])} />
      {onEdit === undefined ? null : (
        <IconButton icon={Pencil} isSmall label={t.edit} onClick={() => onEdit(message)} />
      )}
    </>
  );
}

function Bubble({ message }: { message: Message }) {
  const t = useText();
  const language = useLanguage();
  const files = useAttachments((store) => store.files[message.key] ?? NO_ATTACHMENTS);
  const total = files.reduce((sum, { size }) => sum + size, 0);
  const sent = useAttachments(({ uploaded }) =>
    files.reduce((sum, { id, n, size }) => sum + (n === null ? (uploaded[id] ?? 0) : size), 0),
  );
  const progress = t.files.progress(...sizesOf(sent, total));
  return (
    <div className="outgoing-post">
      <MessageTiles message={message} />
      {message.text === "" ? null : (
        <span className="outgoing-text selectable" dir="auto">
          <PlainText text={message.text} />
        </span>
      )}
      <span className="outgoing-stamp">
        {sent < total ? progress : clock(message.at, language)}
        <StatusIcon kind="trying" size={14} />
      </span>
      {sent < total ? (
        <progress className="meter" aria-label={progress} value={sent} max={total} />
      ) : null}
    </div>
  );
}

/** The files of a message that have not left. */
export function MessageTiles({ message: { key, filesPosted } }: { message: Message }) {
  const t = useText().files;
  const files = useAttachments((store) => store.files[key] ?? NO_ATTACHMENTS).slice(filesPosted);
  if (files.length === 0) return null;
  const shown = files.length > TILES_MAX ? files.slice(0, TILES_MAX - 1) : files;
  const more = files.length - shown.length;
  return (
    <span className="outgoing-tiles">
      {shown.map((file) => (
        <span key={file.id} className="tile-face" role="img" aria-label={file.name || t.reading}>
          <TileFace file={file} />
        </span>
      ))}
      {more === 0 ? null : (
        <span className="tile-face outgoing-more" role="img" aria-label={t.morePictures(more)}>
          +{more}
        </span>
      )}
    </span>
  );
}
