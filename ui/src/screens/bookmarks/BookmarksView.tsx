// The posts that the user keeps, from all topics.
import { useEffect, useMemo, useState, type KeyboardEvent, type MouseEvent } from "react";
import { BookmarkX } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { isSelectedByKeys, moveFocus, shortcutKey } from "../../components/focus";
import { ReadFailed } from "../../components/Notice";
import { Divider } from "../../components/post/Divider";
import { Post } from "../../components/post/Post";
import { TopicName } from "../../components/TopicName";
import { isolated, nameOf } from "../../domain/names";
import { dayName, dayOf } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { AuthorView, BookmarkView, PostView } from "../../ipc/bindings";
import { itemKeyOf, removeBookmark, useBookmarks } from "../../stores/posts/bookmarks";
import { openThread, showInContext } from "../../stores/posts/navigation";
import { useSettings } from "../../stores/app/settings";
import { useTopics } from "../../stores/topics/topics";
import { NodeNotice } from "../browsers/NodeNotice";
import { ListButton } from "../shell/ListButton";
import { useMe, usePeople } from "../timeline/people";
import { Placeholders } from "../timeline/Placeholders";

const NOBODY: readonly never[] = [];

export function BookmarksView({ own }: { own: AuthorView }) {
  const t = useText();
  const language = useLanguage();
  const { items, hasMore, isLoaded, error } = useBookmarks();
  const { watch, retry, more } = useBookmarks.getState();
  const topics = useTopics((store) => store.topics);
  const singleKeys = useSettings((store) => store.settings.single_keys);
  const [pickingId, setPickingId] = useState<string | null>(null);
  const me = useMe(own);
  const posts = useMemo(
    () => items.flatMap((item) => (item.post === null ? [] : [item.post])),
    [items],
  );
  const people = usePeople(posts, NOBODY, me);
  const now = Date.now();
  useEffect(watch, [watch]);

  const isJoined = (id: string) => topics.some((topic) => topic.id === id);
  const onKey = (event: KeyboardEvent<HTMLElement>) => {
    const { target } = event;
    const key = shortcutKey(event);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (!(target instanceof HTMLElement) || target.tagName !== "ARTICLE") return;
    const item = items.find((one) => one.id === target.dataset.id);
    if (item === undefined) return;
    if (key === "Delete") remove(target, item);
    else if (item.post === null || !isJoined(item.topic_id)) return;
    else if (key === "Enter") showInContext(item.topic_id, item.post);
    else if (!singleKeys || !isSelectedByKeys()) return;
    else if (key === "b") remove(target, item);
    else if (key === "e") setPickingId(item.id);
    else if (key === "r" || key === "t") openThread(item.topic_id, item.post);
    else return;
    event.preventDefault();
  };

  return (
    <section className="home" aria-label={t.bookmarks.title}>
      <header className="head" data-arrows="1">
        <ListButton />
        <h1 className="heading">{t.bookmarks.title}</h1>
        <span className="head-remark ellipsis grow">{t.bookmarks.remark}</span>
      </header>
      <NodeNotice />
      {error === null ? null : <ReadFailed error={error} onAgain={() => void retry()} />}
      {!isLoaded ? (
        <Placeholders isShown={error === null} />
      ) : items.length === 0 ? (
        <div className="empty">
          <h2 className="heading">{t.bookmarks.emptyTitle}</h2>
          <p>{t.bookmarks.empty}</p>
        </div>
      ) : (
        <div className="home-scroll" data-arrows="3" onKeyDown={onKey}>
          <ul>
            {items.map((item, index) => {
              const at = Date.parse(item.at);
              const above = items[index - 1];
              const isNewDay =
                dayOf(at) !== dayOf(above === undefined ? now : Date.parse(above.at));
              return (
                <li key={itemKeyOf(item)}>
                  {isNewDay ? (
                    <Divider>{t.bookmarks.keptOn(dayName(at, now, language))}</Divider>
                  ) : null}
                  <div
                    className="bookmark"
                    onClick={(event) => {
                      if (item.post === null || !isJoined(item.topic_id)) return;
                      if (isOnText(event)) showInContext(item.topic_id, item.post);
                    }}
                  >
                    {item.post === null ? (
                      <Missing item={item} />
                    ) : (
                      <Post
                        topic={item.topic_id}
                        topicName={item.topic}
                        post={item.post}
                        own={me}
                        names={people.names}
                        isNamesake={people.namesakes.has(item.post.event.pubkey)}
                        isTopicShown
                        isActive
                        isPicking={pickingId === item.id}
                        onPick={setPickingId}
                        onReply={open}
                        onOpen={open}
                        {...(isJoined(item.topic_id) ? { onLocate: showInContext } : {})}
                      />
                    )}
                    <IconButton
                      icon={BookmarkX}
                      isSmall
                      label={
                        item.post === null
                          ? t.bookmarks.remove
                          : t.bookmarks.removeOf(isolated(nameOf(item.post.author)))
                      }
                      onClick={(event) => {
                        remove(event.currentTarget, item);
                      }}
                    />
                  </div>
                </li>
              );
            })}
          </ul>
          {hasMore ? (
            <div className="search-more">
              <Button onClick={() => void more()}>{t.showMore}</Button>
            </div>
          ) : null}
        </div>
      )}
    </section>
  );
}

/** Whether a click was meant for the post itself, and neither for a control nor to select words. */
function isOnText({ target, currentTarget }: MouseEvent): boolean {
  // React also reports the clicks in the post's menus, which stand elsewhere in the page.
  if (!(target instanceof Element) || !currentTarget.contains(target)) return false;
  const isControl = target.closest("a, button, input, video, [data-file], .post-edit") !== null;
  return !isControl && window.getSelection()?.isCollapsed !== false;
}

/** The same function for all posts, so that none is drawn anew. */
const open = (post: PostView) => {
  const { items } = useBookmarks.getState();
  const item = items.find((one) => one.id === post.event.id);
  if (item !== undefined) openThread(item.topic_id, post);
};

/** Removes a bookmark; the focus goes to the next one, or to the one before. */
function remove(from: HTMLElement, item: BookmarkView): void {
  const all = [...(from.closest("ul")?.querySelectorAll<HTMLElement>("article") ?? [])];
  const at = all.findIndex((article) => article.dataset.id === item.id);
  moveFocus(all[at + 1] ?? all[at - 1]);
  void removeBookmark(item.id);
}

/** A post that this device does not have: it is still to come, or expired. */
function Missing({ item }: { item: BookmarkView }) {
  const t = useText();
  return (
    <article className="post" tabIndex={0} data-id={item.id} aria-label={t.bookmarks.missing}>
      <div className="post-side" />
      <div className="post-body">
        <TopicName id={item.topic_id} name={item.topic} />
        <p className="post-deleted">{t.bookmarks.missing}</p>
      </div>
    </article>
  );
}
