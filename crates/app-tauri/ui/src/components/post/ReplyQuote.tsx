// The author and one line of the post that a reply answers. A press goes there.
import { useMemo } from "react";
import { langOf } from "../../domain/language";
import { oneLine } from "../../domain/segments";
import { useLanguage, useText } from "../../i18n";
import type { ParentView } from "../../ipc/bindings";
import { Name } from "../Name";

type ReplyQuoteProps = {
  /** Undefined until the node has said what it is. */
  parent: ParentView | undefined;
  onJump: () => void;
};

export function ReplyQuote({ parent, onJump }: ReplyQuoteProps) {
  const t = useText();
  const c = t.conversation;
  const language = useLanguage();
  const source = parent?.line ?? "…";
  const line = useMemo(() => oneLine(source), [source]);
  if (parent !== undefined && parent.state !== "here") {
    const why = { missing: c.parentMissing, deleted: c.parentDeleted, muted: t.quote.muted };
    return (
      <p className="reply-quote reply-quote-gone">
        <span className="hidden-text">{c.inReplyTo} </span>
        {parent.author === null ? null : <Name author={parent.author} />}
        <span className="ellipsis">{why[parent.state]}</span>
      </p>
    );
  }
  return (
    <button type="button" className="reply-quote" onClick={onJump}>
      <span className="hidden-text">{c.inReplyTo} </span>
      {parent?.author == null ? null : <Name author={parent.author} />}{" "}
      <bdi className="ellipsis" lang={langOf(line, language)}>
        {line}
      </bdi>
    </button>
  );
}
