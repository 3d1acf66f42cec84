// Automatic backups: where they go, how the last one went, and the switch.
import { useEffect, useRef, useState } from "react";
import { CalendarClock } from "lucide-react";
import { Button } from "../../components/Button";
import { FileField } from "../../components/FileField";
import { Form } from "../../components/Form";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AutoBackupView } from "../../ipc/bindings";
import { useBackups } from "../../stores/devices/backups";
import { useTitles } from "../../stores/topics/topics";
import { useBackupPassphrase } from "./useBackupPassphrase";

/** The most topics that the warning of a missing backup names. */
const NAMED_MAX = 3;

type AutoBackupsProps = { auto: AutoBackupView | null; onChange: () => Promise<void> };

export function AutoBackups({ auto, onChange }: AutoBackupsProps) {
  const t = useText();
  const p = t.devices.auto;
  const language = useLanguage();
  const { isBusy, error, ask } = useAsking();
  const { unsaved, isChoosing, setChoosing } = useBackups();
  const title = useTitles();
  useEffect(
    () => () => {
      setChoosing(false);
    },
    [setChoosing],
  );
  const named = unsaved.slice(0, NAMED_MAX).map((name) => isolated(title(name)));
  const switchOff = async () => {
    await ipc.stopAutoBackups();
    await onChange();
  };
  const overdueDays = auto?.overdue_days ?? null;
  const failure = auto?.failure ?? null;
  return (
    <section className="setting" aria-labelledby="auto-backups-title">
      <h3 id="auto-backups-title" className="setting-label">
        {p.title}
      </h3>
      <div className="device">
        <span className="device-cloth">
          <CalendarClock size={16} strokeWidth={1.75} aria-hidden="true" />
        </span>
        <div className="grow">
          <p className="backup-state">{auto === null ? p.off : p.on(isolated(auto.folder))}</p>
          {auto === null || auto.is_complete || failure !== null ? null : (
            <p className="backup-state" role="status">
              {p.making}
            </p>
          )}
          <p className="help">{p.means}</p>
        </div>
        {isChoosing ? null : (
          <Button
            aria-busy={isBusy}
            onClick={() => {
              if (auto === null) setChoosing(true);
              else void ask(switchOff);
            }}
          >
            {auto === null ? p.switchOn : p.switchOff}
          </Button>
        )}
      </div>
      {unsaved.length === 0 ? null : (
        <Notice kind="warn">
          <p>{p.unsaved(named, unsaved.length - named.length)}</p>
          <div className="notice-actions">
            <DeclineBackups />
          </div>
        </Notice>
      )}
      {auto?.is_on_profile_disk === true ? <Notice kind="warn">{p.sameDisk}</Notice> : null}
      {auto?.earlier_folder === undefined ? null : (
        <Notice kind="info">{p.earlier(isolated(auto.earlier_folder))}</Notice>
      )}
      {overdueDays === null ? null : <Notice kind="warn">{p.overdue(overdueDays)}</Notice>}
      {failure === null ? null : (
        <Notice kind="warn">{p.failed(isolated(failure[language]))}</Notice>
      )}
      {error === null ? null : <ErrorNotice error={error} title={p.notOff} />}
      {isChoosing ? (
        <SwitchOn
          onEnd={() => {
            setChoosing(false);
            void onChange();
          }}
        />
      ) : null}
    </section>
  );
}

export function DeclineBackups() {
  const p = useText().devices.auto;
  const { isBusy, error, ask } = useAsking();
  return (
    <>
      <Button
        size="small"
        aria-busy={isBusy}
        onClick={() => void ask(useBackups.getState().decline)}
      >
        {p.decline}
      </Button>
      {error === null ? null : <ErrorNotice error={error} />}
    </>
  );
}

function SwitchOn({ onEnd }: { onEnd: () => void }) {
  const t = useText();
  const p = t.devices.auto;
  const { isBusy, error, ask, forget } = useAsking();
  const [folder, setFolder] = useState("");
  const isWeak = error?.problem.kind === "weak_passphrase";
  const { passphrase, isRepeated, fields } = useBackupPassphrase(isWeak, forget);
  const switchOn = async () => {
    await ipc.startAutoBackups(folder.trim(), passphrase);
    onEnd();
  };
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    form.current?.scrollIntoView({ block: "nearest" });
  }, []);
  return (
    <Form
      ref={form}
      className="backup-form"
      onSubmit={() => {
        if (isRepeated()) void ask(switchOn);
      }}
    >
      <FileField
        purpose="folder"
        label={p.folder}
        value={folder}
        autoFocus
        required
        help={p.folderHelp}
        onText={setFolder}
      />
      {fields}
      {error === null || isWeak ? null : <ErrorNotice error={error} title={p.notOn} />}
      <div className="device-buttons">
        <Button look="main" type="submit" aria-busy={isBusy} disabled={passphrase === ""}>
          {p.switchOn}
        </Button>
        <Button onClick={onEnd}>{t.cancel}</Button>
      </div>
    </Form>
  );
}
