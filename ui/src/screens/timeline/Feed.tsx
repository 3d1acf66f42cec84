// The posts of a topic as a feed: only what is near the screen is in the document. Stays at the end
// while the reader is there, and never moves what he reads otherwise.
import {
  useCallback,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type Ref,
} from "react";
import { useVirtualizer } from "@tanstack/react-virtual";
import { Beyond } from "../../components/Beyond";
import { isChosenByKeys, moveFocus, shortcutKey } from "../../components/focus";
import type { Look } from "../../components/post/Post";
import { scrollBy } from "../../components/scroll";
import { placed, type Around, type Change } from "../../domain/changes";
import { showsMark } from "../../domain/delivery";
import { placedAmong } from "../../domain/first-messages";
import { isEarlier } from "../../domain/moves";
import { isolated } from "../../domain/names";
import { continues, estimatedHeight, isGone, writtenAt } from "../../domain/post";
import { clock, dayName, dayOf, shortDay } from "../../domain/time";
import { newestOf } from "../../domain/unread";
import { reachesNewest } from "../../domain/window";
import { useLanguage, useText } from "../../i18n";
import type { FirstLine, PostView } from "../../ipc/bindings";
import { useTimeZone } from "../../stores/app/time-zone";
import { showPostById } from "../../stores/posts/navigation";
import { useTimeline, type Divider, type Timeline } from "../../stores/posts/timeline";
import { MessageList } from "../private/FirstMessages";
import { postsOnScreen } from "./onScreen";
import { MissingLine } from "./MissingLine";
import { Row, type RowProps } from "./Row";
import { usePlayedRow } from "./usePlayedRow";
import { useTopicName } from "../../stores/topics/topics";

/** Posts before the edge of what is held at which more are read. */
const NEAR = 30;
/** Pixels from the end within which the reader is at the end. */
const END_PX = 48;
/** Rows drawn beyond each edge of what is on screen, so that a scroll finds them. */
const OVERSCAN = 8;
/** About how much of the window's height the header and the composer take. */
const HEAD_PX = 160;
/** How long the post to which a reply led stays marked. */
const JUMP_MARK_MS = 2000;
const DAY_MS = 86_400_000;

export type FeedHandle = {
  /** Scrolls to a post and gives it the focus. */
  focusPost: (id: string) => void;
  focusActive: () => void;
  /** Scrolls to a post and marks it. Reads its page if that is not held. */
  jump: (id: string) => void;
  onScreen: () => ReadonlySet<string>;
  /** Does what a key that scrolls stands for. */
  scroll: (key: string) => void;
};

type FeedProps = Pick<
  RowProps,
  "own" | "names" | "namesakes" | "members" | "onReply" | "onOpen"
> & {
  look: Look;
  /** Words below some of the user's posts, by their ids. */
  deliveryRemarks: ReadonlyMap<string, string>;
  /** Changes of the members of a private topic, oldest first. */
  changes: readonly Change[];
  /** The messages of a talk whose posts have not arrived, oldest first. */
  firstMessages: readonly FirstLine[];
  topic: string;
  /** What was posted before is not kept on this device. */
  keptSince: string | null;
  /** From when on posts from before a move may be missing. */
  missingSince: string | undefined;
  timeline: Timeline;
  pending: ReadonlySet<string>;
  pickingId: string | null;
  onPick: (id: string | null) => void;
  onKey: (event: React.KeyboardEvent, active: PostView | undefined) => void;
  /** Gets the lowest post whose end is on screen. */
  onSeen: (post: PostView) => void;
  handle: Ref<FeedHandle>;
};

type Edge = { isNewDay: boolean; isContinued: boolean };

/** How each post follows the one above it; found out when it is first asked for. */
function edgesOf(
  posts: readonly PostView[],
  firstUnread: string | undefined,
  quiet: ReadonlyMap<string, Around>,
  early: ReadonlyMap<number, unknown>,
): (index: number) => Edge {
  const known: Edge[] = [];
  const find = (index: number): Edge => {
    const post = posts[index];
    const above = posts[index - 1];
    if (post === undefined || above === undefined) return { isNewDay: true, isContinued: false };
    const isNewDay = dayOf(writtenAt(post)) !== dayOf(writtenAt(above));
    const hasLineAbove =
      isNewDay ||
      post.event.id === firstUnread ||
      early.has(index - 1) ||
      (quiet.get(post.event.id)?.above.length ?? 0) > 0 ||
      (quiet.get(above.event.id)?.below.length ?? 0) > 0;
    return { isNewDay, isContinued: !hasLineAbove && continues(post, above) };
  };
  return (index) => (known[index] ??= find(index));
}

/** The mark of the first timeline in `performance`. */
const SHOWN_MARK = "kukuri:timeline";

export function Feed(props: FeedProps) {
  const { topic, timeline, pending, pickingId, changes, firstMessages, look } = props;
  const isBubble = look !== "row";
  const topicName = useTopicName(topic);
  const t = useText();
  const language = useLanguage();
  const scroller = useRef<HTMLDivElement>(null);
  const [activeId, setActiveId] = useState<string | null>(null);
  const [now] = useState(() => Date.now());
  const { older, newer, follow, toNewest, keepAnchor } = useTimeline.getState();
  const { window: held, divider, isFollowing } = timeline;
  const posts = useMemo(
    () =>
      held.posts.some((post) => isGone(post, now))
        ? held.posts.filter((post) => !isGone(post, now))
        : held.posts,
    [held.posts, now],
  );

  const quiet = useMemo(
    () =>
      placed(
        changes,
        changes.length === 0
          ? []
          : posts.map((post) => ({ id: post.event.id, at: writtenAt(post) })),
        { hasOlder: held.hasOlder, hasNewer: !reachesNewest(held) },
      ),
    [changes, posts, held],
  );
  const early = useMemo(
    () =>
      placedAmong(firstMessages, firstMessages.length === 0 ? [] : posts.map(writtenAt), {
        hasOlder: held.hasOlder,
        hasNewer: !reachesNewest(held),
      }),
    [firstMessages, posts, held],
  );
  /** Everything that can be chosen, each with the post beside which it stands. */
  const stops = () =>
    posts.flatMap(({ event: { id } }) => {
      const { above, below } = quiet.get(id) ?? { above: [], below: [] };
      return [...above, { id }, ...below].map((stop) => ({ id: stop.id, row: id }));
    });

  const wantsEnd = isFollowing && reachesNewest(held);
  const timeZone = useTimeZone();
  const edgeOf = useMemo(
    () => edgesOf(posts, divider?.before, quiet, early),
    // In another time zone, the days begin at other posts.
    // eslint-disable-next-line react-hooks/exhaustive-deps
    [posts, divider?.before, quiet, early, timeZone],
  );
  const getItemKey = useCallback((index: number) => posts[index]?.event.id ?? index, [posts]);
  const indexOf = (id: string | undefined) => posts.findIndex((post) => post.event.id === id);
  // The timeline opens where the reader left it, at the first unread post, or at the end. It opens at the
  // end, too, if the reader has posted meanwhile.
  const begin = useRef({ anchor: timeline.anchor, divider: isFollowing ? null : divider });
  // What is on screen is drawn first, and what a scroll would find after it.
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      setDrawn(true);
    });
    return () => {
      cancelAnimationFrame(frame);
    };
  }, []);
  const rangeExtractor = usePlayedRow(scroller, indexOf);
  // A post keeps its first estimate. The virtualizer stores no measurement that equals the estimate,
  // so a changed estimate, as after a deletion, would move the next row over this one.
  const [estimates] = useState(() => new Map<string, number>());
  const virtualizer = useVirtualizer({
    rangeExtractor,
    count: posts.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => {
      const post = posts[index];
      if (post === undefined) return 60;
      const estimate =
        estimates.get(post.event.id) ??
        estimatedHeight(post, continues(post, posts[index - 1]), isBubble);
      estimates.set(post.event.id, estimate);
      return estimate;
    },
    getItemKey,
    overscan: isDrawn ? OVERSCAN : 0,
    // Near enough for the first rows to be those that stay.
    initialRect: { width: window.innerWidth, height: window.innerHeight - HEAD_PX },
    initialOffset: (feed): number => {
      const { anchor, divider: first } = begin.current;
      const at = indexOf(anchor?.id ?? first?.before);
      const end = feed.getTotalSize() - window.innerHeight + HEAD_PX;
      return Math.max(0, Math.min(feed.measurementsCache[at]?.start ?? end, end));
    },
    paddingStart: 32,
    paddingEnd: 4,
    scrollPaddingStart: 96,
    anchorTo: "end",
    followOnAppend: wantsEnd,
    scrollEndThreshold: END_PX,
    useFlushSync: false,
    // Rows are moved and the feed is made longer without rendering anew: each step of a scroll
    // measures rows, and would render once more for it.
    directDomUpdates: true,
    directDomUpdatesMode: "position",
  });

  useLayoutEffect(() => {
    const { anchor, divider: first } = begin.current;
    const placed = indexOf(anchor?.id);
    const unread = indexOf(first?.before);
    // What was looked for has its surroundings on both sides.
    const align = timeline.found === null ? "start" : "center";
    const height = scroller.current?.clientHeight ?? 0;
    const [top] = virtualizer.getOffsetForIndex(Math.max(unread, 0), "start") ?? [0];
    if (placed >= 0) virtualizer.scrollToIndex(placed, { align });
    else if (unread >= 0 && virtualizer.getTotalSize() - top > height) {
      virtualizer.scrollToIndex(unread, { align: "start" });
    } else {
      // All unread posts fit, so the reader is at the end, and stays there if the room changes.
      if (reachesNewest(held)) follow(topic, true);
      virtualizer.scrollToEnd();
    }
    // Only when it opens; afterwards the reader decides.
    // eslint-disable-next-line react-hooks/exhaustive-deps
  }, []);

  const items = virtualizer.getVirtualItems();

  // More is read when the reader comes near an end. One page for each movement, so that a page that
  // does not move the reader away from the end cannot start a flood.
  const hasMoved = useRef(false);
  const readMore = useCallback(() => {
    const element = scroller.current;
    if (element === null || !hasMoved.current) return;
    const first = virtualizer.getVirtualItemForOffset(element.scrollTop);
    const last = virtualizer.getVirtualItemForOffset(element.scrollTop + element.clientHeight);
    const isNearFirst = first !== undefined && first.index < NEAR;
    const isNearLast = last !== undefined && last.index > virtualizer.options.count - NEAR;
    if (!isNearFirst && !isNearLast) return;
    hasMoved.current = false;
    if (isNearFirst) void older(topic);
    if (isNearLast) void newer(topic);
  }, [virtualizer, topic, older, newer]);
  useEffect(() => {
    if (timeline.loading === null) readMore();
  }, [timeline.loading, readMore]);

  // The button and an own post lead to the end.
  useEffect(() => {
    if (wantsEnd && !virtualizer.isAtEnd()) virtualizer.scrollToEnd();
  }, [wantsEnd, virtualizer]);

  // Neither a window or a composer that grows nor a post that turns out higher than estimated may
  // push the newest post out of sight.
  const following = useRef(isFollowing);
  following.current = isFollowing;
  useEffect(() => {
    const element = scroller.current;
    if (element === null) return;
    let height = element.clientHeight;
    const observer = new ResizeObserver(() => {
      const lost = height - element.clientHeight;
      height = element.clientHeight;
      if (following.current) virtualizer.scrollToEnd();
      // What stands above the composer stays there.
      else if (lost !== 0) element.scrollTop += lost;
    });
    observer.observe(element);
    const feed = element.firstElementChild;
    if (feed !== null) observer.observe(feed);
    return () => {
      observer.disconnect();
    };
  }, [virtualizer]);

  /** Pixels below what is on screen. The page may not be as high yet as its rows will make it. */
  const left = useCallback(
    ({ scrollHeight, scrollTop, clientHeight }: Element) =>
      Math.max(scrollHeight, virtualizer.getTotalSize()) - scrollTop - clientHeight,
    [virtualizer],
  );
  const shown = useRef({ id: "", offset: 0 });
  const scrolledTo = useRef(0);
  const reportSeen = useRef<(element: Element) => void>(() => undefined);
  reportSeen.current = ({ scrollTop, clientHeight }) => {
    const cut = virtualizer.getVirtualItemForOffset(scrollTop + clientHeight);
    const post = newestOf(posts.slice(0, cut?.index ?? 0), Date.now());
    if (post !== undefined) props.onSeen(post);
  };
  const onScroll = () => {
    const element = scroller.current;
    if (element === null) return;
    // Only the reader goes up; a feed that has just become longer is followed to its end.
    const hasGoneUp = element.scrollTop < scrolledTo.current;
    scrolledTo.current = element.scrollTop;
    const isAtEnd = left(element) <= END_PX || (following.current && !hasGoneUp);
    following.current = isAtEnd && reachesNewest(held);
    follow(topic, following.current);
    const top = virtualizer.getVirtualItemForOffset(element.scrollTop + 96);
    if (top !== undefined) shown.current = { id: String(top.key), offset: 0 };
    reportSeen.current(element);
    hasMoved.current = true;
    readMore();
  };
  // A few posts that all fit are at their end, and no scroll says so.
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const element = scroller.current;
      if (element !== null) reportSeen.current(element);
      if (element === null || !reachesNewest(held)) return;
      if (left(element) <= 0) follow(topic, true);
    });
    return () => {
      cancelAnimationFrame(frame);
    };
  }, [held, follow, topic, left]);
  useEffect(
    () => () => {
      keepAnchor(topic, following.current || shown.current.id === "" ? null : shown.current);
    },
    [topic, keepAnchor],
  );

  // When the posts were shown, for `cargo xtask bench window`.
  const isShown = items.length > 0;
  useEffect(() => {
    if (!isShown || performance.getEntriesByName(SHOWN_MARK).length > 0) return;
    performance.mark(SHOWN_MARK);
  }, [isShown]);

  const focusPost = (id: string, row = id) => {
    const index = posts.findIndex((post) => post.event.id === row);
    if (index < 0) return;
    setActiveId(id);
    const isInView = () => scroller.current?.querySelector<HTMLElement>(`[data-id="${id}"]`);
    if (isInView() == null) virtualizer.scrollToIndex(index, { align: "center" });
    let tries = 0;
    const focus = () => {
      const element = isInView();
      tries += 1;
      if (element == null && tries < 20) requestAnimationFrame(focus);
      moveFocus(element, true);
      element?.scrollIntoView({ block: "nearest" });
    };
    focus();
  };
  const lastId = posts.at(-1)?.event.id ?? null;
  const current = activeId ?? lastId;
  const step = (by: number) => {
    const all = stops();
    const at = all.findIndex((stop) => stop.id === current);
    const next = all[Math.min(Math.max(at + by, 0), all.length - 1)];
    if (next !== undefined) focusPost(next.id, next.row);
  };
  const focusFirst = () => {
    const first = posts[0];
    if (first !== undefined) focusPost(first.event.id);
  };
  const toLast = useRef<() => void>(() => undefined);
  toLast.current = () => {
    if (lastId !== null) focusPost(lastId);
  };
  const focusLast = () => {
    // The newest posts may have to be read first.
    void toNewest(topic).then(() => requestAnimationFrame(() => toLast.current()));
  };
  const scroll = (key: string) => {
    if (key === "End") void toNewest(topic);
    else if (scroller.current !== null) scrollBy(scroller.current, key);
  };
  const [jumpedTo, setJumpedTo] = useState<{ id: string } | null>(null);
  useEffect(() => {
    if (jumpedTo === null) return;
    const timer = setTimeout(() => {
      setJumpedTo(null);
    }, JUMP_MARK_MS);
    return () => {
      clearTimeout(timer);
    };
  }, [jumpedTo]);
  const jump = useRef<(id: string) => void>(() => undefined);
  jump.current = (id) => {
    if (indexOf(id) < 0) {
      showPostById(topic, id);
      return;
    }
    setJumpedTo({ id });
    if (isChosenByKeys()) focusPost(id);
    else virtualizer.scrollToIndex(indexOf(id), { align: "center" });
  };
  const onJump = useCallback((_topic: string, id: string) => {
    jump.current(id);
  }, []);
  const dayLabel = (at: number) => {
    const today = Date.now();
    if (isBubble && dayOf(at) === dayOf(today)) return t.conversation.today;
    if (isBubble && dayOf(at) === dayOf(today - DAY_MS)) return t.conversation.yesterday;
    return dayName(at, now, language);
  };
  const newsLabel = ({ count, since }: Divider) =>
    isBubble ? t.conversation.unread(count) : t.newSince(count, clock(since, language));
  useImperativeHandle(props.handle, () => ({
    focusPost,
    focusActive: () => {
      const all = stops();
      const stop = all.find(({ id }) => id === current) ?? all.at(-1);
      if (stop !== undefined) focusPost(stop.id, stop.row);
    },
    jump: jump.current,
    onScreen: () => postsOnScreen(scroller.current),
    scroll,
  }));

  return (
    <div className="feed-frame">
      <div
        ref={scroller}
        className="feed-scroll"
        data-arrows="3"
        onScroll={onScroll}
        onKeyDown={(event) => {
          if (event.altKey || event.ctrlKey || event.metaKey) return;
          const key = shortcutKey(event);
          if (key === "ArrowDown") step(1);
          else if (key === "ArrowUp") step(-1);
          else if (key === "Home") focusFirst();
          else if (key === "End") focusLast();
          else if (key === "j" || key === "k") {
            props.onKey(event, undefined);
            if (!event.defaultPrevented) return;
            step(key === "j" ? 1 : -1);
            return;
          } else {
            props.onKey(
              event,
              posts.find((post) => post.event.id === current),
            );
            return;
          }
          event.preventDefault();
        }}
      >
        <div
          ref={virtualizer.containerRef}
          className="feed"
          role="feed"
          aria-label={t.timelineOf(isolated(topicName))}
          aria-busy={timeline.loading !== null}
        >
          {items.map((item) => {
            const post = posts[item.index];
            if (post === undefined) return null;
            const { isNewDay, isContinued } = edgeOf(item.index);
            const isFollowed = edgeOf(item.index + 1).isContinued;
            // The last bubble of a group has the time and the mark, and the first row.
            const towardsTime = isBubble ? (isFollowed ? 1 : null) : isContinued ? -1 : null;
            const neighbour = towardsTime === null ? undefined : posts[item.index + towardsTime];
            const { id } = post.event;
            const above = posts[item.index - 1];
            const isFirstNew =
              !isEarlier(post) && (above === undefined ? !held.hasOlder : isEarlier(above));
            const lacksParent = post.reply !== null && post.parent === undefined;
            const around = quiet.get(id);
            const isQuietActive =
              around !== undefined &&
              [...around.above, ...around.below].some((change) => change.id === current);
            return (
              <div
                key={item.key}
                ref={virtualizer.measureElement}
                data-index={item.index}
                className="feed-row"
              >
                {isFirstNew && props.missingSince !== undefined ? (
                  <MissingLine since={props.missingSince} />
                ) : null}
                {item.index === 0 && !held.hasOlder && props.keptSince !== null ? (
                  <p className="feed-beginning">
                    {t.keptSince(shortDay(Date.parse(props.keptSince), now, language))}
                  </p>
                ) : null}
                {item.index === 0 ? <MessageList topic={topic} messages={early.get(-1)} /> : null}
                <Row
                  topic={topic}
                  post={post}
                  own={props.own}
                  names={props.names}
                  namesakes={props.namesakes}
                  members={props.members}
                  around={around}
                  activeChange={isQuietActive ? current : null}
                  look={look}
                  heldParent={lacksParent ? posts[indexOf(post.reply?.parent)] : undefined}
                  hasMark={showsMark(post, neighbour)}
                  deliveryRemark={props.deliveryRemarks.get(id) ?? null}
                  day={isNewDay ? dayLabel(writtenAt(post)) : null}
                  news={divider?.before === id ? newsLabel(divider) : null}
                  isContinued={isContinued}
                  isFollowed={isFollowed}
                  isActive={current === id}
                  isLeaving={pending.has(id)}
                  isFound={timeline.found === id || jumpedTo?.id === id}
                  isPicking={pickingId === id}
                  position={item.index + 1}
                  onPick={props.onPick}
                  onReply={props.onReply}
                  onOpen={props.onOpen}
                  onJump={onJump}
                  onActive={setActiveId}
                />
                <MessageList topic={topic} messages={early.get(item.index)} />
              </div>
            );
          })}
        </div>
      </div>
      {wantsEnd ? null : (
        <Beyond side="below" onClick={() => void toNewest(topic)}>
          {timeline.unseen > 0 ? t.newBelow(timeline.unseen) : t.toNewest}
        </Beyond>
      )}
    </div>
  );
}
