// All topics together, newest first. Nothing is posted from here but answers, so that nothing lands in
// the wrong topic.
import { useCallback, useEffect, useMemo, useRef, useState, type KeyboardEvent } from "react";
import { Inbox, Search } from "lucide-react";
import { Beyond } from "../../components/Beyond";
import { Button, IconButton, Scope, LinkButton } from "../../components/Button";
import { isChosenByKeys, isSelectedByKeys, moveFocus, shortcutKey } from "../../components/focus";
import { ReadFailed } from "../../components/Notice";
import { Divider } from "../../components/post/Divider";
import { Post } from "../../components/post/Post";
import { TopicIcon } from "../../components/signs/TopicIcon";
import { isNotLetIn } from "../../domain/groups";
import { isolated, titleOf } from "../../domain/names";
import { isGone, writtenAt } from "../../domain/post";
import { clock, dayName, dayOf } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { AuthorView, PostView, TopicView } from "../../ipc/bindings";
import { toggleBookmark } from "../../stores/posts/bookmarks";
import { useDeletions } from "../../stores/writing/deletions";
import { isInHome, MANY, merged, useHome, type HomePost } from "../../stores/posts/home";
import { openThread, showInContext } from "../../stores/posts/navigation";
import { useSearch } from "../../stores/posts/search";
import { useSettings } from "../../stores/app/settings";
import { useArrangement } from "../../stores/topics/arrangement";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import { useMe, usePeople } from "../timeline/people";
import { Placeholders } from "../timeline/Placeholders";
import { ListButton } from "../shell/ListButton";
import { Answer } from "./Answer";

const KINDS = ["all", "public", "private"] as const;
type Kind = (typeof KINDS)[number];

/** Pixels from the top within which the reader is there, and new posts appear. */
const TOP_PX = 48;

/** A post, or a topic with too many new ones. */
type Row = { at: number } & (HomePost | { many: TopicView });

export function HomeView({ own }: { own: AuthorView }) {
  const t = useText();
  const language = useLanguage();
  const { byTopic, limit, isLoaded, isLoading, error, seenAt } = useHome();
  const { open, leave, more } = useHome.getState();
  const topics = useTopics((store) => store.topics);
  const areTopicsKnown = useTopics((store) => store.isLoaded);
  const muted = useArrangement((store) => store.muted);
  const pending = useDeletions((store) => store.pending);
  const singleKeys = useSettings((store) => store.settings.single_keys);
  const isInboxOpen = useView((store) => store.isInboxOpen);
  const [kind, setKind] = useState<Kind>("all");
  const [pickingId, setPickingId] = useState<string | null>(null);
  const [answered, setAnswered] = useState<string | null>(null);
  /** The newest post when the reader went down: what came since is not pushed above it. */
  const [newest, setNewest] = useState<number | null>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const me = useMe(own);

  useEffect(() => {
    if (!areTopicsKnown) return;
    void open();
    return leave;
  }, [areTopicsKnown, open, leave]);

  const shownTopics = topics.filter(
    (topic) =>
      isInHome(topic, muted) && !isNotLetIn(topic) && (kind === "all" || topic.visibility === kind),
  );
  const ids = shownTopics.map((topic) => topic.id).join("\n");
  const { posts, hasMore } = useMemo(() => {
    const shown = new Set(ids.split("\n"));
    const chosen = Object.entries(byTopic).filter(([id]) => shown.has(id));
    return merged(Object.fromEntries(chosen), limit);
  }, [byTopic, limit, ids]);
  const people = usePeople(
    useMemo(() => posts.map(({ post }) => post), [posts]),
    NOBODY,
    me,
  );
  const now = Date.now();
  const lines: Row[] = [
    ...posts
      .filter(({ post }) => !isGone(post, now))
      .map((one) => ({ ...one, at: writtenAt(one.post) })),
    ...shownTopics
      .filter((topic) => topic.unread > MANY && byTopic[topic.id] === undefined)
      .map((many) => ({ many, at: Date.parse(many.last_post_at ?? "") || 0 })),
  ].sort((a, b) => b.at - a.at);
  const shown = newest === null ? lines : lines.filter((line) => line.at <= newest);
  const above = lines.length - shown.length;

  const answer = useCallback((post: PostView) => {
    setAnswered(post.event.id);
  }, []);
  const toTop = () => {
    setNewest(null);
    scroller.current?.scrollTo({ top: 0 });
  };
  const onKey = (event: KeyboardEvent<HTMLElement>) => {
    const { target } = event;
    const key = shortcutKey(event);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (!(target instanceof HTMLElement) || target.tagName !== "ARTICLE") return;
    const at = posts.find(({ post }) => post.event.id === target.dataset.id);
    if (at === undefined) return;
    if (key === "Enter") openThread(at.topic, at.post);
    else if (!singleKeys || !isChosenByKeys()) return;
    else if (key === "j" || key === "k") step(target, key === "j" ? 1 : -1);
    else if (at.post.deleted_at !== null || !isSelectedByKeys()) return;
    else if (key === "r") setAnswered(at.post.event.id);
    else if (key === "e") setPickingId(at.post.event.id);
    else if (key === "b") void toggleBookmark(at.topic, at.post);
    else if (key === "t") openThread(at.topic, at.post);
    else return;
    event.preventDefault();
  };

  return (
    <section className="home" aria-label={t.home.title}>
      <header className="head" data-arrows="1">
        <ListButton />
        <h1 className="heading">{t.home.title}</h1>
        <span className="head-remark ellipsis grow">{t.home.remark(shownTopics.length)}</span>
        <IconButton
          icon={Search}
          label={t.search}
          onClick={() => {
            useSearch.getState().setTopic(null);
            useView.getState().openSearch();
          }}
        />
        <IconButton
          icon={Inbox}
          label={t.inbox.title}
          isOn={isInboxOpen}
          onClick={() => {
            useView.getState().setInbox(!isInboxOpen);
          }}
        />
      </header>
      <NodeNotice />
      <div className="search-scopes home-kinds" role="group" aria-label={t.home.show}>
        {KINDS.map((one) => (
          <Scope key={one} isOn={kind === one} onChoose={() => setKind(one)}>
            {one === "all" ? t.allTopics : t.home[one]}
          </Scope>
        ))}
      </div>
      {error === null ? null : <ReadFailed error={error} onAgain={() => void open()} />}
      {!isLoaded ? (
        <Placeholders isShown={error === null} />
      ) : lines.length === 0 ? (
        <div className="empty">
          <h2 className="heading">{t.home.emptyTitle}</h2>
          <p>{t.home.empty}</p>
        </div>
      ) : (
        <div
          ref={scroller}
          className="home-scroll"
          data-arrows="3"
          onKeyDown={onKey}
          onScroll={(event) => {
            const isAtTop = event.currentTarget.scrollTop <= TOP_PX;
            if (isAtTop !== (newest === null)) setNewest(isAtTop ? null : (lines[0]?.at ?? null));
          }}
        >
          <ul>
            {shown.map((line, index) => {
              const before = shown[index - 1];
              const isNewDay = dayOf(line.at) !== dayOf(before?.at ?? now);
              const isRead =
                seenAt !== null && before !== undefined && before.at > seenAt && line.at <= seenAt;
              return (
                <li key={"many" in line ? line.many.id : `${line.topic} ${line.post.event.id}`}>
                  {isRead ? (
                    <Divider isNews>{t.home.readUpTo(clock(seenAt, language))}</Divider>
                  ) : null}
                  {isNewDay ? <Divider>{dayName(line.at, now, language)}</Divider> : null}
                  {"many" in line ? (
                    <Many topic={line.many} />
                  ) : (
                    <>
                      <Post
                        topic={line.topic}
                        post={line.post}
                        own={me}
                        names={people.names}
                        isNamesake={people.namesakes.has(line.post.event.pubkey)}
                        isTopicShown
                        isActive
                        isLeaving={pending.has(line.post.event.id)}
                        isPicking={pickingId === line.post.event.id}
                        onPick={setPickingId}
                        onReply={answer}
                        onOpen={openAny}
                        onLocate={showInContext}
                      />
                      {answered === line.post.event.id ? (
                        <Answer
                          topic={line.topic}
                          post={line.post}
                          me={me}
                          onClose={() => {
                            setAnswered(null);
                            focusPost(line.post.event.id);
                          }}
                        />
                      ) : null}
                    </>
                  )}
                </li>
              );
            })}
          </ul>
          {hasMore ? (
            <div className="search-more">
              <Button aria-busy={isLoading} onClick={() => void more()}>
                {t.showMore}
              </Button>
            </div>
          ) : null}
        </div>
      )}
      {above === 0 ? null : (
        <Beyond side="above" onClick={toTop}>
          {t.home.newAbove(above)}
        </Beyond>
      )}
    </section>
  );
}

const NOBODY: readonly never[] = [];

/** The same function for all posts, so that none is drawn anew. */
const openAny = (post: PostView) => {
  const { byTopic } = useHome.getState();
  const topic = Object.keys(byTopic).find((id) => byTopic[id]?.posts.includes(post));
  if (topic !== undefined) openThread(topic, post);
};

const focusPost = (id: string) => {
  moveFocus(document.querySelector<HTMLElement>(`.home article[data-id="${id}"]`), true);
};

/** The next post, or the one before. */
function step(post: HTMLElement, by: 1 | -1): void {
  const all = [...(post.closest("ul")?.querySelectorAll<HTMLElement>("article") ?? [])];
  moveFocus(all[all.indexOf(post) + by]);
}

/** A topic with so many new posts that they would bury the others. */
function Many({ topic }: { topic: TopicView }) {
  const t = useText();
  return (
    <p className="home-many">
      <TopicIcon topic={topic} size={16} />
      <span className="grow">
        {t.home.newIn(topic.unread)} <bdi>{titleOf(topic)}</bdi>
      </span>
      <LinkButton
        aria-label={t.home.openTopic(isolated(titleOf(topic)))}
        onClick={() => {
          useView.getState().openTopic(topic.id);
        }}
      >
        {t.home.open}
      </LinkButton>
    </p>
  );
}
