// The head of the topic on screen: name, views, tools.
import { useState } from "react";
import {
  Ellipsis,
  KeyRound,
  LogOut,
  PanelLeft,
  PanelRight,
  Pencil,
  ScrollText,
  Search,
  UserPlus,
} from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { IconButton } from "../../components/Button";
import { Menu, type MenuItem } from "../../components/Menu";
import { Presence } from "../../components/signs/Presence";
import { TopicIcon } from "../../components/signs/TopicIcon";
import { headcountOf, personsOf } from "../../domain/headcount";
import { groupOf, isMember, isOver } from "../../domain/groups";
import { useText, type Text } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app";
import { useEntry } from "../../stores/entry";
import { useMembers } from "../../stores/members";
import { useSearch } from "../../stores/search";
import { useView, type Tab } from "../../stores/view";

export function TopicHeader({ topic }: { topic: TopicView }) {
  const t = useText();
  const { tab, isInboxOpen, openTab, setPanel, setOverlay } = useView();
  const isPanelOpen = useView((store) => store.isPanelOpen) && !isInboxOpen;
  const [isMenuOpen, setMenuOpen] = useState(false);
  const isEntry = useEntry((entry) => entry.topic === topic.id);
  // Of an invite that waits there is nothing to see yet.
  const isThere = groupOf(topic) !== "invites";
  const tabOf = (one: Tab, label: string) => (
    <button
      type="button"
      role="tab"
      id={`tab-${one}`}
      className="tab"
      aria-selected={tab === one}
      aria-controls="topic-view"
      onClick={() => {
        openTab(one);
      }}
    >
      {label}
      {one === "connection" && topic.neighbours === 0 && !isOver(topic) ? (
        <Presence state={topic.state} others={0} />
      ) : null}
    </button>
  );
  return (
    <header className="head head-topic" data-arrows="1">
      <Title topic={topic} />
      {isThere ? (
        <div className="tabs" role="tablist" aria-label={t.views}>
          {tabOf("timeline", t.timeline)}
          {tabOf("entries", t.entriesTab)}
          {tabOf("connection", t.connection)}
        </div>
      ) : null}
      <span className="grow" />
      <HereNow />
      {isThere ? <SearchButton topic={topic.id} /> : null}
      {isMember(topic) ? (
        <IconButton
          label={t.private.inviteSomebody}
          onClick={() => {
            setOverlay({ kind: "invite", topic: topic.id });
          }}
        >
          <UserPlus size={18} strokeWidth={1.75} />
        </IconButton>
      ) : null}
      <div className="anchor">
        <IconButton
          label={t.more}
          aria-haspopup="menu"
          aria-expanded={isMenuOpen}
          onClick={() => {
            setMenuOpen(!isMenuOpen);
          }}
        >
          <Ellipsis size={18} strokeWidth={1.75} />
        </IconButton>
        {isMenuOpen ? (
          <Menu
            label={t.more}
            items={itemsOf(topic, t)}
            onClose={() => {
              setMenuOpen(false);
            }}
          />
        ) : null}
      </div>
      {isThere ? (
        <IconButton
          label={panelName(tab, isEntry, t)}
          isOn={isPanelOpen}
          onClick={() => {
            setPanel(!isPanelOpen);
          }}
        >
          <PanelRight size={18} strokeWidth={1.75} />
        </IconButton>
      ) : null}
    </header>
  );
}

/** The head of a topic that was left, which has only its posts. */
export function LeftHeader({ topic }: { topic: TopicView }) {
  return (
    <header className="head head-topic" data-arrows="1">
      <Title topic={topic} />
      <span className="grow" />
      <SearchButton topic={topic.id} />
    </header>
  );
}

function Title({ topic }: { topic: TopicView }) {
  const t = useText();
  const isPrivate = topic.visibility === "private";
  return (
    <>
      <ListButton />
      <TopicIcon topic={topic} size={18} />
      <h1 className="heading ellipsis">
        {isPrivate ? <span className="hidden-text">{t.private.title}</span> : null}
        <bdi title={topic.name}>{topic.name}</bdi>
      </h1>
    </>
  );
}

function SearchButton({ topic }: { topic: string }) {
  const t = useText();
  return (
    <IconButton
      label={t.searchHere}
      onClick={() => {
        useSearch.getState().setTopic(topic);
        useView.getState().openSearch();
      }}
    >
      <Search size={18} strokeWidth={1.75} />
    </IconButton>
  );
}

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;

function itemsOf(topic: TopicView, t: Text): MenuItem[] {
  const { setOverlay } = useView.getState();
  const open = (kind: "changes" | "new-key" | "rename" | "leave") => () => {
    setOverlay({ kind, topic: topic.id });
  };
  const leave: MenuItem = {
    key: "leave",
    label: t.leaveTopic,
    icon: <LogOut {...ICON} />,
    isDanger: true,
    run: open("leave"),
  };
  const rename: MenuItem = {
    key: "rename",
    label: t.private.rename.do,
    icon: <Pencil {...ICON} />,
    run: open("rename"),
  };
  if (topic.visibility === "public") return [leave];
  if (!isMember(topic)) return [rename, leave];
  return [
    {
      key: "changes",
      label: t.private.changes,
      icon: <ScrollText {...ICON} />,
      run: open("changes"),
    },
    { key: "key", label: t.private.newKey, icon: <KeyRound {...ICON} />, run: open("new-key") },
    rename,
    leave,
  ];
}

function panelName(tab: Tab, isEntry: boolean, t: Text): string {
  if (tab === "connection") return t.whatYouCanDo;
  return tab === "entries" && isEntry ? t.entries.panel : t.members;
}

/** Opens the topic list where there is no room for it. */
export function ListButton() {
  const t = useText();
  const setList = useView((store) => store.setList);
  return (
    <IconButton
      className="list-button"
      label={t.toggleTopics}
      onClick={() => {
        setList(true);
      }}
    >
      <PanelLeft size={18} strokeWidth={1.75} />
    </IconButton>
  );
}

/** In a narrow window: up to three of those who are here. */
function HereNow() {
  const t = useText();
  const peers = useMembers((store) => store.here);
  const persons = personsOf(peers);
  const { people } = headcountOf(peers, useOwn()?.pubkey ?? null);
  if (persons.length === 0) return null;
  return (
    <span className="here-now">
      <span className="here-cloths">
        {persons
          .flatMap(({ author }) => (author ? [author] : []))
          .slice(0, 3)
          .map((author) => (
            <Avatar key={author.pubkey} pubkey={author.pubkey} size={20} />
          ))}
      </span>
      {t.here(people + 1)}
    </span>
  );
}
