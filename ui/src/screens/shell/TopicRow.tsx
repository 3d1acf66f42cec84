// One topic in the list. A conversation has a tall row with its last line, any other topic a short one.
import { memo, useEffect, useRef, useState, type ReactNode } from "react";
import { BellOff, Lock, Mailbox, Pencil, Pin } from "lucide-react";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import { NameKey } from "../../components/Name";
import { PlainText } from "../../components/PlainText";
import { DeliveryMark } from "../../components/signs/DeliveryMark";
import { TopicIcon } from "../../components/signs/TopicIcon";
import { TopicPicture } from "../../components/TopicPicture";
import { badge } from "../../domain/count";
import { directionOf } from "../../domain/direction";
import { firstMessagesOf, unreadIn } from "../../domain/first-messages";
import { groupOf, isConversation } from "../../domain/groups";
import { langOf } from "../../domain/language";
import { isOwnPost } from "../../domain/moves";
import { isNotes, isolated, nameOf, titleOf } from "../../domain/names";
import { oneLineOf } from "../../domain/post";
import { listTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useHasNamesake, useNicknames } from "../../stores/people/contacts";
import { useIsPhone } from "../../stores/app/device";
import { inviterOf } from "../../stores/private/inviters";
import { useMentions } from "../../stores/posts/mentions";
import { useTyping } from "../../stores/people/presence";
import { useArrangement } from "../../stores/topics/arrangement";
import { useView } from "../../stores/app/view";
import { rowMenu } from "./topicMenu";
import { useToday } from "./useToday";
import {
  DraftPreview,
  useListedDraft,
  useWaiting,
  UnsentPreview,
  WaitingSign,
} from "./UnsentPreview";

const SIGN = { size: 12, strokeWidth: 2 } as const;

type TopicRowProps = { topic: TopicView; isChosen: boolean };

export const TopicRow = memo(function TopicRow({ topic, isChosen }: TopicRowProps) {
  const t = useText();
  const { id } = topic;
  const unread = unreadIn(topic);
  const isMarked = topic.is_marked_unread === true;
  const isPinned = useArrangement((store) => store.pinned.includes(id));
  const isMuted = useArrangement((store) => store.muted.includes(id));
  const mentions = useMentions((store) => (isMuted ? 0 : (store.byTopic[id]?.length ?? 0)));
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const row = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isChosen) row.current?.scrollIntoView({ block: "nearest" });
  }, [isChosen]);
  const isTall = isConversation(topic);
  const look = isMuted ? " row-muted" : unread > 0 || isMarked ? " row-unread" : "";
  const Body = isTall ? Conversation : Short;
  return (
    <li>
      <button
        ref={row}
        type="button"
        className={`row${isTall ? " row-tall" : ""}${look}`}
        data-long-press
        aria-current={isChosen ? "page" : undefined}
        onClick={() => {
          useView.getState().openTopic(id);
        }}
        onContextMenu={(event) => {
          event.preventDefault();
          setMenuAt(pointOf(event));
        }}
      >
        <Body
          topic={topic}
          signs={
            <>
              {isPinned ? <Pin {...SIGN} role="img" aria-label={t.pinned} /> : null}
              {isMuted ? <BellOff {...SIGN} role="img" aria-label={t.quiet} /> : null}
            </>
          }
          count={
            unread > 0 || mentions > 0 ? (
              <Unread unread={unread} mentions={mentions} isAccent={isTall && !isMuted} />
            ) : isMarked ? (
              <span
                className={isMuted ? "count-dot" : "count-dot count-accent"}
                role="img"
                aria-label={t.reading.markedUnread}
              />
            ) : null
          }
        />
      </button>
      {menuAt === null ? null : (
        <ContextMenu
          at={menuAt}
          label={isolated(titleOf(topic))}
          items={rowMenu(topic, t)}
          onClose={() => {
            setMenuAt(null);
          }}
        />
      )}
    </li>
  );
});

type BodyProps = { topic: TopicView; signs: ReactNode; count: ReactNode };

function Short({ topic, signs, count }: BodyProps) {
  const { private: p, outbox } = useText();
  const waiting = useWaiting(topic);
  const draft = useListedDraft(topic);
  const title = titleOf(topic);
  return (
    <>
      <TopicIcon topic={topic} size={16} />
      <bdi className="ellipsis grow" title={title}>
        {title}
      </bdi>
      {signs}
      {draft === undefined ? null : <Pencil {...SIGN} role="img" aria-label={outbox.draft} />}
      {waiting === undefined ? null : <WaitingSign message={waiting} />}
      {count}
      {groupOf(topic) === "invites" ? (
        <span className="row-waits ellipsis">
          {topic.standing === "waiting" ? p.waitsFor(inviterOf(topic.id)) : p.ended}
        </span>
      ) : null}
    </>
  );
}

function Conversation({ topic, signs, count }: BodyProps) {
  const language = useLanguage();
  const today = useToday();
  const own = useOwn()?.pubkey;
  const { talk, last_post: last, last_post_at: at } = topic;
  const isNamesake = useHasNamesake(talk?.with.pubkey);
  const isPhone = useIsPhone();
  useNicknames();
  const title = titleOf(topic);
  const waiting = useWaiting(topic);
  const draft = useListedDraft(topic);
  const hasProposal = topic.mailbox?.proposal != null;
  const isOwnLast =
    waiting === undefined &&
    !hasProposal &&
    draft === undefined &&
    firstMessagesOf(topic).length === 0 &&
    last !== undefined &&
    isOwnPost(last, own) &&
    !isNotes(topic);
  return (
    <>
      <TopicPicture topic={topic} size={isPhone ? 48 : 40} />
      <span className="grow">
        <span className="row-line">
          <bdi className="row-name ellipsis" title={title} lang={langOf(title, language)}>
            {title}
          </bdi>
          {talk === undefined ? <Lock {...SIGN} aria-hidden="true" /> : null}
          {talk !== undefined && isNamesake ? <NameKey author={talk.with} /> : null}
          {signs}
          {at === null ? null : (
            <time dateTime={at}>{listTime(Date.parse(at), today, language)}</time>
          )}
        </span>
        <span className="row-line">
          {waiting !== undefined ? (
            <>
              <UnsentPreview message={waiting} />
              <WaitingSign message={waiting} />
            </>
          ) : hasProposal ? (
            <Proposed />
          ) : draft !== undefined ? (
            <DraftPreview text={draft} />
          ) : (
            <LastLine topic={topic} isOwn={isOwnLast} />
          )}
          {count ?? (isOwnLast ? <DeliveryMark delivery={last.delivery} /> : null)}
        </span>
      </span>
    </>
  );
}

/** Stands for the last line until the user has answered a member who suggests a mailbox. */
function Proposed() {
  return (
    <>
      <Mailbox {...SIGN} aria-hidden="true" />
      <span className="row-last row-typing ellipsis">{useText().mailbox.proposal.listed}</span>
    </>
  );
}

/** The newest post, or who is typing. Screen readers always get the post. */
function LastLine({ topic, isOwn }: { topic: TopicView; isOwn: boolean }) {
  const { frame: p, files, moves, timer } = useText();
  const language = useLanguage();
  const typing = useTyping(topic.id);
  // The conversation on screen has its own line for that.
  const isOnScreen = useView((store) => store.screen === "topic" && store.topic === topic.id);
  const typist = isOnScreen ? undefined : typing[0];
  const { last_post: post, talk } = topic;
  const line = firstMessagesOf(topic).findLast((one) => one.at > (topic.last_post_at ?? ""));
  const by = isOwn ? p.you : post && talk === undefined ? isolated(nameOf(post.author)) : null;
  const marked = by !== null && post?.is_doubtful === true ? moves.doubtfulName(by) : by;
  const author = line === undefined ? marked : null;
  const text = line?.text ?? (post === undefined ? "" : oneLineOf(post, files.counted));
  const empty = topic.timer === undefined ? p.noPosts : timer.noMessages;
  return (
    <>
      {typist === undefined ? null : (
        <span className="row-last row-typing ellipsis" aria-hidden="true">
          {talk === undefined ? p.typingBy(isolated(nameOf(typist))) : p.typing}
        </span>
      )}
      <span className={typist === undefined ? "row-last ellipsis" : "hidden-text"}>
        {author === null ? null : p.lineBy(author)}
        <bdi className="row-post" dir={directionOf(text)} lang={langOf(text, language)}>
          {topic.posts === 0 && !post && !line ? empty : <PlainText text={text} />}
        </bdi>
      </span>
    </>
  );
}

type UnreadProps = { unread: number; mentions: number; isAccent: boolean };

export function Unread({ unread, mentions, isAccent }: UnreadProps) {
  const t = useText();
  return (
    <span className={mentions > 0 || isAccent ? "count count-accent" : "count"}>
      {mentions > 0 ? (
        <span className="count-mention" aria-hidden="true">
          @
        </span>
      ) : null}
      {unread > 0 ? <span aria-hidden="true">{badge(unread)}</span> : null}
      <span className="hidden-text">
        {t.unreadCount(unread)}
        {mentions > 0 ? ` ${t.mentionCount(mentions)}` : ""}
      </span>
    </span>
  );
}
