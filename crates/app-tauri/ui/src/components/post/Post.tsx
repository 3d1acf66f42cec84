// One post: who, when, what, and what became of it. Knows nothing of the list around it.
import { memo, useState } from "react";
import { Bookmark, Users } from "lucide-react";
import { isolated, nameOf, shortNpub } from "../../domain/names";
import { firstTextOf, textOf, writtenAt } from "../../domain/post";
import { isMentioned } from "../../domain/segments";
import { clock, fullTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { react, showPerson } from "../../stores/actions";
import { useEdits } from "../../stores/edits";
import { useIsReadOnly } from "../../stores/topics";
import { Avatar } from "../Avatar";
import { ContextMenu, pointOf, type Point } from "../ContextMenu";
import { isTyping } from "../focus";
import { Name } from "../Name";
import { Strand } from "../signs/Strand";
import { Edited } from "./Edited";
import { EditField } from "./EditField";
import { itemsOf, type Under } from "./postMenu";
import { PostText } from "./PostText";
import { TopicName } from "../TopicName";
import { QuoteBox, Reposted } from "./QuoteBox";
import { PostTools } from "./PostTools";
import { Reactions } from "./Reactions";

export type PostProps = {
  topic: string;
  /** For a topic that may have been left. */
  topicName?: string;
  post: PostView;
  /** Who looks: oneself. */
  own: { pubkey: string; name: string | null };
  names: readonly string[];
  isContinued?: boolean;
  isActive?: boolean;
  /** Another person of this name is known better. */
  isNamesake?: boolean;
  /** Who wrote it no longer belongs to the private topic. */
  isFormer?: boolean;
  /** It arrived after the removal of its author. */
  isLate?: boolean;
  /** Its topic is named: it stands among posts of others. */
  isTopicShown?: boolean;
  isLeaving?: boolean;
  /** It was looked for. */
  isFound?: boolean;
  isOffline?: boolean;
  isPicking?: boolean;
  /** Whom a deep answer answers. */
  answers?: string | null;
  position?: number;
  avatarSize?: number;
  onPick?: (id: string | null) => void;
  onReply: (post: PostView) => void;
  onOpen?: (post: PostView) => void;
  /** Goes to its place, where its topic is named. */
  onPlace?: (topic: string, post: PostView) => void;
  onActive?: (id: string) => void;
};

export const Post = memo(function Post(props: PostProps) {
  const { post, own, topic, names, onActive } = props;
  const t = useText();
  const language = useLanguage();
  const [isPickingHere, setPickingHere] = useState(false);
  // Tools and tooltip of a post are made when it is first reached, by pointer, focus or key.
  const [isReached, setReached] = useState(false);
  const [menu, setMenu] = useState<{ at: Point; under: Under } | null>(null);
  const { id, pubkey } = post.event;
  const content = textOf(post);
  const edit = useEdits((store) => (store.edit?.id === id ? store.edit : null));
  const isOwn = pubkey === own.pubkey;
  const isReadOnly = useIsReadOnly(topic);
  const isDeleted = post.deleted_at !== null;
  const at = writtenAt(post);
  const isMention = !isDeleted && !isOwn && isMentioned(content, own.name);
  const isContinued = props.isContinued === true;
  const classes = [
    "post",
    isContinued ? "post-continued" : "",
    isMention ? "post-mention" : "",
    props.isLeaving === true ? "post-leaving" : "",
    props.isFound === true ? "post-found" : "",
    post.replies.count > 0 && props.onOpen !== undefined ? "post-has-replies" : "",
  ];
  const name = nameOf(post.author);
  const pick = (isPicking: boolean) => {
    if (props.onPick === undefined) setPickingHere(isPicking);
    else props.onPick(isPicking ? id : null);
  };
  const { onReply, onOpen, onPlace } = props;
  const wishes = {
    onReply: () => {
      onReply(post);
    },
    onReact: () => {
      pick(true);
    },
    onOpen:
      onOpen === undefined
        ? null
        : () => {
            onOpen(post);
          },
  };
  return (
    <article
      className={classes.filter((one) => one !== "").join(" ")}
      aria-label={t.postBy(isolated(name), clock(at, language))}
      {...(props.position === undefined
        ? {}
        : { "aria-posinset": props.position, "aria-setsize": -1 })}
      data-id={id}
      tabIndex={props.isActive === true ? 0 : -1}
      onMouseEnter={() => {
        setReached(true);
      }}
      onFocus={() => {
        setReached(true);
        onActive?.(id);
      }}
      onContextMenu={(event) => {
        // React also tells the post of presses in its open menu, which stands elsewhere in the page.
        const target = event.target as Element;
        if (!event.currentTarget.contains(target)) return;
        // In a field the menu of the system pastes.
        if (isTyping(target)) return;
        event.preventDefault();
        const marked = window.getSelection()?.toString().trim() ?? "";
        const address = target.closest("[role=link]")?.textContent ?? "";
        if (!isDeleted) setMenu({ at: pointOf(event), under: { marked, address } });
      }}
    >
      <div className="post-side">
        {isContinued ? (
          <time className="post-side-time" dateTime={new Date(at).toISOString()}>
            {clock(at, language)}
          </time>
        ) : (
          <button
            type="button"
            className="post-person"
            tabIndex={-1}
            aria-label={t.person.open(isolated(name))}
            onClick={() => {
              showPerson(post.author);
            }}
          >
            <Avatar pubkey={pubkey} size={props.avatarSize ?? 32} />
          </button>
        )}
      </div>
      <div className="post-body">
        {isContinued ? null : (
          <header className="post-head">
            <Name author={post.author} />
            {/* Who has no name is called by this already. */}
            {props.isTopicShown === true ? (
              <TopicName
                id={topic}
                name={props.topicName}
                {...(onPlace === undefined
                  ? {}
                  : {
                      onOpen: () => {
                        onPlace(topic, post);
                      },
                    })}
              />
            ) : name === shortNpub(post.author.npub) ? null : (
              <span className="key">{shortNpub(post.author.npub)}</span>
            )}
            <time
              className="post-time"
              dateTime={new Date(at).toISOString()}
              title={isReached ? fullTime(at, language) : undefined}
            >
              {clock(at, language)}
            </time>
            {props.isFormer === true ? (
              <span className="post-answers">
                {props.isLate === true ? t.private.late : t.private.former}
              </span>
            ) : null}
            {props.answers ? (
              <span className="post-answers ellipsis">{t.answers(isolated(props.answers))}</span>
            ) : null}
          </header>
        )}
        {isDeleted ? (
          <p className="post-deleted">{t.deleted}</p>
        ) : (
          <>
            {edit === null ? (
              content === "" && post.quote !== null ? (
                <Reposted />
              ) : (
                <PostText text={content} names={names} own={own.name} />
              )
            ) : (
              <EditField edit={edit} />
            )}
            {post.quote === null ? null : <QuoteBox topic={topic} quote={post.quote} />}
            {post.edited === null ? null : <Edited before={firstTextOf(post)} />}
            {props.isNamesake === true && !isContinued ? (
              <p className="chip chip-warn">
                <Users size={14} strokeWidth={2} aria-hidden="true" />
                {t.sameName(isolated(name), post.author.npub.slice(-4))}
              </p>
            ) : null}
            <Reactions
              reactions={post.reactions}
              isReadOnly={isReadOnly}
              onReact={(reaction) => void react(topic, id, reaction)}
            />
            {isOwn ? <Strand state={post.state} isOffline={props.isOffline === true} /> : null}
          </>
        )}
        {post.replies.count > 0 && props.onOpen !== undefined ? (
          <RepliesLine post={post} onOpen={props.onOpen} />
        ) : null}
      </div>
      {post.bookmarked_at === null ? null : (
        <span className="post-kept" role="img" aria-label={t.bookmarks.isKept}>
          <Bookmark size={14} strokeWidth={2} aria-hidden="true" />
        </span>
      )}
      {isDeleted || !(isReached || props.isPicking === true) ? null : (
        <PostTools
          topic={topic}
          post={post}
          isOwn={isOwn}
          isReadOnly={isReadOnly}
          isPicking={props.onPick === undefined ? isPickingHere : props.isPicking === true}
          onPick={pick}
          onReply={wishes.onReply}
          onOpen={wishes.onOpen}
        />
      )}
      {menu === null ? null : (
        <ContextMenu
          at={menu.at}
          label={t.moreOf}
          items={itemsOf({ topic, post, isOwn, isReadOnly }, wishes, menu.under, t)}
          onClose={() => {
            setMenu(null);
          }}
        />
      )}
    </article>
  );
});

function RepliesLine({ post, onOpen }: { post: PostView; onOpen: (post: PostView) => void }) {
  const t = useText();
  const language = useLanguage();
  const { count, last_at, last_by } = post.replies;
  const time = last_at === null ? null : clock(Date.parse(last_at), language);
  return (
    <button
      type="button"
      className="replies"
      onClick={() => {
        onOpen(post);
      }}
    >
      {last_by === null ? null : <Avatar pubkey={last_by.pubkey} size={20} />}
      <strong>{t.replies(count)}</strong>
      {time === null ? null : (
        <span className="ellipsis">
          {last_by === null ? t.lastAt(time) : t.lastBy(isolated(nameOf(last_by)), time)}
        </span>
      )}
    </button>
  );
}
