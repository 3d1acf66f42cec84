// A thread: the first post, the answers as a tree on one thread, and a composer.
import { useCallback, useEffect, useRef, useState, type KeyboardEvent } from "react";
import { ArrowLeft, X } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { Composer } from "../../components/Composer";
import { isSelectedByKeys, moveFocus, shortcutKey } from "../../components/focus";
import { scrollBy } from "../../components/scroll";
import { ErrorNotice } from "../../components/Notice";
import { Post } from "../../components/post/Post";
import { isEarlier } from "../../domain/moves";
import { isolated, nameOf, titleOf } from "../../domain/names";
import { treeOf, type Node } from "../../domain/tree";
import { useText } from "../../i18n";
import type { AuthorView, PostView } from "../../ipc/bindings";
import { toggleBookmark } from "../../stores/posts/bookmarks";
import { useDeletions } from "../../stores/writing/deletions";
import { isTouch, useIsPhone } from "../../stores/app/device";
import { useMembers } from "../../stores/people/members";
import { useSettings } from "../../stores/app/settings";
import { useThread } from "../../stores/posts/thread";
import { useIsReadOnly, useTopic } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import { useReaders } from "../private/useReaders";
import { BackButton } from "../shell/ListButton";
import { postsOnScreen } from "../timeline/onScreen";
import { useMe, usePeople, type Me } from "../timeline/people";
import { useLatePosts } from "../timeline/useLatePosts";

/** Answers drawn at first, and added by each press. */
const ANSWERS_SHOWN = 150;

type ThreadProps = { own: AuthorView; isBackShown: boolean; onClose: () => void };

export function ThreadView({ own, isBackShown, onClose }: ThreadProps) {
  const t = useText();
  const isPhone = useIsPhone();
  const { topic, root, posts, error, isLoading, target: soughtId } = useThread();
  const peers = useMembers((store) => store.here);
  const known = useTopic(topic);
  const readers = useReaders(known);
  const isReadOnly = useIsReadOnly(topic ?? "");
  const [answered, setAnswered] = useState<PostView | null>(null);
  const [limit, setLimit] = useState(ANSWERS_SHOWN);
  const [pickingId, setPickingId] = useState<string | null>(null);
  const singleKeys = useSettings((store) => store.settings.single_keys);
  const field = useRef<HTMLTextAreaElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const onScreen = useCallback(() => postsOnScreen(scroller.current), []);
  useLatePosts(known, onScreen);
  const me = useMe(own);
  const people = usePeople(posts, peers, me);
  useEffect(() => {
    setAnswered(null);
    setLimit(ANSWERS_SHOWN);
  }, [root]);
  // Beside a search the arrows go on through what was found.
  const isSearch = useView((store) => store.screen === "search");
  const isThere = posts.length > 0;
  useEffect(() => {
    const element = scroller.current;
    // The composer comes with the posts, and moves nothing by that.
    if (element === null || !isThere) return;
    let height = element.clientHeight;
    const observer = new ResizeObserver(() => {
      // The composer grows: the answers above it stay in sight.
      element.scrollTop += height - element.clientHeight;
      height = element.clientHeight;
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
    };
  }, [root, isThere]);
  useEffect(() => {
    if (isThere && !isSearch && !isTouch()) field.current?.focus();
  }, [root, isThere, isSearch]);
  // What was looked for is in sight, marked, and is answered.
  const soughtAt = posts.findIndex((post) => post.event.id === soughtId);
  useEffect(() => {
    const sought = useThread.getState().posts[soughtAt];
    if (sought === undefined || soughtAt === 0) return;
    setAnswered(sought);
    setLimit((known) => Math.max(known, soughtAt));
    const frame = requestAnimationFrame(() => {
      const article = scroller.current?.querySelector(`[data-id="${sought.event.id}"]`);
      article?.scrollIntoView({ block: "center" });
    });
    return () => {
      cancelAnimationFrame(frame);
    };
  }, [soughtAt, soughtId]);
  const reply = useCallback((post: PostView) => {
    setAnswered(post);
    field.current?.focus();
  }, []);
  if (topic === null || root === null) return null;
  const shown = posts.length > limit + 1 ? [...posts.slice(0, limit + 1)] : posts;
  const tree = treeOf(shown, root);
  const persons = new Set(posts.map((post) => post.event.pubkey)).size;
  const target = answered ?? tree?.post ?? null;
  const onKey = (event: KeyboardEvent<HTMLElement>) => {
    const { ctrlKey, metaKey, altKey, target: at } = event;
    const key = shortcutKey(event);
    if (ctrlKey || metaKey || altKey || !singleKeys || !isSelectedByKeys()) return;
    if (!(at instanceof HTMLElement) || at.tagName !== "ARTICLE") return;
    const post = posts.find((one) => one.event.id === at.dataset.id);
    if (post === undefined || post.deleted_at !== null) return;
    if (key === "r") reply(post);
    else if (key === "e") setPickingId(post.event.id);
    else if (key === "b") void toggleBookmark(topic, post);
    else return;
    event.preventDefault();
  };
  return (
    <section className="thread" aria-label={t.thread}>
      <header className="head">
        {isPhone ? (
          <BackButton onBack={onClose} />
        ) : isBackShown ? (
          <IconButton icon={ArrowLeft} label={t.back} onClick={onClose} />
        ) : null}
        <h2 className="title">{t.thread}</h2>
        <span className="head-remark ellipsis grow">
          {tree === null
            ? null
            : t.threadIn(
                isolated(known === undefined ? "" : titleOf(known)),
                persons,
                posts.length - 1,
              )}
        </span>
        {isBackShown ? null : <IconButton icon={X} label={t.close} onClick={onClose} />}
      </header>
      {isPhone ? <NodeNotice /> : null}
      <div
        ref={scroller}
        className="thread-scroll"
        data-arrows="6"
        tabIndex={0}
        role="group"
        aria-label={t.thread}
        onKeyDown={onKey}
      >
        {error === null ? null : <ErrorNotice error={error} />}
        {tree === null ? null : (
          <ul className="tree">
            <Branch
              node={tree}
              topic={topic}
              me={me}
              names={people.names}
              namesakes={people.namesakes}
              pickingId={pickingId}
              soughtId={soughtAt > 0 ? soughtId : null}
              onPick={setPickingId}
              onReply={reply}
            />
          </ul>
        )}
        {posts.length > shown.length ? (
          <Button
            onClick={() => {
              setLimit(limit + ANSWERS_SHOWN);
            }}
          >
            {t.showMoreReplies(posts.length - shown.length)}
          </Button>
        ) : null}
        {tree !== null && posts.length === 1 && !isLoading ? (
          <p className="thread-none">{t.noReplies}</p>
        ) : null}
      </div>
      {target === null || isReadOnly || isEarlier(target) ? null : (
        <Composer
          key={root}
          destination={{ topic, root }}
          replyTo={target.event.id}
          placeholder={t.replyToName(isolated(nameOf(target.author)))}
          remark={readers}
          isPrivate={known?.visibility === "private"}
          verb={t.reply}
          names={people.names}
          keys={people.keys}
          fieldRef={field}
          onPosted={() => {
            setAnswered(null);
          }}
          onEscape={() => {
            if (answered !== null) setAnswered(null);
          }}
          onUp={() => {
            const all = scroller.current?.querySelectorAll<HTMLElement>("article");
            moveFocus(all?.item(all.length - 1));
          }}
          onScroll={(key) => {
            if (scroller.current !== null) scrollBy(scroller.current, key);
          }}
        />
      )}
    </section>
  );
}

type BranchProps = {
  node: Node;
  topic: string;
  me: Me;
  names: readonly string[];
  namesakes: ReadonlySet<string>;
  pickingId: string | null;
  soughtId: string | null;
  onPick: (id: string | null) => void;
  onReply: (post: PostView) => void;
};

function Branch({ node, ...shared }: BranchProps) {
  const pending = useDeletions((store) => store.pending);
  const { post } = node;
  return (
    <li className={node.children.length > 0 ? "tree-node tree-parent" : "tree-node"}>
      <Post
        topic={shared.topic}
        post={post}
        own={shared.me}
        names={shared.names}
        isNamesake={shared.namesakes.has(post.event.pubkey)}
        isLeaving={pending.has(post.event.id)}
        answers={node.answers}
        isInThread
        isActive
        isFound={shared.soughtId === post.event.id}
        isPicking={shared.pickingId === post.event.id}
        onPick={shared.onPick}
        onReply={shared.onReply}
      />
      {node.children.length > 0 ? (
        <ul>
          {node.children.map((child) => (
            <Branch key={child.post.event.id} node={child} {...shared} />
          ))}
        </ul>
      ) : null}
    </li>
  );
}
