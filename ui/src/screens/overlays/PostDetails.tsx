// What few people need of a post: its exact time, its id and its author's key.
import { Copy } from "lucide-react";
import { IconButton } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Dialog } from "../../components/Dialog";
import { shortId, shortNpub } from "../../domain/names";
import { writtenAt } from "../../domain/post";
import { fullTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";

export function PostDetails({ post, onClose }: { post: PostView; onClose: () => void }) {
  const t = useText();
  const language = useLanguage();
  const d = t.messages.details;
  const line = (name: string, short: string, label: string, whole: string) => (
    <p className="key-line">
      <span className="grow">{name}</span>
      <span className="key">{short}</span>
      <IconButton icon={Copy} isSmall label={label} onClick={() => void copyText(whole)} />
    </p>
  );
  return (
    <Dialog isNarrow title={d.title} onClose={onClose}>
      <p className="dialog-text">{fullTime(writtenAt(post), language)}</p>
      {post.expires_at === undefined ? null : (
        <p className="dialog-text">
          {t.timer.mark(fullTime(Date.parse(post.expires_at), language))}
        </p>
      )}
      {line(d.id, shortId(post.event.id), t.copyId, post.event.id)}
      {line(d.key, shortNpub(post.author.npub), t.copyKey, post.author.npub)}
    </Dialog>
  );
}
