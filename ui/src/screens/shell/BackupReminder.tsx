// Reminds of keys that no backup has, once somebody else depends on them. Only the window can make a backup.
import { ArchiveRestore } from "lucide-react";
import { LinkButton } from "../../components/Button";
import { usePoll } from "../../components/usePoll";
import { commandLine } from "../../domain/command";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import { useApp } from "../../stores/app/app";
import { useHasSheets } from "../../stores/app/device";
import { useView } from "../../stores/app/view";
import { useBackups } from "../../stores/devices/backups";
import { knownPeople, useContacts } from "../../stores/people/contacts";

/** No event tells of a backup that a command has made. */
const ASK_MS = 10_000;

export function BackupReminder() {
  const p = useText().devices.auto.reminder;
  const knowsSomebody = useContacts((store) => knownPeople(store.contacts).length > 0);
  const { unsaved, loadUnsaved, isPutOff, putOff } = useBackups();
  const isHandheld = useHasSheets();
  const profile = useApp(({ state }) =>
    state.stage === "ready" ? state.status.profile : "default",
  );
  const isDue = knowsSomebody && unsaved.length > 0;
  usePoll(isDue, ASK_MS, loadUnsaved);
  if (!isDue || isPutOff) return null;
  const setUp = () => {
    useView.getState().openSettings("devices");
    useBackups.getState().setChoosing(true);
  };
  return (
    <div className="reminder">
      <ArchiveRestore size={16} strokeWidth={1.75} aria-hidden="true" />
      <div>
        <p>{p.why}</p>
        {!ipc.isBrowser() ? null : isHandheld ? (
          <p>{p.fromPhone}</p>
        ) : (
          <p>
            {p.onComputer}
            <br />
            <code className="selectable">{commandLine(profile, "backup --auto FOLDER")}</code>
          </p>
        )}
        <div className="reminder-links">
          {ipc.isBrowser() ? null : <LinkButton onClick={setUp}>{p.setUp}</LinkButton>}
          <LinkButton onClick={putOff}>{p.putOff}</LinkButton>
        </div>
      </div>
    </div>
  );
}
