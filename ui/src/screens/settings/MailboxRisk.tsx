// What a mailbox means for a line of the checklist that is still open.
import { areWiped } from "../../domain/checklist";
import { pauseOf } from "../../domain/mailbox";
import { useText } from "../../i18n";
import type { ChecklistLine } from "../../ipc/bindings";
import { useDevices } from "../../stores/devices/devices";
import { useTopic } from "../../stores/topics/topics";

export function MailboxRisk({ line }: { line: ChecklistLine }) {
  const p = useText().mailbox.theft;
  const isPaused = pauseOf(useTopic(line.topic_id)?.mailbox) !== null;
  const isWiped = useDevices(({ view }) => view !== null && areWiped(view.checklist));
  if (line.has_mailbox !== true) return null;
  return (
    <p className="checklist-cure mailbox-risk">
      {isWiped ? null : p.risk} {isPaused && !isWiped ? p.paused : null} {p.skipped}
    </p>
  );
}
