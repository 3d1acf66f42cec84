// The head of the topic on screen: picture, name, who is online, and tools. It opens the panel.
import { useState, type ReactNode } from "react";
import {
  ArrowLeft,
  Ellipsis,
  FolderDown,
  Images,
  Lock,
  PanelRight,
  Search,
  TableProperties,
} from "lucide-react";
import { IconButton } from "../../components/Button";
import { Menu } from "../../components/Menu";
import { NameKey } from "../../components/Name";
import { TopicPicture } from "../../components/TopicPicture";
import { groupOf, isNotLetIn } from "../../domain/groups";
import { titleOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import { isBrowser } from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useHasNamesake } from "../../stores/people/contacts";
import { useIsPhone } from "../../stores/app/device";
import { useEntry } from "../../stores/entries/entry";
import { useHasEntries } from "../../components/useHasEntries";
import { useSearch } from "../../stores/posts/search";
import { useView, type Tab } from "../../stores/app/view";
import { useAsOf } from "../browsers/NodeNotice";
import { ListButton } from "./ListButton";
import { headerMenu } from "./topicMenu";
import { WhoIsOnline } from "./Whereabouts";

const kindOf = ({ talk }: TopicView, t: Text) =>
  talk === undefined ? t.private.title : t.inbox.directMessage;

export function TopicHeader({ topic }: { topic: TopicView }) {
  const t = useText();
  const tab = useView((store) => store.tab);
  const isPanelOpen = useView(
    (store) => store.isPanelOpen && !store.isInboxOpen && !store.isThreadOpen,
  );
  const isPhone = useIsPhone();
  const isEntry = useEntry((entry) => entry.topic === topic.id && entry.key !== null);
  const togglePanel = () => {
    const view = useView.getState();
    // An open thread has the panel's place.
    if (view.isThreadOpen) view.setThread(false);
    view.setPanel(!isPanelOpen);
  };
  if (isNotLetIn(topic)) {
    return (
      <header className="head head-topic" data-arrows="1">
        <ListButton />
        <Title topic={topic} remark={kindOf(topic, t)} />
        <More topic={topic} />
      </header>
    );
  }
  const remarks = {
    timeline: <WhoIsOnline topic={topic} />,
    entries: t.entriesTab,
    connection: t.connection,
  };
  return (
    <header className="head head-topic" data-arrows="1">
      <ListButton />
      {tab === "timeline" ? null : <BackToPosts />}
      <Title topic={topic} remark={remarks[tab]} onPress={togglePanel} />
      <SearchButton topic={topic.id} />
      {isPhone ? null : <More topic={topic} />}
      {isPhone && tab !== "connection" ? null : (
        <IconButton
          icon={PanelRight}
          label={panelName(tab, isEntry, t)}
          isOn={isPanelOpen}
          onClick={togglePanel}
        />
      )}
    </header>
  );
}

/** The head of a topic that was left. It has no panel, so the ways to its files and entries are here. */
export function LeftHeader({ topic, onGallery }: { topic: TopicView; onGallery: () => void }) {
  const t = useText();
  const { id } = topic;
  const isAtEntries = useView((store) => store.tab === "entries");
  const hasEntries = useHasEntries(id);
  return (
    <header className="head head-topic" data-arrows="1">
      <ListButton />
      {isAtEntries ? <BackToPosts /> : null}
      <Title topic={topic} remark={isAtEntries ? t.entriesTab : kindOf(topic, t)} />
      <IconButton icon={Images} label={t.files.title} onClick={onGallery} />
      {isBrowser() ? null : (
        <IconButton
          icon={FolderDown}
          label={t.export.do}
          onClick={() => {
            useView.getState().setOverlay({ kind: "export", topic: id });
          }}
        />
      )}
      {hasEntries && !isAtEntries ? (
        <IconButton
          icon={TableProperties}
          label={t.entriesTab}
          onClick={() => {
            useView.getState().openTab("entries");
          }}
        />
      ) : null}
      <SearchButton topic={id} />
    </header>
  );
}

/** A phone has its own way back. */
function BackToPosts() {
  const t = useText();
  return useIsPhone() ? null : (
    <IconButton
      icon={ArrowLeft}
      className="head-back"
      label={t.frame.backToPosts}
      onClick={() => {
        useView.getState().openTab("timeline");
      }}
    />
  );
}

type TitleProps = { topic: TopicView; remark: ReactNode; onPress?: () => void };

function Title({ topic, remark, onPress }: TitleProps) {
  const t = useText();
  const asOf = useAsOf();
  const { talk } = topic;
  const isNamesake = useHasNamesake(talk?.with.pubkey);
  const title = titleOf(topic);
  const hasLock = groupOf(topic) === "private";
  const name = (
    <bdi className="ellipsis" title={title}>
      {title}
    </bdi>
  );
  return (
    <div className="head-title">
      <TopicPicture topic={topic} size={36} />
      <div className="grow">
        <h1 className="heading">
          {hasLock ? <span className="hidden-text">{t.private.title}</span> : null}
          {onPress === undefined ? (
            name
          ) : (
            <button type="button" className="head-open" onClick={onPress}>
              {name}
            </button>
          )}
          {hasLock ? <Lock size={14} strokeWidth={2} aria-hidden="true" /> : null}
          {talk !== undefined && isNamesake ? <NameKey author={talk.with} /> : null}
        </h1>
        <p className="head-status ellipsis">{asOf ?? remark}</p>
      </div>
    </div>
  );
}

function SearchButton({ topic }: { topic: string }) {
  const t = useText();
  return (
    <IconButton
      icon={Search}
      label={t.searchHere}
      onClick={() => {
        useSearch.getState().setTopic(topic);
        useView.getState().openSearch();
      }}
    />
  );
}

export function More({ topic }: { topic: TopicView }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="anchor">
      <IconButton
        icon={Ellipsis}
        label={t.more}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => {
          setOpen(!isOpen);
        }}
      />
      {isOpen ? (
        <Menu
          label={t.more}
          items={headerMenu(topic, t)}
          onClose={() => {
            setOpen(false);
          }}
        />
      ) : null}
    </div>
  );
}

function panelName(tab: Tab, isEntry: boolean, t: Text): string {
  if (tab === "connection") return t.whatYouCanDo;
  return tab === "entries" && isEntry ? t.entries.panel : t.frame.details;
}
