// Reads a backup to see that it could be restored. This changes nothing.
import { useState } from "react";
import { Button } from "../../components/Button";
import { FileField } from "../../components/FileField";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { SecretField } from "../../components/SecretField";
import { useAsking } from "../../components/useAsking";
import { useOperation } from "../../components/useOperation";
import { Working } from "../../components/Working";
import { isolated } from "../../domain/names";
import { daysSince } from "../../domain/time";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { OpenedBackupView } from "../../ipc/bindings";
import { BackupFiles } from "../files/BackupFiles";

export function CheckBackup({ suggested }: { suggested: string }) {
  const t = useText();
  const p = t.devices.check;
  const [isOpen, setOpen] = useState(false);
  const [checked, setChecked] = useState<OpenedBackupView | null>(null);
  return (
    <section className="setting" aria-labelledby="check-backup-title">
      <h3 id="check-backup-title" className="setting-label">
        {p.title}
      </h3>
      <p className="help">{p.help}</p>
      {checked === null ? null : (
        <div role="status">
          <p className="backup-state">{p.works(isolated(checked.file))}</p>
          <p className="backup-state">
            {t.devices.holds(checked, daysSince(Date.parse(checked.made_at), Date.now()))}
          </p>
          <BackupFiles files={checked.files} />
        </div>
      )}
      {isOpen ? (
        <CheckForm
          suggested={suggested}
          onEnd={(backup) => {
            setChecked(backup);
            setOpen(false);
          }}
        />
      ) : (
        <div className="device-buttons">
          <Button
            onClick={() => {
              setChecked(null);
              setOpen(true);
            }}
          >
            {p.do}
          </Button>
        </div>
      )}
    </section>
  );
}

type CheckFormProps = { suggested: string; onEnd: (backup: OpenedBackupView | null) => void };

function CheckForm({ suggested, onEnd }: CheckFormProps) {
  const t = useText();
  const { isBusy, error, ask } = useAsking();
  const { progress, run, cancel } = useOperation();
  const [file, setFile] = useState(suggested);
  const [passphrase, setPassphrase] = useState("");
  const check = async () => {
    const failed = await ask(async () => {
      const result = await run(ipc.startBackupCheck(file.trim(), passphrase).then(({ id }) => id));
      onEnd(result.kind === "backup_check" ? result.backup : null);
    });
    if (failed?.code === "interrupted") onEnd(null);
  };
  return (
    <Form
      className="backup-form"
      onSubmit={() => {
        if (!isBusy) void check();
      }}
    >
      <FileField
        purpose="read"
        takesFolder
        label={t.devices.backupFile}
        value={file}
        autoFocus
        required
        onText={setFile}
      />
      <SecretField label={t.itsPassphrase} value={passphrase} onChange={setPassphrase} />
      {error === null ? null : <ErrorNotice error={error} title={t.devices.check.failed} />}
      <div className="device-buttons">
        <Button look="main" type="submit" aria-busy={isBusy} disabled={passphrase === ""}>
          {t.devices.check.do}
        </Button>
        <Button
          onClick={() => {
            if (isBusy) cancel();
            else onEnd(null);
          }}
        >
          {t.cancel}
        </Button>
        {isBusy ? <Working progress={progress} /> : null}
      </div>
    </Form>
  );
}
