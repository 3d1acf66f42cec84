// One post, as a row or as a bubble: who, when, what, and what became of it. Knows nothing of the list
// around it.
import {
  memo,
  useRef,
  useState,
  type CSSProperties,
  type KeyboardEvent,
  type MouseEvent,
} from "react";
import { Bookmark, MessagesSquare, Reply } from "lucide-react";
import { markOn } from "../../domain/delivery";
import { boxOf, filesOf, isPicture, urlsOf } from "../../domain/files";
import { hasEnded } from "../../domain/groups";
import { isEarlier, isOwnPost } from "../../domain/moves";
import { isNotes, isolated, nameOf } from "../../domain/names";
import { parentFrom, textOf, writtenAt } from "../../domain/post";
import { contentFor, hasOwnReaction } from "../../domain/reactions";
import { isMentioned } from "../../domain/segments";
import { clock } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { showPerson } from "../../stores/posts/actions";
import { useNicknames } from "../../stores/people/contacts";
import { useHasSheets } from "../../stores/app/device";
import { addChange } from "../../stores/writing/changes";
import { deleteSoon } from "../../stores/writing/deletions";
import { useEdits } from "../../stores/writing/edits";
import { showPostById } from "../../stores/posts/navigation";
import { useSettings } from "../../stores/app/settings";
import { useIsReadOnly, useTopics } from "../../stores/topics/topics";
import { Avatar } from "../Avatar";
import { ContextMenu, pointOf, type Point } from "../ContextMenu";
import { PostSheet, Receipts } from "../deferred";
import { openPicture } from "../files/PostFiles";
import { isSelectedByKeys, isTyping, shortcutKey } from "../focus";
import { Name } from "../Name";
import { deliveryWords } from "../signs/DeliveryMark";
import { TopicName } from "../TopicName";
import { AuthorKey } from "./AuthorKey";
import { Doubtful } from "./Doubtful";
import { MissedTimer } from "./MissedTimer";
import { PostContent } from "./PostContent";
import { itemsOf, NOTHING_UNDER, type Under } from "./postMenu";
import { PostTools } from "./PostTools";
import { Reactions } from "./Reactions";
import { ReplyQuote } from "./ReplyQuote";
import { Stamp } from "./Stamp";
import { HostChip, OwnStanding } from "./Standing";
import { useChanges } from "./useChanges";
import { useSwipe } from "./useSwipe";

/** Rows are for public topics and lists of posts, bubbles for private topics. A talk's have no names. */
export type Look = "row" | "bubble" | "talk";

export type PostProps = {
  topic: string;
  /** For a topic that may have been left. */
  topicName?: string;
  post: PostView;
  /** The post that it replies to, if the list holds it. Stands in until the node has named it. */
  heldParent?: PostView | undefined;
  /** Who looks: oneself. */
  own: { pubkey: string; name: string | null };
  names: readonly string[];
  look?: Look;
  /** The post above is of its group. */
  isContinued?: boolean;
  /** The post below is of its group. */
  isFollowed?: boolean;
  /** False if another post of its group shows the same mark. */
  hasMark?: boolean;
  /** Words below a bubble about who has it. */
  deliveryRemark?: string | null;
  isActive?: boolean;
  /** Another author in the list has this name. */
  isNamesake?: boolean;
  /** Who wrote it no longer belongs to the private topic. */
  isFormer?: boolean;
  /** It arrived after the removal of its author. */
  isLate?: boolean;
  /** Its topic is named: it stands among posts of others. */
  isTopicShown?: boolean;
  /** It stands in a thread, whose tree shows what it replies to. */
  isInThread?: boolean;
  isLeaving?: boolean;
  /** It was looked for. */
  isFound?: boolean;
  isPicking?: boolean;
  /** Whom a deep answer answers. */
  answers?: string | null;
  position?: number;
  onPick?: (id: string | null) => void;
  onReply: (post: PostView) => void;
  onOpen?: (post: PostView) => void;
  /** Goes to another post of its topic. By default the topic opens there. */
  onJump?: (topic: string, id: string) => void;
  /** Goes to its place, where its topic is named. */
  onLocate?: (topic: string, post: PostView) => void;
  onActive?: (id: string) => void;
};

export const Post = memo(function Post(props: PostProps) {
  const { own, topic, look = "row", isContinued = false } = props;
  const { post, isLeaving, waitsForNode } = useChanges(props.post);
  // A note waits for nobody.
  const isNote = useTopics(({ topics }) => topics.some((one) => one.id === topic && isNotes(one)));
  const hasMark = props.hasMark !== false && !isNote;
  const { onOpen, onJump = showPostById } = props;
  const t = useText();
  const language = useLanguage();
  useNicknames();
  const article = useRef<HTMLElement>(null);
  // Tools and tooltip of a post are made when it is first reached, by pointer, focus or key.
  const [isReached, setReached] = useState(false);
  const [menu, setMenu] = useState<{ at: Point; under: Under } | null>(null);
  const [receiptsAt, setReceiptsAt] = useState<Element | null>(null);
  const [isFirstTextShown, setFirstTextShown] = useState(false);
  const { id } = post.event;
  const edit = useEdits((store) => store.edits[id] ?? null);
  const isTopicReadOnly = useIsReadOnly(topic);
  const isEnded = useTopics(({ topics }) => hasEnded(topics.find((one) => one.id === topic)?.talk));
  const isReadOnly = isTopicReadOnly || isEnded || isEarlier(post);
  const isOwn = isOwnPost(post, own.pubkey);
  const isDeleted = post.deleted_at !== null;
  const isHidden = post.hidden_by !== undefined && !isOwn;
  const isBubble = look !== "row";
  const delivery =
    markOn(post) === undefined || post.is_doubtful === true ? undefined : post.delivery;
  const hasReplies = post.replies.count > 0 && look !== "talk";
  const classes = {
    post: true,
    "post-bubble": isBubble,
    "post-talk": look === "talk",
    "post-own": isOwn,
    "post-continued": isContinued,
    "post-followed": props.isFollowed,
    "post-mention": !isDeleted && !isHidden && !isOwn && isMentioned(textOf(post), own.name),
    "post-leaving": isLeaving || props.isLeaving,
    "post-found": props.isFound,
    "post-editing": edit !== null,
    "post-has-replies": hasReplies && onOpen !== undefined,
  };

  const pick = (isPicking: boolean) => props.onPick?.(isPicking ? id : null);
  const toggle = (emoji: string) => {
    const content = contentFor(emoji, post.reactions);
    const isOn = !hasOwnReaction(post.reactions, content);
    addChange({ topic, post: id, author: own.pubkey }, { kind: "react", content, isOn });
  };
  const deliveryRemark = post.is_undelivered === true ? t.inbox.undelivered : props.deliveryRemark;
  const remark = waitsForNode ? t.outbox.waiting : deliveryRemark;
  const wishes = {
    onReply: () => {
      props.onReply(post);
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
    onReceipts: () => {
      setReceiptsAt(article.current?.querySelector(".bubble, .delivery") ?? article.current);
    },
  };
  const hasSheets = useHasSheets();
  const swipe = useSwipe(
    isReadOnly || isDeleted || isHidden || edit !== null ? null : wishes.onReply,
  );
  const closeMenu = () => {
    setMenu(null);
  };
  const items = (under: Under) =>
    itemsOf({ topic, post, isOwn, isTopicReadOnly }, wishes, under, t);
  const onKeyDown = (event: KeyboardEvent) => {
    const picture = isHidden ? undefined : filesOf(post).find(isPicture);
    if (event.key === "Enter" && event.target === event.currentTarget && picture !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      openPicture(topic, post, picture);
    }
    if (shortcutKey(event) !== "i" || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.target !== event.currentTarget || delivery === undefined) return;
    if (!isSelectedByKeys() || !useSettings.getState().settings.single_keys) return;
    event.preventDefault();
    wishes.onReceipts();
  };
  const onContextMenu = (event: MouseEvent) => {
    // React also tells the post of presses in its open menu, which stands elsewhere in the page.
    const target = event.target as Element;
    if (!event.currentTarget.contains(target)) return;
    // In a field the menu of the system pastes.
    if (isTyping(target)) return;
    event.preventDefault();
    swipe.cancel();
    const marked = window.getSelection()?.toString().trim() ?? "";
    const address = target.closest("[data-address]")?.getAttribute("data-address") ?? "";
    const n = Number(target.closest("[data-file]")?.getAttribute("data-file"));
    const file = filesOf(post).find((one) => one.n === n) ?? null;
    if (!isDeleted) setMenu({ at: pointOf(event), under: { marked, address, file } });
  };

  const stamp = (
    <Stamp
      post={post}
      hasMark={hasMark}
      hasTooltip={isReached}
      isFirstTextShown={isFirstTextShown}
      areReceiptsShown={receiptsAt !== null}
      onFirstText={setFirstTextShown}
      onReceipts={wishes.onReceipts}
    />
  );
  // The first row of a group has the time in its head, and the last bubble behind its text.
  const isStampBehind =
    edit === null &&
    (isBubble || isContinued) &&
    ((isBubble && props.isFollowed !== true) ||
      post.expires_at !== undefined ||
      (hasMark && delivery !== undefined) ||
      (post.edited !== null && !isDeleted && !isHidden));
  const { reply } = post;
  const content = (
    <>
      {reply === null || isDeleted || isHidden || props.isInThread === true ? null : (
        <ReplyQuote
          topic={topic}
          parent={post.parent ?? (props.heldParent && parentFrom(props.heldParent))}
          onJump={() => {
            onJump(topic, reply.parent);
          }}
        />
      )}
      <PostContent
        topic={topic}
        post={post}
        edit={edit}
        names={props.names}
        ownName={own.name}
        isOwn={isOwn}
        isBubble={isBubble}
        isFirstTextShown={isFirstTextShown}
      />
      {isStampBehind ? stamp : null}
    </>
  );
  const tools =
    isDeleted || edit !== null || !(isReached || props.isPicking === true) ? null : (
      <PostTools
        isReadOnly={isReadOnly || isHidden}
        hasQuickReactions={isBubble}
        isPicking={props.isPicking === true}
        items={() => items(NOTHING_UNDER)}
        onPick={pick}
        onReact={toggle}
        onReply={wishes.onReply}
      />
    );
  const bookmark =
    post.bookmarked_at === null ? null : (
      <span className="post-kept" role="img" aria-label={t.bookmarks.isKept}>
        <Bookmark size={14} strokeWidth={2} aria-hidden="true" />
      </span>
    );
  const hasSide = look === "row" || (look === "bubble" && !isOwn);
  const time = clock(writtenAt(post), language);
  const label = t.postBy(isolated(nameOf(post.author)), time);
  return (
    <article
      ref={article}
      className={Object.entries(classes)
        .flatMap(([name, isOn]) => (isOn === true ? [name] : []))
        .join(" ")}
      aria-label={
        delivery === undefined ? label : t.postBy(label, deliveryWords(delivery, t, language))
      }
      {...(props.position === undefined
        ? {}
        : { "aria-posinset": props.position, "aria-setsize": -1 })}
      data-id={id}
      data-long-press
      style={swipe.offset === 0 ? undefined : { translate: `${String(swipe.offset)}px` }}
      {...swipe.handlers}
      tabIndex={props.isActive === true ? 0 : -1}
      // React makes `mouseenter` of a `mouseout`, which never comes from an element that was removed.
      onMouseOver={() => {
        setReached(true);
      }}
      onFocus={() => {
        setReached(true);
        props.onActive?.(id);
      }}
      onKeyDown={onKeyDown}
      onContextMenu={onContextMenu}
    >
      {swipe.offset === 0 ? null : <Reply className="post-swipe" size={20} aria-hidden="true" />}
      {hasSide ? (
        <div className="post-side">
          {!isContinued ? (
            <Face post={post} size={props.isInThread === true ? 28 : 32} />
          ) : isStampBehind ? null : (
            <time className="post-side-time" dateTime={new Date(writtenAt(post)).toISOString()}>
              {time}
            </time>
          )}
        </div>
      ) : null}
      <div className="post-body">
        {hasSide && !isContinued ? <Head {...props} stamp={isBubble ? null : stamp} /> : null}
        <Doubtful post={post} />
        {isBubble ? (
          <div className="bubble-line">
            <div {...bubbleOf(post, edit !== null || isFirstTextShown)}>{content}</div>
            <div className="bubble-margin">
              {bookmark}
              {tools}
            </div>
          </div>
        ) : (
          <div className={isStampBehind ? "post-stamped" : undefined}>{content}</div>
        )}
        {isOwn && !isDeleted && !isBubble ? <OwnStanding topic={topic} post={post} /> : null}
        {isDeleted || isHidden || post.reactions.length === 0 ? null : (
          <Reactions
            reactions={post.reactions}
            own={own.pubkey}
            isReadOnly={isReadOnly}
            isTalk={look === "talk"}
            onReact={toggle}
          />
        )}
        {hasReplies && wishes.onOpen !== null ? (
          <RepliesLine post={post} isBrief={isBubble} onOpen={wishes.onOpen} />
        ) : null}
        {post.has_missed_timer === true && !isDeleted ? (
          <MissedTimer
            onDelete={
              isOwn && !isReadOnly
                ? () => {
                    deleteSoon(topic, post);
                  }
                : null
            }
          />
        ) : null}
        {remark == null ? null : <p className="delivery-remark">{remark}</p>}
      </div>
      {isBubble ? null : bookmark}
      {isBubble ? null : tools}
      {menu === null ? null : hasSheets && article.current !== null ? (
        <PostSheet
          topic={topic}
          post={post}
          own={own.pubkey}
          article={article.current}
          items={items(menu.under)}
          onReact={toggle}
          onClose={closeMenu}
        />
      ) : (
        <ContextMenu at={menu.at} label={t.moreOf} items={items(menu.under)} onClose={closeMenu} />
      )}
      {receiptsAt === null || delivery === undefined ? null : (
        <Receipts
          topic={topic}
          post={post}
          delivery={delivery}
          anchor={receiptsAt}
          align={isBubble ? "end" : "start"}
          onClose={() => {
            setReceiptsAt(null);
          }}
        />
      )}
    </article>
  );
});

/** The least width of a bubble that has words beside its pictures. */
const WORDS_PX = 240;

/** The class and size of a bubble. Its pictures decide its width. */
function bubbleOf(post: PostView, hasMore: boolean): { className: string; style?: CSSProperties } {
  const pictures = filesOf(post).filter(isPicture);
  const { width, height } = boxOf(pictures);
  if (width === 0) return { className: "bubble" };
  const isBare =
    !hasMore &&
    textOf(post) === "" &&
    post.quote === null &&
    pictures.length === urlsOf(post).length;
  if (isBare) return { className: "bubble bubble-pictures bubble-bare", style: { width } };
  if (width >= WORDS_PX) return { className: "bubble bubble-pictures", style: { width } };
  const style = { width: WORDS_PX, "--pictures-height": `${String(height)}px` };
  return { className: "bubble bubble-pictures bubble-widened", style };
}

function Face({ post, size }: { post: PostView; size: number }) {
  const t = useText();
  return (
    <button
      type="button"
      className="post-person"
      tabIndex={-1}
      aria-label={t.person.open(isolated(nameOf(post.author)))}
      onClick={() => {
        showPerson(post.author);
      }}
    >
      <Avatar pubkey={post.event.pubkey} size={size} />
    </button>
  );
}

function Head(props: PostProps & { stamp: React.ReactNode }) {
  const { topic, post, onLocate } = props;
  const t = useText();
  return (
    <header className="post-head">
      <Name author={post.author} />
      <AuthorKey author={post.author} topic={topic} isNamesake={props.isNamesake === true} />
      <HostChip topic={topic} post={post} />
      {props.isTopicShown === true ? (
        <TopicName
          id={topic}
          name={props.topicName}
          {...(onLocate === undefined
            ? {}
            : {
                onOpen: () => {
                  onLocate(topic, post);
                },
              })}
        />
      ) : null}
      {props.stamp}
      {props.isFormer === true ? (
        <span className="post-answers">
          {props.isLate === true ? t.private.late : t.private.former}
        </span>
      ) : null}
      {props.answers ? (
        <span className="post-answers ellipsis">{t.answers(isolated(props.answers))}</span>
      ) : null}
    </header>
  );
}

type RepliesLineProps = { post: PostView; isBrief: boolean; onOpen: () => void };

function RepliesLine({ post, isBrief, onOpen }: RepliesLineProps) {
  const t = useText();
  const language = useLanguage();
  const { count, last_at, last_by } = post.replies;
  const time = last_at === null || isBrief ? null : clock(Date.parse(last_at), language);
  return (
    <button type="button" className="replies" onClick={onOpen}>
      {isBrief || last_by === null ? (
        <MessagesSquare size={14} strokeWidth={2} aria-hidden="true" />
      ) : (
        <Avatar pubkey={last_by.pubkey} size={20} />
      )}
      <strong>{t.replies(count)}</strong>
      {time === null ? null : (
        <span className="ellipsis">
          {last_by === null ? t.lastAt(time) : t.lastBy(isolated(nameOf(last_by)), time)}
        </span>
      )}
    </button>
  );
}
