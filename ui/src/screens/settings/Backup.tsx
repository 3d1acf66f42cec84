// The last backup with its age, a new one, and the automatic ones.
import { useState, type ReactNode } from "react";
import { Archive } from "lucide-react";
import { Button } from "../../components/Button";
import { FileField } from "../../components/FileField";
import { Form } from "../../components/Form";
import { ErrorNotice, Notice } from "../../components/Notice";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { useOperation } from "../../components/useOperation";
import { usePoll } from "../../components/usePoll";
import { useRead } from "../../components/useRead";
import { Working } from "../../components/Working";
import { isolated } from "../../domain/names";
import { daysSince, moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AutoBackupView, KeyKind } from "../../ipc/bindings";
import { useBackups } from "../../stores/devices/backups";
import { useDevices } from "../../stores/devices/devices";
import { useToasts } from "../../stores/app/toasts";
import { BackupFiles } from "../files/BackupFiles";
import { AutoBackups } from "./AutoBackups";
import { CheckBackup } from "./CheckBackup";
import { Loading } from "./Loading";
import { useBackupPassphrase } from "./useBackupPassphrase";

/** From this age on a backup is told in ochre. */
const OLD_DAYS = 30;

const KEYS: readonly KeyKind[] = ["member", "owner"];

/** How often the state of automatic backups is read while they are on. */
const AUTO_POLL_MS = 2_000;

/** `children` stand below it, once it has its height. */
export function Backup({ children }: { children: ReactNode }) {
  const { value: auto, at, reload } = useRead(ipc.autoBackups, []);
  usePoll(auto !== null, AUTO_POLL_MS, reload);
  // A backup from before a pairing is outdated.
  const pairedAt = useDevices(({ view }) => view?.paired_at);
  const after = [pairedAt, auto?.folder, auto?.made_at, auto?.is_complete];
  // After a failure here, making a backup tells what is wrong.
  const last = useRead(readBackups, [], { after });
  if (at === 0 || (last.value === null && last.error === null)) return <Loading />;
  return (
    <>
      <LastBackup auto={auto} value={last.value} reload={last.reload} />
      <AutoBackups auto={auto} onChange={reload} />
      <CheckBackup suggested={auto?.folder ?? ""} />
      {children}
    </>
  );
}

async function readBackups() {
  const [backups] = await Promise.all([ipc.backups(), useBackups.getState().load()]);
  return {
    backups,
    lacks: backups.last && (await ipc.backupLacks(Date.parse(backups.last.made_at))),
  };
}

type LastBackupProps = {
  auto: AutoBackupView | null;
  value: Awaited<ReturnType<typeof readBackups>> | null;
  reload: () => Promise<void>;
};

function LastBackup({ auto, value, reload }: LastBackupProps) {
  const t = useText();
  const language = useLanguage();
  const [isMaking, setMaking] = useState(false);
  const { backups, lacks } = value ?? { backups: null, lacks: null };
  const last = backups?.last ?? null;
  const madeAt = last === null ? null : Date.parse(last.made_at);
  const age = madeAt === null ? 0 : daysSince(madeAt, Date.now());
  return (
    <section className="setting" aria-labelledby="backup-title">
      <h3 id="backup-title" className="setting-label">
        {t.devices.backup}{" "}
        {last === null ? null : (
          <span className={age >= OLD_DAYS ? "chip chip-warn" : "chip chip-neutral"}>
            {t.devices.old(age)}
          </span>
        )}
      </h3>
      <div className="device">
        <span className="device-cloth">
          <Archive size={16} strokeWidth={1.75} aria-hidden="true" />
        </span>
        <div className="grow">
          {backups === null ? null : (
            <p className="backup-state">
              {last === null || madeAt === null
                ? t.devices.noBackup
                : t.devices.made(moment(madeAt, Date.now(), language), isolated(last.file))}
            </p>
          )}
          {lacks === null || lacks.posts + lacks.topics.length === 0 ? null : (
            <p className="backup-state">
              {t.devices.lacks(lacks.topics.map(isolated), lacks.posts)}
            </p>
          )}
          {KEYS.map((kind) => {
            const missing = last?.missing_keys.filter(({ key }) => key === kind) ?? [];
            return missing.length === 0 ? null : (
              <p key={kind} className="backup-state">
                {t.devices.lacksKey[kind](missing.map(({ topic }) => isolated(topic)))}
              </p>
            );
          })}
          <BackupFiles files={last?.files} />
          <p className="help">{t.devices.means}</p>
          <p className="help">{t.files.backup.help}</p>
        </div>
        {isMaking ? null : (
          <Button
            look="main"
            onClick={() => {
              setMaking(true);
            }}
          >
            {t.devices.make}
          </Button>
        )}
      </div>
      {auto === null && lacks?.has_new_device === true ? (
        <Notice kind="warn">{t.devices.outdated}</Notice>
      ) : null}
      {isMaking ? (
        <MakeBackup
          suggested={backups?.suggested ?? ""}
          onEnd={() => {
            setMaking(false);
            void reload();
          }}
        />
      ) : null}
    </section>
  );
}

type MakeBackupProps = { suggested: string; onEnd: () => void };

function MakeBackup({ suggested, onEnd }: MakeBackupProps) {
  const t = useText();
  const { isBusy, error, ask, forget } = useAsking();
  const { progress, run, cancel } = useOperation();
  const [file, setFile] = useState(suggested);
  const [hasAllFiles, setAllFiles] = useState(false);
  const isWeak = error?.problem.kind === "weak_passphrase";
  const isPartial = error?.problem.kind === "backup_without_others_files";
  const { passphrase, isRepeated, fields } = useBackupPassphrase(isWeak, forget);
  const make = async () => {
    if (!isRepeated()) return;
    const failed = await ask(async () => {
      await run(ipc.startBackup(file.trim(), passphrase, hasAllFiles).then(({ id }) => id));
      useToasts.getState().show({ kind: "done", text: (text) => text.devices.done });
    });
    if (failed === null || failed.code === "interrupted") onEnd();
  };
  return (
    <Form
      className="backup-form"
      onSubmit={() => {
        if (!isBusy) void make();
      }}
    >
      <FileField
        purpose="make"
        label={t.devices.file}
        value={file}
        autoFocus
        required
        help={t.devices.fileHelp}
        onText={setFile}
      />
      {fields}
      <Tick isOn={hasAllFiles} onChange={setAllFiles}>
        {t.files.backup.all}
      </Tick>
      {error === null || isWeak ? null : (
        <ErrorNotice error={error} title={isPartial ? t.devices.partlyMade : t.devices.notMade} />
      )}
      <div className="device-buttons">
        <Button look="main" type="submit" aria-busy={isBusy} disabled={passphrase === ""}>
          {t.devices.make}
        </Button>
        <Button
          onClick={() => {
            if (isBusy) cancel();
            else onEnd();
          }}
        >
          {t.cancel}
        </Button>
        {isBusy ? <Working progress={progress} /> : null}
      </div>
    </Form>
  );
}
