// What others wrote for the user, beside any view: an item leads to its place, and the panel
// stays.
import { useEffect } from "react";
import { CheckCheck, X } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button, IconButton, Scope } from "../../components/Button";
import { isChosenByKeys, isSelectedByKeys, shortcutKey } from "../../components/focus";
import { Name } from "../../components/Name";
import { Doubtful } from "../../components/post/Doubtful";
import { ErrorNotice } from "../../components/Notice";
import { PlainText } from "../../components/PlainText";
import { TopicName } from "../../components/TopicName";
import { langOf } from "../../domain/language";
import { isolated } from "../../domain/names";
import { oneLineOf, textOf } from "../../domain/post";
import { shownReaction } from "../../domain/reactions";
import { clock, dayName, dayOf } from "../../domain/time";
import { useLanguage, useText, type Text } from "../../i18n";
import type { InboxItemView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { countNews, readNews, useCommunities } from "../../stores/topics/community";
import { useIsPhone } from "../../stores/app/device";
import {
  countNew,
  isOfFilter,
  itemKeyOf,
  useInbox,
  type InboxFilter,
} from "../../stores/posts/inbox";
import { readJoins } from "../../stores/private/joins";
import { openThread, showInContext } from "../../stores/posts/navigation";
import { useRequests } from "../../stores/private/requests";
import { useView } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import { NewsItem } from "../community/NewsItem";
import { KeyRequestNotices } from "../private/ConfirmKey";
import { Joined } from "./Joined";
import { Requests } from "./Requests";
import { MEMBERS } from "../../stores/app/queries";
import { useRead } from "../../components/useRead";

const FILTERS: readonly InboxFilter[] = ["all", "mention", "answer", "reaction", "request"];

export function InboxPanel({ onClose }: { onClose: () => void }) {
  const t = useText();
  const isPhone = useIsPhone();
  const language = useLanguage();
  const { items, filter, hasMore, isLoaded, error } = useInbox();
  const { setFilter, more, readAll, refresh } = useInbox.getState();
  useEffect(() => {
    refresh();
    useRequests.getState().refresh();
  }, [refresh]);
  const requests = useRequests((store) => store.requests);
  const hasRequests = (filter === "all" || filter === "request") && requests.length > 0;
  const own = useOwn()?.pubkey;
  // Older joins come with the older items.
  const oldest = hasMore ? (items.at(-1)?.at ?? "") : "";
  const joins = (useRead(readJoins, [], { on: MEMBERS }).value ?? []).filter(
    (join) =>
      filter === "all" && join.inviter === own && join.by.pubkey !== own && join.at >= oldest,
  );
  const communities = useCommunities();
  const ofHosts = filter === "all" ? communities.news : [];
  const shown = [...items.filter((item) => isOfFilter(item, filter)), ...joins, ...ofHosts].sort(
    (a, b) => Date.parse(b.at) - Date.parse(a.at),
  );
  const news =
    countNew({ items }) + countNews(communities) + requests.filter((one) => one.is_known).length;
  const now = Date.now();
  return (
    <>
      <header className="head">
        <h2 className="heading">{t.inbox.title}</h2>
        <span className="head-remark grow" role="status">
          {news === 0 ? "" : t.inbox.news(news)}
        </span>
        <IconButton
          icon={CheckCheck}
          label={t.inbox.readAll}
          onClick={() => {
            readAll();
            readNews(communities.news);
          }}
        />
        <IconButton icon={X} label={t.close} onClick={onClose} />
      </header>
      {isPhone ? <NodeNotice /> : null}
      <div className="search-scopes" role="group" aria-label={t.inbox.show}>
        {FILTERS.map((one) => (
          <Scope key={one} isOn={filter === one} onChoose={() => setFilter(one)}>
            {t.inbox.filters[one]}
          </Scope>
        ))}
      </div>
      <div className="inbox-scroll">
        {error === null ? null : <ErrorNotice error={error} />}
        <KeyRequestNotices />
        {hasRequests ? <Requests /> : null}
        {isLoaded && shown.length === 0 && !hasRequests ? (
          <p className="panel-remark">{t.inbox.empty}</p>
        ) : null}
        <ul>
          {shown.map((item, index) => {
            const at = Date.parse(item.at);
            const above = shown[index - 1];
            const isNewDay = dayOf(at) !== dayOf(above === undefined ? now : Date.parse(above.at));
            return (
              <li key={"post" in item ? itemKeyOf(item) : item.id}>
                {isNewDay ? <p className="inbox-day">{dayName(at, now, language)}</p> : null}
                {"post" in item ? (
                  <Item item={item} isNew={item.is_new} />
                ) : "newcomers" in item ? (
                  <NewsItem item={item} />
                ) : (
                  <Joined join={item} />
                )}
              </li>
            );
          })}
        </ul>
        {hasMore && filter !== "request" ? (
          <div className="search-more">
            <Button onClick={() => void more()}>{t.showMore}</Button>
          </div>
        ) : null}
      </div>
      <footer className="panel-foot">
        <p className="panel-foot-remark">{t.inbox.reactionsAreQuiet}</p>
      </footer>
    </>
  );
}

/** What somebody did, behind their name. */
function whatOf({ reason, others, post, reaction }: InboxItemView, t: Text): string {
  if (reason === "reaction") {
    return reaction === undefined
      ? t.inbox.reacted(others)
      : t.inbox.reactedWith(others, isolated(shownReaction(reaction)));
  }
  return reason === "quote" && textOf(post) === "" ? t.inbox.reposted : t.inbox.what[reason];
}

function Item({ item, isNew }: { item: InboxItemView; isNew: boolean }) {
  const t = useText();
  const language = useLanguage();
  const { topic_id: topic, post, by } = item;
  const at = Date.parse(item.at);
  const text = oneLineOf(post, t.files.counted);
  const read = () => {
    useInbox.getState().read([item]);
  };
  return (
    <button
      type="button"
      className="inbox-item"
      onClick={() => {
        read();
        showInContext(topic, post);
      }}
      onKeyDown={(event) => {
        if (event.ctrlKey || event.metaKey || event.altKey || !isChosenByKeys()) return;
        if (event.key === " ") read();
        else if (shortcutKey(event) === "r" && isSelectedByKeys()) {
          read();
          useView.getState().openTopic(topic);
          openThread(topic, post);
        } else return;
        event.preventDefault();
      }}
    >
      <Avatar pubkey={by.pubkey} size={28} />
      <span className="inbox-body">
        <span className="inbox-head">
          <span className="grow">
            <Name author={by} /> {whatOf(item, t)}
          </span>
          <time dateTime={item.at}>{clock(at, language)}</time>
        </span>
        <TopicName id={topic} name={item.topic} />
        <Doubtful post={post} />
        <span className="inbox-text" dir="auto" lang={langOf(text, language)}>
          <PlainText text={text} />
        </span>
      </span>
      {isNew ? <span className="inbox-new" role="img" aria-label={t.inbox.isNew} /> : null}
    </button>
  );
}
