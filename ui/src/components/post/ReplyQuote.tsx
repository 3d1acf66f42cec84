// The author and one line of the post that a reply answers. A press goes there.
import { useMemo } from "react";
import { langOf } from "../../domain/language";
import { lineOf } from "../../domain/post";
import { useLanguage, useText } from "../../i18n";
import type { ParentView } from "../../ipc/bindings";
import { Name } from "../Name";
import { PlainText } from "../PlainText";
import { AuthorKey } from "./AuthorKey";

type ReplyQuoteProps = {
  topic: string;
  /** Undefined until the node has said what it is. */
  parent: ParentView | undefined;
  onJump: () => void;
};

export function ReplyQuote({ topic, parent, onJump }: ReplyQuoteProps) {
  const t = useText();
  const c = t.conversation;
  const language = useLanguage();
  const { counted } = t.files;
  const line = useMemo(() => (parent && lineOf(parent, counted)) || "…", [parent, counted]);
  const author =
    parent?.author == null ? null : (
      <span className="reply-author">
        <Name author={parent.author} />
        <AuthorKey author={parent.author} topic={topic} />
      </span>
    );
  if (parent !== undefined && parent.state !== "here") {
    const why = { missing: c.parentMissing, deleted: c.parentDeleted, muted: t.quote.muted };
    return (
      <p className="reply-quote reply-quote-gone">
        <span className="hidden-text">{c.inReplyTo}</span> {author}
        <span className="ellipsis">{why[parent.state]}</span>
      </p>
    );
  }
  return (
    <button type="button" className="reply-quote" onClick={onJump}>
      <span className="hidden-text">{c.inReplyTo}</span> {author}{" "}
      <bdi className="ellipsis" lang={langOf(line, language)}>
        <PlainText text={line} />
      </bdi>
    </button>
  );
}
