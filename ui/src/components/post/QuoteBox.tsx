// A quoted post within the post that quotes it; or why it is not shown.
import { Repeat2 } from "lucide-react";
import { langOf } from "../../domain/language";
import { isolated, nameOf } from "../../domain/names";
import { textOf, writtenAt } from "../../domain/post";
import { plainText } from "../../domain/segments";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { PostView, QuoteView } from "../../ipc/bindings";
import { showInContext } from "../../stores/posts/navigation";
import { useTopics } from "../../stores/topics/topics";
import { Avatar } from "../Avatar";
import { FilesLine } from "../files/PostFiles";
import { Name } from "../Name";
import { PlainText } from "../PlainText";
import { TopicName } from "../TopicName";
import { AuthorKey } from "./AuthorKey";

/** Letters of a quoted post that are drawn; the lines are clipped by their number. */
const LETTERS_MAX = 600;

export function QuoteBox({ topic, quote }: { topic: string; quote: QuoteView }) {
  const t = useText();
  const { post, from } = quote;
  // Only a post of a public topic is quoted elsewhere, and no two public topics share a name.
  const source = useTopics(
    (store) => store.topics.find((one) => one.visibility === "public" && one.name === from)?.id,
  );
  if (quote.hidden_by !== undefined) {
    const host = isolated(nameOf(quote.hidden_by));
    return <p className="quote quote-none">{t.community.hiddenBy(host)}</p>;
  }
  if (post === null) {
    return <p className="quote quote-none">{quote.is_muted ? t.quote.muted : t.quote.missing}</p>;
  }
  return <Quoted topic={from === null ? topic : (source ?? "")} from={from} post={post} />;
}

/** Says that a post is shown again without words. */
export function Reposted() {
  const t = useText();
  return (
    <p className="post-reposted">
      <Repeat2 size={14} strokeWidth={2} aria-hidden="true" />
      {t.quote.reposted}
    </p>
  );
}

type QuotedProps = {
  topic: string;
  /** The name of its topic, if that is not the one of the quote. */
  from: string | null;
  post: PostView;
  isFixed?: boolean;
};

/** A press leads to its place, unless it is fixed. */
export function Quoted({ topic, from, post, isFixed = false }: QuotedProps) {
  const t = useText();
  const language = useLanguage();
  const isJoined = useTopics((store) => store.topics.some((one) => one.id === topic));
  const at = writtenAt(post);
  const when = moment(at, Date.now(), language);
  const text = plainText([...textOf(post)].slice(0, LETTERS_MAX).join(""));
  const inside = (
    <>
      <span className="quote-head">
        <Avatar pubkey={post.event.pubkey} size={16} />
        <Name author={post.author} />
        <AuthorKey author={post.author} topic={topic} />
        {from === null ? null : <TopicName id={topic} name={from} />}
        <time dateTime={new Date(at).toISOString()}>
          {when.isToday ? when.clock : `${when.date} ${when.clock}`}
        </time>
      </span>
      {post.deleted_at === null ? (
        <span className="quote-text" dir="auto" lang={langOf(text, language)}>
          <PlainText text={text} />
        </span>
      ) : (
        <span className="quote-text quote-gone">{t.deleted}</span>
      )}
      <FilesLine post={post} />
    </>
  );
  if (isFixed || !isJoined || post.deleted_at !== null)
    return <div className="quote">{inside}</div>;
  return (
    <button
      type="button"
      className="quote"
      title={t.showInTimeline}
      onClick={() => {
        showInContext(topic, post);
      }}
    >
      {inside}
    </button>
  );
}
