// What a post says: its text or the field that edits it, its files, what it quotes, and its text before an edit.
import { filesOf, urlsOf } from "../../domain/files";
import { langOf } from "../../domain/language";
import { cleanText, isolated, nameOf } from "../../domain/names";
import { firstTextOf, textOf } from "../../domain/post";
import { useLanguage, useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import type { Edit } from "../../stores/writing/edits";
import { PostFiles } from "../files/PostFiles";
import { PlainText } from "../PlainText";
import { EditField } from "./EditField";
import { PostText } from "./PostText";
import { QuoteBox, Reposted } from "./QuoteBox";

type PostContentProps = {
  topic: string;
  post: PostView;
  edit: Edit | null;
  names: readonly string[];
  ownName: string | null;
  isOwn: boolean;
  /** In a bubble the files stand above the text. */
  isBubble: boolean;
  isFirstTextShown: boolean;
};

export function PostContent(props: PostContentProps) {
  const { post, edit } = props;
  const t = useText();
  const language = useLanguage();
  if (post.deleted_at !== null)
    return <p className="post-deleted">{props.isOwn ? t.youDeleted : t.deleted}</p>;
  if (post.hidden_by !== undefined && !props.isOwn) {
    return <p className="post-deleted">{t.community.hiddenBy(isolated(nameOf(post.hidden_by)))}</p>;
  }
  const text = textOf(post);
  const first = firstTextOf(post);
  const files =
    urlsOf(post).length === 0 ? null : (
      <PostFiles topic={props.topic} post={post} isOwn={props.isOwn} />
    );
  return (
    <>
      {props.isBubble ? files : null}
      {edit !== null ? (
        <EditField edit={edit} names={props.names} hasFiles={filesOf(post).length > 0} />
      ) : text === "" && files !== null ? null : text === "" && post.quote !== null ? (
        <Reposted />
      ) : (
        <PostText text={text} names={props.names} own={props.ownName} />
      )}
      {props.isBubble ? null : files}
      {post.quote === null ? null : <QuoteBox topic={props.topic} quote={post.quote} />}
      {props.isFirstTextShown ? (
        <p className="post-before selectable" dir="auto" lang={langOf(first, language)}>
          <PlainText text={cleanText(first)} />
        </p>
      ) : null}
    </>
  );
}
