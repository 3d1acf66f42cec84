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
  Pencil,
  Pin,
  PinOff,
  ScrollText,
  Timer,
  Type,
  UserPlus,
} from "lucide-react";
import { copyText } from "../../components/clipboard";
import type { MenuItem } from "../../components/Menu";
import { groupOf, isMember, takesInvites } from "../../domain/groups";
import { canHaveMailbox } from "../../domain/mailbox";
import { isNotes, originalTitleOf, titleOf } from "../../domain/names";
import { canHaveTimer } from "../../domain/timer";
import type { Text } from "../../i18n";
import { isBrowser } from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { markTopicRead } from "../../stores/posts/actions";
import { isTouch } from "../../stores/app/device";
import { muteTopic } from "../../stores/topics/preferences";
import { isMovable, moved, useArrangement } from "../../stores/topics/arrangement";
import { useRoster } from "../../stores/private/roster";
import { useTopics } from "../../stores/topics/topics";
import { useView, type Overlay } from "../../stores/app/view";
import { isOrdinaryMember, useRoster } from "../../stores/private/roster";

function item(key: string, label: string, Icon: typeof Pin, run: () => void): MenuItem {
  return { key, label, icon: <Icon size={16} strokeWidth={1.75} aria-hidden="true" />, run };
}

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

export function headerMenu(topic: TopicView, t: Text): MenuItem[] {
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
  return [...items, ...renameAndLeave(topic, t)];
}

function move(topic: TopicView, by: number): void {
  const { topics } = useTopics.getState();
  const arrangement = useArrangement.getState();
  const isBeside = (other: TopicView) => groupOf(other) === groupOf(topic);
  const idsOf = (some: readonly TopicView[]) => some.map((one) => one.id);
  const beside = moved(idsOf(topics.filter(isBeside)), topic.id, by, arrangement.pinned);
  arrangement.setOrder([...beside, ...idsOf(topics.filter((other) => !isBeside(other)))]);
}

export function rowMenu(topic: TopicView, t: Text): MenuItem[] {
  const { id } = topic;
  const arrangement = useArrangement.getState();
  const [isPinned, isMuted] = [arrangement.pinned.includes(id), arrangement.muted.includes(id)];
  const items = [
    item("pin", isPinned ? t.unpin : t.pin, isPinned ? PinOff : Pin, () => {
      arrangement.pin(id, !isPinned);
    }),
  ];
  if (topic.unread > 0) {
    items.push(item("read", t.reading.markRead, CheckCheck, () => void markTopicRead(id)));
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
    item("mute", isMuted ? t.unmuteTopic : t.muteTopic, isMuted ? Bell : BellOff, () => {
      void muteTopic(id, !isMuted);
    }),
    // Others know it by its original name.
    item("copy", t.copyName, Copy, () => void copyText(originalTitleOf(topic) ?? titleOf(topic))),
  );
  return [...items, ...renameAndLeave(topic, t)];
}
