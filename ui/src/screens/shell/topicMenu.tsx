// The items of a topic's menus: in its row of the list, and in its header.
import {
  ArrowDown,
  ArrowUp,
  Bell,
  BellOff,
  CheckCheck,
  Copy,
  FolderDown,
  Keyboard,
  KeyRound,
  LogOut,
  Mailbox,
  MessageSquareDot,
  Pencil,
  Pin,
  PinOff,
  ScrollText,
  Timer,
  Type,
  UserPlus,
} from "lucide-react";
import { copyText } from "../../components/clipboard";
import type { MenuEntry, MenuItem } from "../../components/Menu";
import { unreadIn } from "../../domain/first-messages";
import { groupOf, isMember, takesInvites } from "../../domain/groups";
import { canHaveMailbox } from "../../domain/mailbox";
import { isNotes, nameToCopy } from "../../domain/names";
import { canHaveTimer } from "../../domain/timer";
import type { Text } from "../../i18n";
import { isBrowser } from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { markTopicRead } from "../../stores/posts/actions";
import { isTouch } from "../../stores/app/device";
import { muteTopic, muteTopicFor } from "../../stores/topics/preferences";
import { isMovable, moved, useArrangement } from "../../stores/topics/arrangement";
import { useTopics } from "../../stores/topics/topics";
import { markTopicUnread } from "../../stores/topics/unread-marks";
import { useView, type Overlay } from "../../stores/app/view";
import { isOrdinaryMember, useRoster } from "../../stores/private/roster";

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;
const HOUR_MS = 3_600_000;
const MUTES_MS = [
  ["hour", HOUR_MS],
  ["eightHours", 8 * HOUR_MS],
  ["week", 7 * 24 * HOUR_MS],
] as const;

function item(key: string, label: string, Icon: typeof Pin, run: () => void): MenuItem {
  return { key, label, icon: <Icon {...ICON} />, run };
}

/** Leads to the durations of a mute. For a muted topic it says until when, and offers to unmute. */
export function muteItem({ id }: TopicView, t: Text): MenuEntry {
  const { muted, mutedUntil } = useArrangement.getState();
  const items = [
    ...MUTES_MS.map(([key, ms]) =>
      item(key, t.muteFor[key], BellOff, () => void muteTopicFor(id, ms)),
    ),
    item("always", t.muteFor.always, BellOff, () => void muteTopic(id, true)),
  ];
  const opener = { key: "mute", icon: <BellOff {...ICON} /> };
  if (!muted.includes(id)) return { ...opener, label: t.muteTopic, items };
  const until = mutedUntil?.[id];
  return {
    ...opener,
    label: until === undefined ? t.mutedAlways : t.mutedUntil(until, Date.now()),
    items: [item("unmute", t.unmuteTopic, Bell, () => void muteTopic(id, false)), ...items],
  };
}

const unreadItem = ({ id }: TopicView, t: Text) =>
  item("unread", t.reading.markUnread, MessageSquareDot, () => void markTopicUnread(id));

const opens = (overlay: Overlay) => () => {
  useView.getState().setOverlay(overlay);
};

/** Opens the dialog that renames the topic, or the person of a talk. */
export function askForName({ id, talk }: TopicView): void {
  useView
    .getState()
    .setOverlay(
      talk === undefined
        ? { kind: "rename", topic: id }
        : { kind: "rename-person", author: talk.with },
    );
}

function renameAndLeave(topic: TopicView, t: Text): MenuItem[] {
  const leave = item("leave", t.leaveTopic, LogOut, opens({ kind: "leave", topic: topic.id }));
  if (isNotes(topic)) return [{ ...leave, isDanger: true }];
  return [
    item("rename", t.frame.rename.forMe, Pencil, () => {
      askForName(topic);
    }),
    { ...leave, isDanger: true },
  ];
}

export function headerMenu(topic: TopicView, t: Text): MenuEntry[] {
  const open = (kind: "invite" | "changes" | "new-key" | "mailbox" | "timer") =>
    opens({ kind, topic: topic.id });
  const items: MenuItem[] = [];
  if (takesInvites(topic)) {
    if (!isOrdinaryMember(useRoster.getState().rosters[topic.id]))
      items.push(item("invite", t.private.inviteSomebody, UserPlus, open("invite")));
    items.push(item("changes", t.private.changes, ScrollText, open("changes")));
  }
  if (takesInvites(topic) && useRoster.getState().rosters[topic.id]?.access === "admin") {
    items.push(item("title", t.frame.shared.edit, Type, opens({ kind: "title", topic: topic.id })));
  }
  if (isMember(topic)) items.push(item("key", t.private.newKey, KeyRound, open("new-key")));
  if (canHaveTimer(topic)) items.push(item("timer", t.timer.title, Timer, open("timer")));
  if (canHaveMailbox(topic)) items.push(item("mailbox", t.mailbox.title, Mailbox, open("mailbox")));
  if (!isBrowser())
    items.push(item("export", t.export.do, FolderDown, opens({ kind: "export", topic: topic.id })));
  if (!isTouch())
    items.push(item("keys", t.frame.shortcuts, Keyboard, opens({ kind: "shortcuts" })));
  return [...items, muteItem(topic, t), unreadItem(topic, t), ...renameAndLeave(topic, t)];
}

function move(topic: TopicView, by: number): void {
  const { topics } = useTopics.getState();
  const arrangement = useArrangement.getState();
  const isBeside = (other: TopicView) => groupOf(other) === groupOf(topic);
  const idsOf = (some: readonly TopicView[]) => some.map((one) => one.id);
  const beside = moved(idsOf(topics.filter(isBeside)), topic.id, by, arrangement.pinned);
  arrangement.setOrder([...beside, ...idsOf(topics.filter((other) => !isBeside(other)))]);
}

export function rowMenu(topic: TopicView, t: Text): MenuEntry[] {
  const { id } = topic;
  const arrangement = useArrangement.getState();
  const isPinned = arrangement.pinned.includes(id);
  const items: MenuEntry[] = [
    item("pin", isPinned ? t.unpin : t.pin, isPinned ? PinOff : Pin, () => {
      arrangement.pin(id, !isPinned);
    }),
  ];
  if (topic.unread > 0 || topic.is_marked_unread === true) {
    items.push(item("read", t.reading.markRead, CheckCheck, () => void markTopicRead(id)));
  } else if (unreadIn(topic) === 0) {
    items.push(unreadItem(topic, t));
  }
  if (isMovable(topic, arrangement)) {
    items.push(
      item("up", t.moveUp, ArrowUp, () => {
        move(topic, -1);
      }),
      item("down", t.moveDown, ArrowDown, () => {
        move(topic, 1);
      }),
    );
  }
  items.push(
    muteItem(topic, t),
    item("copy", t.copyName, Copy, () => void copyText(nameToCopy(topic))),
  );
  return [...items, ...renameAndLeave(topic, t)];
}
