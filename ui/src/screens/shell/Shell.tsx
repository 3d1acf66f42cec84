// The working window: topic list, main and right panel, and what floats above them.
import { useEffect, useRef, useState } from "react";
import { Button } from "../../components/Button";
import { focusComposer } from "../../components/focus";
import { Toasts } from "../../components/Toasts";
import { isAnsweredEarly } from "../../domain/first-messages";
import { isNotLetIn } from "../../domain/groups";
import { useText } from "../../i18n";
import type { StatusView, TopicView } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { watchAttention } from "../../stores/app/attention";
import { useNicknames } from "../../stores/people/contacts";
import { useIsPhone } from "../../stores/app/device";
import { afterPaint } from "../../stores/app/paint";
import { useEntry } from "../../stores/entries/entry";
import { useThread } from "../../stores/posts/thread";
import { useTimeline } from "../../stores/posts/timeline";
import { useTopic, useTopics } from "../../stores/topics/topics";
import { watchOpenedTopics } from "../../stores/topics/unread-marks";
import { useView, WIDE, type Tab } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import {
  AdvicePanel,
  BookmarksView,
  ConnectionView,
  EntriesView,
  EntryPanel,
  HomeView,
  InboxPanel,
  loadScreens,
  Overlays,
  SearchView,
  SettingsView,
  ThreadView,
  TopicPanel,
  WaitingView,
} from "../deferred";
import { TimelineView } from "../timeline/TimelineView";
import { LeftTopic } from "./LeftTopic";
import { ListButton } from "./ListButton";
import { TabBar } from "./TabBar";
import { TopicHeader } from "./TopicHeader";
import { TopicList } from "./TopicList";
import { useTitle } from "./useTitle";
import { useKeys } from "./useKeys";
import { useNetworkWatch } from "./useNetworkWatch";
import { usePointer } from "./usePointer";

/** Whether the window has room for a panel beside the rest. */
function useIsWide(): boolean {
  const [isWide, setWide] = useState(() => window.innerWidth >= WIDE);
  const now = useRef({ isWide, wasOpen: true });
  useEffect(() => {
    const update = () => {
      const isRoom = window.innerWidth >= WIDE;
      if (isRoom === now.current.isWide) return;
      now.current.isWide = isRoom;
      // A panel that lay beside the posts must not come to lie over them.
      const { isPanelOpen, isInboxOpen, setPanel } = useView.getState();
      if (!isRoom) now.current.wasOpen = isPanelOpen;
      if (!isInboxOpen || !isRoom) setPanel(isRoom && now.current.wasOpen);
      setWide(isRoom);
    };
    window.addEventListener("resize", update);
    return () => {
      window.removeEventListener("resize", update);
    };
  }, []);
  return isWide;
}

/** After something was opened, chosen or closed, the user writes on. */
function useWriting(): void {
  const turn = useView((store) => store.turn);
  const isCovered = useView((store) => store.overlay !== null);
  useEffect(() => {
    // A search has a field of its own, which takes the focus first.
    if (!isCovered && useView.getState().screen === "topic") focusComposer();
  }, [turn, isCovered]);
}

/** Loads the other screens once the open topic shows its posts, so that they open without a wait. */
function useSecondaryScreens(topic: string | null): void {
  const awaitsPosts = useTimeline(
    (store) => topic !== null && store.timelines[topic]?.isLoaded !== true,
  );
  useEffect(() => {
    if (!awaitsPosts) void afterPaint().then(loadScreens);
  }, [awaitsPosts]);
}

export function Shell({ status }: { status: StatusView }) {
  const t = useText();
  const {
    screen,
    topic: id,
    tab,
    isPanelOpen,
    isInboxOpen,
    isListOpen,
    isThreadOpen,
    setPanel,
    setInbox,
    setList,
  } = useView();
  const topic = useTopic(id);
  const isWide = useIsWide();
  const own = status.author;
  useNicknames();
  useKeys();
  usePointer();
  useWriting();
  useTitle();
  useEffect(watchAttention, []);
  useEffect(watchOpenedTopics, []);
  useNetworkWatch(id);
  const isJoined = useTopics((store) => store.topics.some((one) => one.id === id));
  const entryKey = useEntry((entry) => (entry.topic === id ? entry.key : null));
  // A topic that was left has a panel only for an entry.
  const isThere =
    topic !== undefined && (isJoined ? !isNotLetIn(topic) : tab === "entries" && entryKey !== null);
  const hasPanel = isInboxOpen || (screen === "topic" && isThere && isPanelOpen && !isThreadOpen);
  const isEntry = hasPanel && !isInboxOpen && tab === "entries" && entryKey !== null;
  const hasWidePanel = isEntry || isInboxOpen;
  /** Whether two lists have room side by side. */
  const isRoomy = isWide && !isInboxOpen;
  const onClose = () => {
    if (isInboxOpen) setInbox(false);
    else if (isEntry) useEntry.getState().close();
    else setPanel(false);
  };
  const beside = hasWidePanel ? "shell shell-panel shell-entry" : "shell shell-panel";
  // A phone shows one page. Those below it stay laid out, and so keep their place.
  const isPhone = useIsPhone();
  const isList = isPhone && screen === "topic" && id === null;
  const page = !isPhone ? undefined : hasPanel ? "panel" : isList ? "list" : "main";
  const hasTabBar =
    isPhone && id === null && !isThreadOpen && screen !== "search" && screen !== "bookmarks";
  const hasOverlay = useView((view) => view.overlay !== null);
  useSecondaryScreens(id);
  return (
    <div className={hasPanel && isWide ? beside : "shell"} data-page={page}>
      <div
        className={isListOpen ? "list-frame list-open" : "list-frame"}
        role={page === "list" ? "main" : undefined}
      >
        <TopicList own={own} />
      </div>
      {isListOpen && !isPhone ? (
        <Veil
          onClose={() => {
            setList(false);
          }}
        />
      ) : null}
      <main className="main" aria-label={t.mainArea} tabIndex={-1}>
        {screen === "settings" ? (
          <SettingsView own={own} status={status} />
        ) : screen === "search" ? (
          <SearchView />
        ) : screen === "home" ? (
          <Beside isWide={isRoomy} own={own} first={<HomeView own={own} />} />
        ) : screen === "bookmarks" ? (
          <Beside isWide={isRoomy} own={own} first={<BookmarksView own={own} />} />
        ) : isList ? null : topic === undefined ? (
          <NoTopic />
        ) : (
          <TopicScreen topic={topic} isJoined={isJoined} tab={tab} isWide={isRoomy} own={own} />
        )}
      </main>
      {hasPanel && !isWide && !isPhone ? <Veil onClose={onClose} /> : null}
      {hasPanel ? (
        <aside
          className={panelLook(isWide, hasWidePanel)}
          aria-label={t.panelArea}
          tabIndex={-1}
          {...(isEntry ? { "data-fields": true } : { "data-arrows": true })}
        >
          {isInboxOpen ? (
            <InboxPanel onClose={onClose} />
          ) : topic === undefined ? null : isEntry ? (
            <EntryPanel
              key={`${topic.id}\n${entryKey}`}
              topic={topic}
              entryKey={entryKey}
              own={own.pubkey}
            />
          ) : tab === "connection" ? (
            <AdvicePanel topic={topic} onClose={onClose} />
          ) : (
            <TopicPanel key={topic.id} topic={topic} own={own} onClose={onClose} />
          )}
        </aside>
      ) : null}
      {hasTabBar ? <TabBar own={own} /> : null}
      <Toasts />
      {hasOverlay ? <Overlays /> : null}
    </div>
  );
}

const panelLook = (isWide: boolean, hasWidePanel: boolean) =>
  `panel${isWide ? "" : " panel-over"}${hasWidePanel ? " panel-wide" : ""}`;

type TopicScreenProps = {
  topic: TopicView;
  isJoined: boolean;
  tab: Tab;
  isWide: boolean;
  own: StatusView["author"];
};

function TopicScreen({ topic, isJoined, tab, isWide, own }: TopicScreenProps) {
  const timeline = (
    <Beside
      isWide={isWide}
      own={own}
      first={<TimelineView key={topic.id} topic={topic} own={own} />}
    />
  );
  if (!isJoined) return <LeftTopic key={topic.id} topic={topic} own={own} timeline={timeline} />;
  if (isNotLetIn(topic)) {
    return (
      <div className="topic">
        <TopicHeader topic={topic} />
        <NodeNotice />
        <WaitingView topic={topic} />
      </div>
    );
  }
  return (
    <div className="topic">
      <TopicHeader topic={topic} />
      <NodeNotice />
      {tab === "connection" ? <Attached /> : null}
      <div className="topic-view">
        {tab === "connection" ? (
          <ConnectionView topic={topic} />
        ) : tab === "entries" ? (
          <EntriesView key={topic.id} topic={topic} own={own} />
        ) : isAnsweredEarly(topic) ? (
          <WaitingView topic={topic} />
        ) : (
          timeline
        )}
      </div>
    </div>
  );
}

type BesideProps = {
  isWide: boolean;
  own: StatusView["author"];
  first: React.ReactNode;
};

/** A list, and the open thread beside it; in a narrow window one after the other. */
function Beside({ isWide, own, first }: BesideProps) {
  const { isThreadOpen, setThread } = useView();
  const close = () => {
    setThread(false);
    useThread.getState().close();
  };
  const isBoth = isThreadOpen && isWide;
  return (
    <div className={isBoth ? "beside beside-timeline" : "beside"}>
      <div className="beside-first" hidden={isThreadOpen && !isWide}>
        {first}
      </div>
      {isThreadOpen ? <ThreadView own={own} isBackShown={!isWide} onClose={close} /> : null}
    </div>
  );
}

/** Says so if another process runs the node. */
function Attached() {
  const t = useText();
  const pid = useApp(({ state }) => (state.stage === "ready" ? state.attached_to : null));
  return pid === null ? null : <p className="attached">{t.attached(pid)}</p>;
}

function NoTopic() {
  const t = useText();
  // An address may name a topic that the user is not in.
  const hasTopics = useTopics((store) => store.topics.length > 0);
  return (
    <div className="topic">
      <header className="head head-topic">
        <ListButton />
      </header>
      <div className="empty">
        <h1 className="heading">{hasTopics ? t.phone.chooseTopic : t.start.nothingYet}</h1>
        {hasTopics ? null : <p>{t.start.nothingYetMore}</p>}
        <div className="empty-actions">
          <Button
            look="main"
            onClick={() => {
              useView.getState().setOverlay({ kind: "pencil" });
            }}
          >
            {t.start.pencil}
          </Button>
        </div>
      </div>
    </div>
  );
}

/** Behind a panel that lies over the rest: a press beside the panel closes it. */
function Veil({ onClose }: { onClose: () => void }) {
  return <div className="veil" onMouseDown={onClose} />;
}
