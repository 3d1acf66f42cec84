// The foot of the panel: the ways to pictures, the mailbox, changes, the key-value store and Connection.
import { type ReactNode } from "react";
import {
  ArrowRightLeft,
  ChevronRight,
  Images,
  Mailbox,
  ScrollText,
  ShieldCheck,
  TableProperties,
  Timer,
  UserRound,
  Waypoints,
} from "lucide-react";
import { isOver } from "../../domain/groups";
import { canHaveMailbox, isOn } from "../../domain/mailbox";
import { isNotes, isolated, nameOf } from "../../domain/names";
import { canHaveTimer, daysOf } from "../../domain/timer";
import { useText, type Text } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { showPerson } from "../../stores/posts/actions";
import { useHasEntries } from "../../components/useHasEntries";
import { useIsPhone } from "../../stores/app/device";
import { useSettings } from "../../stores/app/settings";
import { invitesToCompare, useRosterOf } from "../../stores/private/roster";
import { useView } from "../../stores/app/view";

export function PanelLinks({ topic, onGallery }: { topic: TopicView; onGallery: () => void }) {
  const t = useText();
  const { id, talk } = topic;
  const { setOverlay, openTab } = useView.getState();
  const isGroup = topic.visibility === "private" && talk === undefined;
  // A phone has no menu in its header.
  const showsTimer = useIsPhone() && canHaveTimer(topic);
  const hasWords = invitesToCompare(useRosterOf(id)).length > 0;
  const hasMoved = topic.replaces?.state === "moved";
  return (
    <footer className="panel-links">
      <Link name="gallery" icon={Images} label={t.files.title} onOpen={onGallery} />
      {talk === undefined || isNotes(topic) ? null : (
        <Link
          name="person"
          icon={UserRound}
          label={t.person.open(isolated(nameOf(talk.with)))}
          onOpen={() => {
            showPerson(talk.with);
          }}
        />
      )}
      {showsTimer ? (
        <Link
          name="timer"
          icon={Timer}
          label={t.timer.title}
          remark={
            topic.timer === undefined ? t.timer.off : t.timer.time(daysOf(topic.timer.duration_ms))
          }
          onOpen={() => {
            setOverlay({ kind: "timer", topic: id });
          }}
        />
      ) : null}
      {canHaveMailbox(topic) ? (
        <Link
          name="mailbox"
          icon={Mailbox}
          label={t.mailbox.title}
          remark={isOn(topic.mailbox) ? t.mailbox.on : t.mailbox.off}
          onOpen={() => {
            setOverlay({ kind: "mailbox", topic: id });
          }}
        />
      ) : null}
      {isGroup ? (
        <Link
          name="changes"
          icon={ScrollText}
          label={t.private.whatChanged}
          onOpen={() => {
            setOverlay({ kind: "changes", topic: id });
          }}
        />
      ) : null}
      {isGroup && hasWords ? (
        <Link
          name="words"
          icon={ShieldCheck}
          label={t.private.invite.words}
          onOpen={() => {
            setOverlay({ kind: "words", topic: id });
          }}
        />
      ) : null}
      {topic.replaces === undefined ? null : (
        <Link
          name="move"
          icon={ArrowRightLeft}
          label={hasMoved ? t.moves.undo.link : t.moves.link}
          onOpen={() => {
            setOverlay({ kind: hasMoved ? "undo-move" : "move", topic: id });
          }}
        />
      )}
      {talk === undefined ? <EntriesLink topic={id} /> : null}
      <Link
        name="connection"
        icon={Waypoints}
        label={t.connection}
        remark={syncOf(topic, t)}
        onOpen={() => {
          openTab("connection");
        }}
      />
    </footer>
  );
}

function syncOf(topic: TopicView, { frame }: Text): string | null {
  if (isOver(topic) || topic.neighbours === 0 || topic.stalled !== null) return null;
  if (topic.state === "syncing") return frame.catchingUp;
  return topic.in_step.length > 0 ? frame.inStep : null;
}

/** Shown if the topic has an entry, or by a setting. */
function EntriesLink({ topic }: { topic: string }) {
  const t = useText();
  const isAlwaysShown = useSettings((store) => store.settings.show_entries);
  const hasEntries = useHasEntries(topic);
  const isOpen = useView((store) => store.tab === "entries");
  if (!hasEntries && !isAlwaysShown && !isOpen) return null;
  return (
    <Link
      name="entries"
      icon={TableProperties}
      label={t.entriesTab}
      isCurrent={isOpen}
      onOpen={() => {
        useView.getState().openTab("entries");
      }}
    />
  );
}

type LinkProps = {
  name: string;
  icon: typeof Images;
  label: string;
  remark?: ReactNode;
  isCurrent?: boolean;
  onOpen: () => void;
};

export function Link({ name, icon: Icon, label, remark, isCurrent, onOpen }: LinkProps) {
  return (
    <button
      type="button"
      id={`open-${name}`}
      className="row"
      aria-current={isCurrent === true ? "page" : undefined}
      onClick={onOpen}
    >
      <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
      <span className="grow ellipsis">{label}</span> <span className="row-remark">{remark}</span>
      <ChevronRight size={14} strokeWidth={2} aria-hidden="true" />
    </button>
  );
}
