// Below the topic list: what the user must not forget before they close the lid.
import type { ReactNode } from "react";
import { HardDrive, Hourglass, KeyRound, TriangleAlert, type LucideIcon } from "lucide-react";
import { usePoll } from "../../components/usePoll";
import { urgentSteps } from "../../domain/checklist";
import { isolated, nameOf } from "../../domain/names";
import { sizeOf } from "../../domain/files";
import { useText } from "../../i18n";
import { useDevices } from "../../stores/devices/devices";
import { useKeyRequests } from "../../stores/private/key-requests";
import { useRoom } from "../../stores/files/room";
import { useTopicName, useTopics } from "../../stores/topics/topics";
import { useUndelivered } from "../../stores/private/undelivered";
import { useReminded, useUnheard } from "../../stores/private/unheard";
import { useView } from "../../stores/app/view";
import { BackupReminder } from "./BackupReminder";

/** No event tells that a member has heard. */
const ASK_MS = 5000;
/** A member who is connected hears at once. */
const ASK_SOON_MS = 1000;

export function Reminders() {
  const t = useText();
  const view = useDevices((store) => store.view);
  const topics = useReminded();
  const isConnected = useTopics((store) =>
    store.topics.some(
      ({ id, neighbours }) => neighbours > 0 && topics.some((one) => one.topic_id === id),
    ),
  );
  usePoll(topics.length > 0, isConnected ? ASK_SOON_MS : ASK_MS, useUnheard.getState().refresh);
  const steps = view === null ? 0 : urgentSteps(view.checklist);
  const aboutDevices =
    view?.is_removed === true || view?.checklist.is_locked_out === true
      ? t.devices.removedSign
      : steps > 0
        ? t.devices.checklist.sign(steps)
        : null;
  // A change in the mailbox arrives without this device.
  const waiting = topics.filter((one) => one.is_in_mailbox !== true);
  const [first] = waiting;
  const title = useTopicName(first?.topic_id ?? null);
  return (
    <div className="reminders" aria-live="polite">
      {aboutDevices === null ? null : (
        <Reminder icon={TriangleAlert} onClick={() => useView.getState().openSettings("devices")}>
          {aboutDevices}
        </Reminder>
      )}
      {first === undefined ? null : (
        <Reminder icon={Hourglass} onClick={() => useView.getState().openTopic(first.topic_id)}>
          {t.private.heard.sign(isolated(title || first.topic), waiting.length - 1)}
        </Reminder>
      )}
      <TopicWarnings />
      <KeyReminder />
      <RoomReminder />
      <BackupReminder />
    </div>
  );
}

/** Leads to the topics that have a warning about a removed device or a request. */
function TopicWarnings() {
  const { devices: p, moves } = useText();
  const device = useDevices(({ view }) => view?.checklist.still_in[0]);
  const dispute = useDevices(({ view }) => view?.checklist.disputes?.[0]);
  const request = useUndelivered((store) => store.requests[0]);
  const { sign } = request?.waits_for_safe_topic === true ? moves.requestWaits : p.sent;
  const warning = (topic: string, text: string) => (
    <Reminder icon={TriangleAlert} onClick={() => useView.getState().openTopic(topic)}>
      {text}
    </Reminder>
  );
  return (
    <>
      {device && warning(device.topic_id, p.stillIn.sign(isolated(device.topic)))}
      {dispute && warning(dispute.topic_id, p.dispute.sign(isolated(dispute.topic)))}
      {request && warning(request.topic_id, sign(isolated(nameOf(request.to))))}
    </>
  );
}

function KeyReminder() {
  const p = useText().newKeys.confirm;
  const request = useKeyRequests((store) => store.requests[0]);
  if (request === undefined) return null;
  return (
    <Reminder
      icon={KeyRound}
      onClick={() => useView.getState().setOverlay({ kind: "confirm-key", request })}
    >
      {p.sign(isolated(nameOf(request.person)), isolated(request.topic))}
    </Reminder>
  );
}

function RoomReminder() {
  const t = useText().files.settings;
  const usage = useRoom((store) => store.usage);
  if (usage === null) return null;
  if (!usage.is_paused && !usage.is_nearly_full && !usage.has_last_copies_at_risk) return null;
  return (
    <Reminder icon={HardDrive} onClick={() => useView.getState().openSettings("files")}>
      {usage.ceiling_bytes === null
        ? t.pausedSign
        : t.nearlyFullSign(sizeOf(usage.bytes), sizeOf(usage.ceiling_bytes))}
    </Reminder>
  );
}

type ReminderProps = { icon: LucideIcon; onClick: () => void; children: ReactNode };

function Reminder({ icon: Icon, onClick, children }: ReminderProps) {
  return (
    <button type="button" className="reminder" onClick={onClick}>
      <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
      {children}
    </button>
  );
}
