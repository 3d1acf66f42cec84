// The timeline of the topic on screen, with its composer.
import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import { Composer } from "../../components/Composer";
import { isChosenByKeys, isSelectedByKeys, isTyping, shortcutKey } from "../../components/focus";
import { Notice, ReadFailed } from "../../components/Notice";
import { OtherCopy } from "../../components/OtherCopy";
import { StrandedPosts } from "../../components/RefusedPosts";
import { changesOf, type Change } from "../../domain/changes";
import { leavesFilesBehind, readersOf, unansweredIn } from "../../domain/delivery";
import { filesOf } from "../../domain/files";
import { firstMessagesOf } from "../../domain/first-messages";
import { hasEnded, isMember } from "../../domain/groups";
import { isEarlier, isOwnPost, successorOf } from "../../domain/moves";
import { isNotes, isolated, titleOf } from "../../domain/names";
import { isGone } from "../../domain/post";
import { isDatedAhead, newestOf, unreadAfterMark } from "../../domain/unread";
import { reachesNewest } from "../../domain/window";
import { useLanguage, useText } from "../../i18n";
import { withUnconfirmed } from "../../i18n/unconfirmed";
import type { AuthorView, PostView, TopicView } from "../../ipc/bindings";
import { toggleBookmark } from "../../stores/posts/bookmarks";
import { useNicknames } from "../../stores/people/contacts";
import { useDeletions } from "../../stores/writing/deletions";
import { useIsPhone } from "../../stores/app/device";
import { useDrafts } from "../../stores/writing/drafts";
import { useEdits } from "../../stores/writing/edits";
import { lookAt } from "../../stores/files/files";
import { inviterOf } from "../../stores/private/inviters";
import { useMembers } from "../../stores/people/members";
import { useConnected, useReadMarks } from "../../stores/people/presence";
import { useRosterOf } from "../../stores/private/roster";
import { useSettings } from "../../stores/app/settings";
import { useThread } from "../../stores/posts/thread";
import { useTimeline } from "../../stores/posts/timeline";
import { useTopics } from "../../stores/topics/topics";
import { hasOpen, useView } from "../../stores/app/view";
import { useAsOf } from "../browsers/NodeNotice";
import { CommunityLine } from "../community/CommunityLine";
import { MailboxNotices } from "../mailbox/MailboxNotices";
import { Unheard } from "../private/Heard";
import { InviteNews } from "../private/InviteNews";
import { NotIn } from "../private/NotIn";
import { MovedAway, Replaced } from "../private/Replaced";
import { EarlierFirstMessages, MessageList, useMarkSeen } from "../private/FirstMessages";
import { TalkEnded, TalkNotice } from "../private/TalkNotice";
import { useAway, useReaders, useReadersInBrief } from "../private/useReaders";
import { Warnings } from "../private/Warnings";
import { Trouble } from "../shell/Trouble";
import { Announcer } from "./Announcer";
import { DatedAhead } from "./DatedAhead";
import { EmptyTimeline } from "./EmptyTimeline";
import { Feed, type FeedHandle } from "./Feed";
import { LateLine } from "./LateLine";
import { useMe, usePeople } from "./people";
import { PinnedBar } from "./PinnedBar";
import { MissingLine } from "./MissingLine";
import { Placeholders } from "./Placeholders";
import { StatusLine } from "./StatusLine";
import { useMarkRead } from "./useMarkRead";

type TimelineProps = { topic: TopicView; own: AuthorView };

const NONE: readonly PostView[] = [];
const NO_CHANGES: readonly Change[] = [];
/** How many of the newest files of the open topic count as seen. */
const NEWEST_FILES = 20;

export function TimelineView({ topic, own }: TimelineProps) {
  const t = useText();
  useNicknames();
  const { id } = topic;
  const timeline = useTimeline((store) => store.timelines[id]);
  const pending = useDeletions((store) => store.pending);
  const peers = useMembers((store) => store.here);
  const connected = useConnected();
  const readMarks = useReadMarks(id);
  const singleKeys = useSettings((store) => store.settings.single_keys);
  const [pickingId, setPickingId] = useState<string | null>(null);
  const composer = useRef<HTMLTextAreaElement>(null);
  const feed = useRef<FeedHandle>(null);
  const posts = timeline?.window.posts ?? NONE;
  const me = useMe(own);
  const roster = useRosterOf(id);
  const people = usePeople(posts, peers, me, roster?.members);
  const isPrivate = topic.visibility === "private";
  const isIn = !isPrivate || isMember(topic);
  const movedTo = useTopics(({ topics }) => successorOf(topics, id)?.id);
  const missingSince = topic.replaces?.missing_since;
  const hasComposer =
    isIn && movedTo === undefined && topic.replaced === undefined && !hasEnded(topic.talk);
  const firstMessages = firstMessagesOf(topic);
  useMarkSeen(topic);
  const needsNoMeeting = topic.talk?.opens_by_mailbox === true;
  const isTalk = topic.talk !== undefined;
  const title = titleOf(topic);
  const log = isTalk ? undefined : roster?.log;
  const lockedOut = roster?.lockedOut;
  const changes = useMemo(
    () => (log === undefined ? NO_CHANGES : changesOf(log, Date.now(), lockedOut)),
    [log, lockedOut],
  );
  const inTopic = roster?.members;
  const members = useMemo(
    () =>
      isPrivate && isIn && inTopic !== undefined && inTopic.length > 0
        ? new Set(inTopic.map((member) => member.author.pubkey))
        : null,
    [isPrivate, isIn, inTopic],
  );
  const readers = useReaders(topic);
  const readersInBrief = useReadersInBrief(topic);
  const isNodeAway = useAsOf() !== null;
  const away = useAway(topic);

  const unreadAtFirst = useRef(unreadAfterMark(topic));
  useEffect(() => {
    const { open, clearDivider, takeAhead } = useTimeline.getState();
    if (!takeAhead(id)) void open(id, unreadAtFirst.current, own.pubkey);
    return () => {
      clearDivider(id);
    };
  }, [id, own.pubkey]);

  const isAtNewest =
    timeline?.isLoaded === true && timeline.isFollowing && reachesNewest(timeline.window);
  // On a phone, each of these hides the posts.
  const isCovered = useView((view) => view.isPanelOpen || view.isThreadOpen || view.isInboxOpen);
  const isPhone = useIsPhone();
  const isHidden = isPhone && isCovered;
  const onScreen = useCallback(
    () => (isHidden ? undefined : feed.current?.onScreen()) ?? new Set<string>(),
    [isHidden],
  );
  const newestPost = newestOf(posts, Date.now());
  const endsAhead = newestPost !== posts.at(-1);
  const announced = useMemo(
    () => (endsAhead ? posts.filter((post) => !isDatedAhead(post, Date.now())) : posts),
    [endsAhead, posts],
  );
  const onSeen = useMarkRead({
    topic: id,
    own: own.pubkey,
    newest: isAtNewest ? newestPost : undefined,
    edits: posts
      .map(({ event, edited }) => (event.pubkey === own.pubkey ? "" : (edited?.id ?? "")))
      .join(""),
    isCovered: isHidden,
    endsAhead,
    onScreen,
  });

  const hasNewest = timeline !== undefined && reachesNewest(timeline.window);
  const lookedAt = useRef(new Set<string>());
  useEffect(() => {
    if (!hasNewest) return;
    const newest = posts.flatMap(filesOf).slice(-NEWEST_FILES);
    lookAt(
      id,
      newest.filter((file) => !lookedAt.current.has(file.id)),
    );
    lookedAt.current = new Set(newest.map((file) => file.id));
  }, [id, hasNewest, posts]);
  const unanswered = useMemo(
    () => unansweredIn(hasNewest ? posts : NONE, own.pubkey),
    [hasNewest, posts, own.pubkey],
  );
  const language = useLanguage();
  const deliveryRemarks = new Map<string, string>();
  if (topic.talk?.is_over === false && !isNotes(topic)) {
    const { arrived, waiting } = unanswered;
    if (arrived !== null) {
      const { delivery } = posts.findLast((post) => post.event.id === arrived) ?? {};
      const claim = t.conversation.personHasIt(isolated(title));
      const since = delivery?.files_unconfirmed_since;
      deliveryRemarks.set(arrived, withUnconfirmed(claim, since, t, language));
    }
    if (waiting !== null) deliveryRemarks.set(waiting, t.conversation.waitsFor(isolated(title)));
  }
  const { remark, remarkWithFiles, remarkUploading } = t.mailbox.delivery;
  if (unanswered.inMailbox !== null) deliveryRemarks.set(unanswered.inMailbox, remark);
  const withFiles = posts.findLast(leavesFilesBehind);
  if (withFiles !== undefined) {
    const isUploading = withFiles.delivery?.files === "uploading";
    deliveryRemarks.set(withFiles.event.id, isUploading ? remarkUploading : remarkWithFiles);
  }
  const marks = readMarks.filter((mark) => members?.has(mark.person) === true);
  for (const [post, count] of readersOf(posts, own.pubkey, marks)) {
    deliveryRemarks.set(post, isTalk ? t.reading.read : t.reading.readBy(count));
  }
  // With somebody online, absence is not why a post waits. Nor is it in a topic without other members.
  const others =
    topic.talk?.is_over === false && !isNotes(topic)
      ? [topic.talk.with.pubkey]
      : [...(members ?? [])].filter((pubkey) => pubkey !== own.pubkey);
  const areAllAway = isPrivate
    ? others.length > 0 && !others.some((pubkey) => connected.has(pubkey))
    : peers.every((peer) => peer.author?.pubkey === own.pubkey);

  const reply = useCallback(
    (post: PostView) => {
      if (composer.current === null || post.deleted_at !== null || isEarlier(post)) return;
      useDrafts.getState().setTarget({ topic: id, root: null }, post);
      composer.current.focus();
    },
    [id],
  );
  const openThread = useCallback(
    (post: PostView) => {
      void useThread.getState().open(id, post.reply?.root ?? post.event.id, post.event.id);
      useView.getState().setThread(true);
    },
    [id],
  );
  const onKey = (event: React.KeyboardEvent, active: PostView | undefined) => {
    if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return;
    const isOnPost = event.target instanceof HTMLElement && event.target.tagName === "ARTICLE";
    const key = shortcutKey(event);
    if (key === "Escape") composer.current?.focus();
    else if (key === "Enter" && isOnPost && active !== undefined) openThread(active);
    else if (!singleKeys || !isOnPost || !isChosenByKeys()) return;
    else if (key === "j" || key === "k") event.preventDefault();
    else if (active === undefined || !isSelectedByKeys()) return;
    else if (key === "e") setPickingId(active.event.id);
    else if (key === "b") void toggleBookmark(id, active);
    else if (key === "r") reply(active);
    else if (key === "t") openThread(active);
    else return;
    event.preventDefault();
  };
  /** For a button that has the focus, and is about to go. */
  const keepFocus = () => {
    if (isChosenByKeys()) composer.current?.focus();
  };
  const onUp = () => {
    const last = posts.findLast(
      (post) => isOwnPost(post, own.pubkey) && post.deleted_at === null && !isEarlier(post),
    );
    if (last === undefined) return;
    feed.current?.focusPost(last.event.id);
    useEdits.getState().begin(id, last);
  };

  return (
    <section className={isPrivate ? "timeline conversation" : "timeline"} aria-label={t.timeline}>
      {isPrivate || topic.founder !== undefined ? <PinnedBar topic={id} /> : null}
      <OtherCopy className="timeline-notice" />
      {(topic.invite_news?.admitted.length ?? 0) > 0 ? null : <Unheard topic={id} />}
      <InviteNews topic={topic} onDismissed={keepFocus} />
      {timeline?.window.hasOlder === false ? <EarlierFirstMessages topic={topic} /> : null}
      {topic.talk === undefined ? null : <TalkNotice talk={topic.talk} />}
      {/* Over loaded posts, the notice of the absent node says enough. */}
      {timeline?.error &&
      !(timeline.isLoaded && timeline.error.problem.kind === "node_unreachable") ? (
        <ReadFailed
          error={timeline.error}
          onAgain={() => void useTimeline.getState().open(id, 1, own.pubkey)}
        />
      ) : null}
      {isPrivate && isIn && inTopic?.length === 0 ? (
        <div className="timeline-notice">
          <Notice kind="info">{t.private.receiving(inviterOf(topic.id))}</Notice>
        </div>
      ) : null}
      {needsNoMeeting ? (
        <div className="timeline-notice">
          <Notice kind="info">{t.mailbox.needNotMeet(isolated(title))}</Notice>
        </div>
      ) : null}
      <Warnings topic={id} />
      {isIn ? (
        <MailboxNotices
          topic={topic}
          waitingSince={others.length > 0 ? unanswered.waitingSince : null}
          onAnswered={keepFocus}
        />
      ) : null}
      {isIn ? <DatedAhead topic={topic} /> : null}
      <LateLine
        topic={topic}
        onScreen={onScreen}
        onJump={(post) => feed.current?.jump(post)}
        onDismiss={keepFocus}
      />
      {timeline?.isLoaded !== true ? (
        <Placeholders isShown={timeline?.error == null} />
      ) : firstMessages.length > 0 && posts.every((post) => isGone(post, Date.now())) ? (
        <MessageList topic={id} messages={firstMessages} />
      ) : posts.length === 0 ? (
        <EmptyTimeline
          topic={topic}
          isAlone={isPrivate ? (members?.size ?? 1) < 2 : topic.neighbours === 0}
          onWrite={() => composer.current?.focus()}
        />
      ) : (
        <>
          <Feed
            topic={id}
            keptSince={topic.complete_since}
            missingSince={missingSince}
            timeline={timeline}
            own={me}
            names={people.names}
            namesakes={people.namesakes}
            members={members}
            changes={changes}
            firstMessages={firstMessages}
            look={isTalk ? "talk" : isPrivate ? "bubble" : "row"}
            deliveryRemarks={deliveryRemarks}
            pending={pending}
            pickingId={pickingId}
            onPick={setPickingId}
            onReply={reply}
            onOpen={openThread}
            onKey={onKey}
            onSeen={onSeen}
            handle={feed}
          />
          <Announcer name={title} posts={announced} />
        </>
      )}
      {timeline?.isLoaded === true && posts.every(isEarlier) ? (
        <MissingLine since={missingSince} />
      ) : null}
      {hasComposer ? null : <StrandedPosts topic={id} />}
      {movedTo !== undefined ? (
        <MovedAway to={movedTo} isRunning={topic.state !== null} />
      ) : isIn && topic.replaced !== undefined ? (
        <Replaced topic={id} replaced={topic.replaced} />
      ) : hasComposer ? (
        <Composer
          destination={{ topic: id, root: null }}
          replyTo={null}
          placeholder={
            isNotes(topic)
              ? t.messages.notes.write
              : (isTalk ? t.conversation.writeToPerson : t.writeTo)(isolated(title))
          }
          remark={readers}
          readers={readersInBrief}
          isPrivate={isPrivate}
          verb={t.post}
          names={people.names}
          keys={people.keys}
          away={away}
          fieldRef={composer}
          onPosted={() => void useTimeline.getState().toNewest(id)}
          onUp={onUp}
          onEscape={() => {
            if (!hasOpen()) feed.current?.focusActive();
          }}
          onScroll={(key) => feed.current?.scroll(key)}
        >
          {isNodeAway ? null : (
            <>
              <StatusLine
                topic={topic}
                waitingSince={areAllAway && !needsNoMeeting ? unanswered.waitingSince : null}
              />
              <CommunityLine topic={id} />
              <Trouble topic={topic} />
            </>
          )}
        </Composer>
      ) : isIn && topic.talk !== undefined ? (
        <TalkEnded talk={topic.talk} />
      ) : (
        <NotIn topic={topic} />
      )}
    </section>
  );
}
