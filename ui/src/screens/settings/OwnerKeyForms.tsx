// An owner key goes into a file, and the file names or removes an admin.
import { useEffect, useId, useState } from "react";
import { Button } from "../../components/Button";
import { FileField } from "../../components/FileField";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { SecretField } from "../../components/SecretField";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf, shortNpub } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { MemberView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { useToasts } from "../../stores/app/toasts";
import { useUnheard } from "../../stores/private/unheard";
import { useBackupPassphrase } from "./useBackupPassphrase";

type FormProps = { topic: string; onEnd: () => void };

export function MoveOwnerKey({ topic, onEnd }: FormProps) {
  const t = useText();
  const p = t.devices.owner;
  const { isBusy, error, ask, forget } = useAsking();
  const [file, setFile] = useState("");
  const isWeak = error?.problem.kind === "weak_passphrase";
  const { passphrase, isRepeated, fields } = useBackupPassphrase(isWeak, forget);
  const move = async () => {
    await ipc.moveOwnerKey(topic, file, passphrase);
    useToasts.getState().show({ kind: "done", text: (text) => text.devices.owner.moved });
    onEnd();
  };
  return (
    <Form
      className="backup-form"
      onSubmit={() => {
        if (isRepeated()) void ask(move);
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
      <p className="owner-key-means">{p.moves}</p>
      {error === null || isWeak ? null : <ErrorNotice error={error} title={p.notMoved} />}
      <div className="device-buttons">
        <Button look="main" type="submit" aria-busy={isBusy}>
          {p.move}
        </Button>
        <Button onClick={onEnd}>{t.cancel}</Button>
      </div>
    </Form>
  );
}

/** This is no form element: Enter in a field must not remove anybody. */
export function UseOwnerKey({ topic, onEnd }: FormProps) {
  const t = useText();
  const p = t.devices.owner;
  const { admin, removal } = t.private;
  const own = useOwn();
  const group = useId();
  const { isBusy, error, ask, forget } = useAsking();
  const [file, setFile] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [chosen, setChosen] = useState<MemberView | null>(null);
  useEffect(() => void useRoster.getState().load(topic), [topic]);
  const others = useRosterOf(topic)?.members.filter(({ author }) => author.pubkey !== own?.pubkey);
  const name = chosen === null ? "" : isolated(nameOf(chosen.author));
  const removes = chosen?.role !== "member";
  const means = removes
    ? [removal.noPosts(name), removal.seen(name), removal.keeps(name)]
    : [admin.can(name), admin.cannot];
  const fileWrong = error === null ? undefined : p.fileWrong[error.code];
  const passphraseWrong = error === null ? undefined : p.passphraseWrong[error.code];
  const act = async ({ author }: MemberView) => {
    const what = removes ? "remove" : "name_admin";
    await ipc.withOwnerKey(topic, file, passphrase, what, author.pubkey);
    useToasts.getState().show({
      kind: "done",
      text: (text) => (removes ? text.private.removal.doneHere : text.private.admin.done)(name),
    });
    useUnheard.getState().refresh();
    await useRoster.getState().load(topic);
    onEnd();
  };
  return (
    <div className="backup-form">
      <FileField
        purpose="read"
        label={p.file}
        value={file}
        autoFocus
        isWrong={fileWrong !== undefined}
        help={fileWrong ?? p.borrowed}
        onText={(text) => {
          setFile(text);
          forget();
        }}
      />
      <SecretField
        label={t.itsPassphrase}
        value={passphrase}
        isWrong={passphraseWrong !== undefined}
        help={passphraseWrong ?? p.passphraseHelp}
        onChange={(text) => {
          setPassphrase(text);
          forget();
        }}
      />
      <fieldset>
        <legend className="setting-label">{p.whom}</legend>
        {others?.length === 0 ? <p className="owner-key-means">{p.nobody}</p> : null}
        {others?.map((member) => (
          <label key={member.author.pubkey} className="choice">
            <input
              type="radio"
              className="radio"
              name={group}
              checked={member.author.pubkey === chosen?.author.pubkey}
              onChange={() => {
                setChosen(member);
              }}
            />
            <span>
              {isolated(nameOf(member.author))}{" "}
              <span className="key">{shortNpub(member.author.npub)}</span>
              <span className="help">{t.private.roles[member.role]}</span>
            </span>
          </label>
        ))}
      </fieldset>
      {chosen === null ? null : (
        <ul className="owner-key-means">
          {means.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
      {error === null || (fileWrong ?? passphraseWrong) !== undefined ? null : (
        <ErrorNotice error={error} />
      )}
      <div className="device-buttons">
        <Button onClick={onEnd}>{t.cancel}</Button>
        {chosen === null ? null : (
          <Button
            look={removes ? "danger" : "main"}
            aria-busy={isBusy}
            onClick={() => void ask(() => act(chosen))}
          >
            {removes ? removal.remove(name) : admin.do}
          </Button>
        )}
      </div>
    </div>
  );
}
