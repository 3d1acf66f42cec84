// What a post says: its text or the field that edits it, what it quotes, and its text before an edit.
import { langOf } from "../../domain/language";
import { cleanText } from "../../domain/names";
import { firstTextOf, textOf } from "../../domain/post";
import { useLanguage, useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import type { Edit } from "../../stores/edits";
import { EditField } from "./EditField";
import { PostText } from "./PostText";
import { QuoteBox, Reposted } from "./QuoteBox";

type PostContentProps = {
  topic: string;
  post: PostView;
  edit: Edit | null;
  names: readonly string[];
  ownName: string | null;
  isFirstTextShown: boolean;
};

export function PostContent(props: PostContentProps) {
  const { post, edit } = props;
  const t = useText();
  const language = useLanguage();
  if (post.deleted_at !== null) return <p className="post-deleted">{t.deleted}</p>;
  const text = textOf(post);
  const first = firstTextOf(post);
  return (
    <>
      {edit !== null ? (
        <EditField edit={edit} />
      ) : text === "" && post.quote !== null ? (
        <Reposted />
      ) : (
        <PostText text={text} names={props.names} own={props.ownName} />
      )}
      {post.quote === null ? null : <QuoteBox topic={props.topic} quote={post.quote} />}
      {props.isFirstTextShown ? (
        <p className="post-before selectable" dir="auto" lang={langOf(first, language)}>
          {cleanText(first)}
        </p>
      ) : null}
    </>
  );
}
