// One topic in the list: its name, what is unread, who is there, and how it is arranged.
import { useEffect, useRef, useState } from "react";
import { ArrowDown, ArrowUp, Bell, BellOff, Copy, LogOut, Pencil, Pin, PinOff } from "lucide-react";
import { copyText } from "../../components/clipboard";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import type { MenuItem } from "../../components/Menu";
import { Presence } from "../../components/signs/Presence";
import { TopicIcon } from "../../components/signs/TopicIcon";
import { groupOf, isOver } from "../../domain/groups";
import { isolated } from "../../domain/names";
import { grouped } from "../../domain/time";
import { useText, type Text } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { inviterOf } from "../../stores/inviters";
import { useMentions } from "../../stores/mentions";
import { muteTopic } from "../../stores/preferences";
import { moved, useShelf } from "../../stores/shelf";
import { useTopics } from "../../stores/topics";
import { useView } from "../../stores/view";

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;

export function TopicRow({ topic, isChosen }: { topic: TopicView; isChosen: boolean }) {
  const t = useText();
  const { id, name } = topic;
  const mentions = useMentions((store) => store.byTopic[id]?.length ?? 0);
  const isPinned = useShelf((store) => store.pinned.includes(id));
  const isMuted = useShelf((store) => store.muted.includes(id));
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const row = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isChosen) row.current?.scrollIntoView({ block: "nearest" });
  }, [isChosen]);
  const isLoud = topic.unread > 0 && !isMuted;
  const isInvite = groupOf(topic) === "invites";
  return (
    <li>
      <button
        ref={row}
        type="button"
        className={`row${isLoud ? " row-unread" : ""}${isMuted ? " row-muted" : ""}`}
        aria-current={isChosen ? "page" : undefined}
        onClick={() => {
          useView.getState().openTopic(id);
        }}
        onContextMenu={(event) => {
          event.preventDefault();
          setMenuAt(pointOf(event));
        }}
      >
        <TopicIcon topic={topic} size={16} />
        <bdi className="ellipsis grow" title={name}>
          {name}
        </bdi>
        {isPinned ? <Pin {...ICON} size={12} aria-label={t.pinned} aria-hidden={false} /> : null}
        {isMuted ? <BellOff {...ICON} size={12} aria-label={t.quiet} aria-hidden={false} /> : null}
        <Unread unread={topic.unread} mentions={isMuted ? 0 : mentions} />
        {isInvite ? (
          <span className="row-waits ellipsis">
            {topic.standing === "waiting"
              ? t.private.waitsFor(inviterOf(topic.id))
              : t.private.ended}
          </span>
        ) : isOver(topic) ? null : (
          <Presence state={topic.state} others={topic.neighbours} />
        )}
      </button>
      {menuAt === null ? null : (
        <ContextMenu
          at={menuAt}
          label={isolated(name)}
          items={itemsOf(topic, isPinned, isMuted, t)}
          onClose={() => {
            setMenuAt(null);
          }}
        />
      )}
    </li>
  );
}

function Unread({ unread, mentions }: { unread: number; mentions: number }) {
  const t = useText();
  if (unread === 0 && mentions === 0) return null;
  return (
    <span className={mentions > 0 ? "count count-mention" : "count"}>
      <span aria-hidden="true">{mentions > 0 ? `@ ${grouped(mentions)}` : grouped(unread)}</span>
      <span className="hidden-text">
        {t.unreadCount(unread)}
        {mentions > 0 ? ` ${t.mentionCount(mentions)}` : ""}
      </span>
    </span>
  );
}

function itemsOf(topic: TopicView, isPinned: boolean, isMuted: boolean, t: Text): MenuItem[] {
  const { id, name } = topic;
  const { pin, setOrder } = useShelf.getState();
  const move = (by: number) => () => {
    const { topics } = useTopics.getState();
    const isBeside = (other: TopicView) => groupOf(other) === groupOf(topic);
    const idsOf = (some: readonly TopicView[]) => some.map((one) => one.id);
    const beside = moved(idsOf(topics.filter(isBeside)), id, by, useShelf.getState().pinned);
    setOrder([...beside, ...idsOf(topics.filter((other) => !isBeside(other)))]);
  };
  const rename: MenuItem = {
    key: "rename",
    label: t.private.rename.do,
    icon: <Pencil {...ICON} />,
    run: () => {
      useView.getState().setOverlay({ kind: "rename", topic: id });
    },
  };
  return [
    {
      key: "pin",
      label: isPinned ? t.unpin : t.pin,
      icon: isPinned ? <PinOff {...ICON} /> : <Pin {...ICON} />,
      run: () => {
        pin(id, !isPinned);
      },
    },
    { key: "up", label: t.moveUp, icon: <ArrowUp {...ICON} />, run: move(-1) },
    { key: "down", label: t.moveDown, icon: <ArrowDown {...ICON} />, run: move(1) },
    {
      key: "mute",
      label: isMuted ? t.unmuteTopic : t.muteTopic,
      icon: isMuted ? <Bell {...ICON} /> : <BellOff {...ICON} />,
      run: () => {
        void muteTopic(topic.id, !isMuted);
      },
    },
    {
      key: "copy",
      label: t.copyName,
      icon: <Copy {...ICON} />,
      run: () => void copyText(name),
    },
    ...(topic.visibility === "private" ? [rename] : []),
    {
      key: "leave",
      label: t.leaveTopic,
      icon: <LogOut {...ICON} />,
      isDanger: true,
      run: () => {
        useView.getState().setOverlay({ kind: "leave", topic: id });
      },
    },
  ];
}
