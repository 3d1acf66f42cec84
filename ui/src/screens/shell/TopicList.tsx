// The topics at the left, with what is unread; the user and the state of the network at the bottom.
import { Bookmark, House, Inbox, Search, Settings, Smartphone, SquarePen } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { IconButton } from "../../components/Button";
import { Name } from "../../components/Name";
import { Mark } from "../../components/signs/Mark";
import { badge } from "../../domain/count";
import { groupOf, GROUPS } from "../../domain/groups";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView } from "../../ipc/bindings";
import { useIsPhone } from "../../stores/app/device";
import { useListedRequests } from "../../stores/private/requests";
import { useSearch } from "../../stores/posts/search";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import { useInboxCount } from "./counts";
import { LeftTopics } from "./LeftTopics";
import { NetworkWord } from "./NetworkWord";
import { Reminders } from "./Reminders";
import { RequestRow } from "./RequestRow";
import { TopicRow } from "./TopicRow";

export function TopicList({ own }: { own: AuthorView }) {
  const t = useText();
  const { topics, isLoaded, holdOrder } = useTopics();
  const requests = useListedRequests();
  const chosen = useView((store) => store.topic);
  const screen = useView((store) => store.screen);
  const isPhone = useIsPhone();
  const { setOverlay, openSearch } = useView.getState();
  const shown = screen === "topic" || screen === "search" ? chosen : null;
  const titles = {
    public: t.publicTopics,
    private: t.private.topics,
    talks: t.frame.talks,
    invites: t.private.invites,
  };
  return (
    <nav className="list" aria-label={t.topicsArea} tabIndex={-1} data-arrows="2">
      <div className="list-head">
        <span className="list-mark">
          <Mark size={isPhone ? 28 : 22} />
        </span>
        {isPhone ? (
          <>
            <div className="grow">
              <h1 className="list-brand">kukuri</h1>
              <NetworkWord />
            </div>
            <IconButton
              icon={Search}
              label={t.search}
              onClick={() => {
                useSearch.getState().setTopic(null);
                openSearch();
              }}
            />
          </>
        ) : (
          <span className="list-brand grow">kukuri</span>
        )}
        <IconButton
          icon={SquarePen}
          label={t.start.pencil}
          onClick={() => {
            setOverlay({ kind: "pencil" });
          }}
        />
      </div>
      {isPhone ? <NodeNotice /> : <Places />}
      <div
        className="list-scroll"
        onPointerEnter={() => {
          holdOrder(true);
        }}
        onPointerLeave={() => {
          holdOrder(false);
        }}
      >
        {GROUPS.map((group) => {
          const own = topics.filter((topic) => groupOf(topic) === group);
          const asking = group === "talks" ? requests : [];
          return own.length + asking.length > 0 ? (
            <section key={group} aria-labelledby={`list-${group}`}>
              <h2 id={`list-${group}`} className="section-title">
                {titles[group]}
              </h2>
              <ul>
                {asking.map((request) => (
                  <RequestRow key={request.id} request={request} />
                ))}
                {own.map((topic) => (
                  <TopicRow key={topic.id} topic={topic} isChosen={topic.id === shown} />
                ))}
              </ul>
            </section>
          ) : null;
        })}
        {isPhone && isLoaded && topics.length === 0 ? (
          <p className="empty">{t.start.nothingYetMore}</p>
        ) : null}
        <LeftTopics chosen={shown} />
        {isPhone ? <BookmarksRow /> : null}
      </div>
      <Reminders />
      {isPhone ? null : <Own own={own} />}
    </nav>
  );
}

/** The palette, Home, the inbox and the bookmarks. A phone has its tab bar instead. */
function Places() {
  const t = useText();
  const screen = useView((store) => store.screen);
  const isInboxOpen = useView((store) => store.isInboxOpen);
  const news = useInboxCount();
  const { setOverlay, setInbox, openHome } = useView.getState();
  return (
    <>
      {" "}
      <button
        type="button"
        className="go-to"
        onClick={() => {
          setOverlay({ kind: "palette" });
        }}
      >
        <Search size={16} strokeWidth={1.75} aria-hidden="true" />
        <span className="grow">{t.goTo}</span>
        <kbd>Ctrl K</kbd>
      </button>
      <ul className="list-places">
        <li>
          <button
            type="button"
            className="row"
            aria-current={screen === "home" ? "page" : undefined}
            onClick={openHome}
          >
            <House size={16} strokeWidth={1.75} aria-hidden="true" />
            <span className="grow">{t.home.title}</span>
          </button>
        </li>
        <li>
          <button
            type="button"
            className={news > 0 ? "row row-unread" : "row"}
            aria-expanded={isInboxOpen}
            onClick={() => {
              setInbox(!isInboxOpen);
            }}
          >
            <Inbox size={16} strokeWidth={1.75} aria-hidden="true" />
            <span className="grow">{t.inbox.title}</span>
            {news === 0 ? null : (
              <span className="count">
                <span aria-hidden="true">{badge(news)}</span>
                <span className="hidden-text">{t.inbox.news(news)}</span>
              </span>
            )}
          </button>
        </li>
        <li>
          <BookmarksRow />
        </li>
      </ul>
    </>
  );
}

function BookmarksRow() {
  const t = useText();
  const screen = useView((store) => store.screen);
  const { openBookmarks } = useView.getState();
  return (
    <button
      type="button"
      className="row"
      aria-current={screen === "bookmarks" ? "page" : undefined}
      onClick={openBookmarks}
    >
      <Bookmark size={16} strokeWidth={1.75} aria-hidden="true" />
      <span className="grow">{t.bookmarks.title}</span>
    </button>
  );
}

function Own({ own }: { own: AuthorView }) {
  const t = useText();
  const { openSettings, setOverlay } = useView.getState();
  return (
    <div className="list-own">
      <Avatar pubkey={own.pubkey} size={32} />
      <div className="grow">
        <Name author={own} />
        <NetworkWord />
      </div>
      {ipc.can("web.add") ? (
        <IconButton
          icon={Smartphone}
          className="list-phone"
          label={t.browsers.title}
          onClick={() => {
            setOverlay({ kind: "browsers" });
          }}
        />
      ) : null}
      <IconButton
        icon={Settings}
        label={t.settings}
        onClick={() => {
          openSettings();
        }}
      />
    </div>
  );
}
