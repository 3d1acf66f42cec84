// Settings about files: the room that they take, what is fetched without asking, and what was forgotten.
import { useId, useState } from "react";
import { Button } from "../../components/Button";
import { FileName } from "../../components/files/FileName";
import { Name, NameKey } from "../../components/Name";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useRead } from "../../components/useRead";
import { isolated, nameOf } from "../../domain/names";
import { sizeOf } from "../../domain/files";
import { shortDay } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, FileUsage, ForgottenView } from "../../ipc/bindings";
import { attempt, showFilesOf } from "../../stores/files/files";
import { useRoom } from "../../stores/files/room";
import { useSettings } from "../../stores/app/settings";
import { Choice, Group, Restart, Switch, useIsFixed } from "./fields";

const CEILINGS = [1, 2, 5, 10, 20, 50, 100].map((gigabytes) => gigabytes * 1e9);
/** The choice that sets no quota, so that the files of private topics stay. */
const AUTOMATIC = "auto";
const PARTS = ["own", "kept", "private", "public", "preview"] as const;
/** Forgotten files listed at first, and with each press. */
const FORGOTTEN_PAGE = 50;

async function readFiles() {
  useRoom.setState({ usage: await ipc.fileUsage() });
  return { forgotten: await ipc.forgottenFiles(), shown: await ipc.shownAuthors() };
}

export function Files() {
  const text = useText();
  const usage = useRoom((store) => store.usage);
  const { value: lists, error, reload } = useRead(readFiles, []);
  return (
    <Group title={text.groups.files}>
      <Restart />
      {error === null ? null : <ErrorNotice error={error} />}
      {usage === null ? null : <Usage usage={usage} />}
      {ipc.isBrowser() ? null : <Configuration />}
      <Shown authors={lists?.shown ?? []} onChanged={reload} />
      {lists === null ? null : <Forgotten files={lists.forgotten} onChanged={reload} />}
    </Group>
  );
}

function Configuration() {
  const t = useText().files.settings;
  const { settings, change } = useSettings();
  const modes = (["auto", "private", "all", "asked"] as const).map((value) => ({
    value,
    label: t.modes[value],
    help: t.modeHelp[value],
  }));
  return (
    <>
      <Ceiling />
      <Choice
        label={t.fetch}
        value={settings.files_fetch}
        options={modes}
        configKey="files.fetch"
        onChange={(files_fetch) => void change({ files_fetch })}
      />
      <Switch
        label={t.carry}
        help={t.carryHelp}
        isOn={settings.files_carry}
        configKey="files.carry"
        onChange={(files_carry) => void change({ files_carry })}
      />
    </>
  );
}

function Usage({ usage }: { usage: FileUsage }) {
  const text = useText();
  const t = text.files.settings;
  const { bytes, ceiling_bytes: ceiling } = usage;
  return (
    <div className="setting">
      <h3 className="setting-label">{t.room}</h3>
      <p>{t.used(usage.files, sizeOf(bytes), ceiling === null ? null : sizeOf(ceiling))}</p>
      {ceiling === null ? null : (
        <progress className="meter meter-room" aria-label={t.room} value={bytes} max={ceiling} />
      )}
      <p className="help">
        {PARTS.map((part) => t.parts[part](sizeOf(usage[`${part}_bytes`]))).join(text.between)}
      </p>
      {usage.only_here === 0 ? null : <p className="help">{t.onlyHere(usage.only_here)}</p>}
      {usage.is_paused ? <Notice kind="warn">{t.paused}</Notice> : null}
      {usage.is_nearly_full ? (
        <Notice kind="warn">{ipc.isBrowser() ? t.nearlyFullOnNode : t.nearlyFull}</Notice>
      ) : null}
      {usage.has_last_copies_at_risk ? (
        <Notice kind="warn">{t.lastCopies(sizeOf(usage.last_copy_bytes))}</Notice>
      ) : null}
    </div>
  );
}

function Ceiling() {
  const text = useText();
  const t = text.files.settings;
  const id = useId();
  const { settings, change } = useSettings();
  const isFixed = useIsFixed("storage.files_bytes_max");
  const chosen = settings.files_bytes_max;
  const isDefault = settings.files_quota_is_default;
  const choose = (value: string) =>
    value === AUTOMATIC
      ? change({ files_quota_is_default: true })
      : change({ files_quota_is_default: false, files_bytes_max: Number(value) });
  const help = isDefault ? t.automaticHelp : chosen === 0 ? t.noCeilingHelp : t.ceilingHelp;
  // The configuration may hold any size.
  const sizes = [...new Set([...CEILINGS, chosen])].filter((size) => size > 0);
  return (
    <div className="setting">
      <label htmlFor={id} className="setting-label">
        {t.ceiling}
      </label>
      <select
        id={id}
        className="input text-size"
        value={isDefault ? AUTOMATIC : chosen}
        disabled={isFixed}
        aria-describedby={`${id}-help`}
        onChange={(event) => void choose(event.target.value)}
      >
        <option value={AUTOMATIC}>{t.automatic}</option>
        {sizes
          .sort((a, b) => a - b)
          .map((size) => (
            <option key={size} value={size}>
              {sizeOf(size)}
            </option>
          ))}
        <option value={0}>{t.noCeiling}</option>
      </select>
      <p id={`${id}-help`} className="help">
        {isFixed ? text.fixedByEnvironment : help}
      </p>
    </div>
  );
}

type ShownProps = { authors: readonly AuthorView[]; onChanged: () => Promise<void> };

function Shown({ authors, onChanged }: ShownProps) {
  const text = useText();
  const t = text.files.settings;
  if (authors.length === 0) return null;
  return (
    <div className="setting">
      <h3 className="setting-label">{t.shown}</h3>
      <p className="help">{t.shownHelp}</p>
      <ul>
        {authors.map((author) => (
          <li key={author.pubkey} className="person">
            <Name author={author} />
            <NameKey author={author} />
            <span className="grow" />
            <Button
              size="small"
              aria-label={text.files.of(text.undo, isolated(nameOf(author)))}
              onClick={() => void showFilesOf(author, false).then(onChanged)}
            >
              {text.undo}
            </Button>
          </li>
        ))}
      </ul>
    </div>
  );
}

type ForgottenProps = { files: readonly ForgottenView[]; onChanged: () => Promise<void> };

function Forgotten({ files, onChanged }: ForgottenProps) {
  const text = useText();
  const t = text.files.settings;
  const language = useLanguage();
  const [shown, setShown] = useState(FORGOTTEN_PAGE);
  const undo = ({ id }: ForgottenView) =>
    attempt(
      ({ notSaved }) => notSaved,
      () => ipc.unforgetFile(id),
    ).then(onChanged);
  return (
    <div className="setting">
      <h3 className="setting-label">{t.forgotten}</h3>
      <p className="help">{t.forgottenHelp}</p>
      {files.length === 0 ? <p className="setting-none">{t.noneForgotten}</p> : null}
      <ul>
        {files.slice(0, shown).map((file) => (
          <li key={file.id} className="person">
            <span className="grow">
              <FileName name={file.name} />
            </span>
            <time className="help" dateTime={file.at}>
              {shortDay(Date.parse(file.at), Date.now(), language)}
            </time>
            <Button
              size="small"
              aria-label={text.files.of(text.undo, isolated(file.name))}
              onClick={() => void undo(file)}
            >
              {text.undo}
            </Button>
          </li>
        ))}
      </ul>
      {files.length > shown ? (
        <Button
          size="small"
          onClick={() => {
            setShown(shown + FORGOTTEN_PAGE);
          }}
        >
          {text.files.older}
        </Button>
      ) : null}
    </div>
  );
}
