// A new profile whose keyring does not take its keys: a sealed file takes them instead.
import { useEffect, useRef, useState } from "react";
import { KeyRound } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { focusAfterPress } from "../../components/focus";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { NewPassphrase } from "../../components/SecretField";
import { useText } from "../../i18n";
import { detailsOf } from "../../i18n/errors";
import type { AppError } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { Switches } from "./Switches";

/** Fewest characters of a passphrase that somebody makes up, as Rust asks for. */
const PASSPHRASE_CHARS_MIN = 12;

export function KeepKeys({ error, passphraseFile }: { error: AppError; passphraseFile: string }) {
  const t = useText();
  const { isBusy, failure, start, keepInFile } = useApp();
  const [isOwn, setOwn] = useState(true);
  const [passphrase, setPassphrase] = useState("");
  const [isWeak, setWeak] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  useEffect(
    () => focusAfterPress(() => form.current?.querySelector<HTMLElement>("[type=password]")),
    [isOwn],
  );
  // The configuration asks for a file, so no keyring has refused.
  const isFileChosen = error.code === "missing_passphrase";
  const submit = () => {
    const isTooShort = isOwn && [...passphrase].length < PASSPHRASE_CHARS_MIN;
    setWeak(isTooShort);
    if (!isTooShort) void keepInFile(isOwn ? passphrase : null);
  };
  const choice = (own: boolean, label: string) => (
    <label className="choice">
      <input
        type="radio"
        name="key-file"
        checked={isOwn === own}
        onChange={() => {
          setOwn(own);
          setWeak(false);
        }}
      />
      <span className="setting-label">{label}</span>
    </label>
  );
  return (
    <main className="blocked">
      <Switches />
      <Form ref={form} className="blocked-card keep-keys" onSubmit={() => submit()}>
        <div className="keep-keys-why" role="alert">
          <KeyRound size={18} strokeWidth={1.75} aria-hidden="true" />
          <div className="grow">
            <h1 className="key-title">{isFileChosen ? t.desktop.keyFile : t.keyringRefuses}</h1>
            <p className="key-text">
              {isFileChosen ? t.desktop.keyFileMore : t.keyringRefusesMore}
            </p>
          </div>
          {isFileChosen ? null : (
            <Button size="small" aria-busy={isBusy} onClick={() => void start()}>
              {t.askAgain}
            </Button>
          )}
        </div>
        <div role="radiogroup" aria-label={t.whereToKeepKey}>
          <div className="keep-keys-way">
            {choice(true, t.ownPassphrase)}
            {isOwn ? (
              <NewPassphrase
                isLabelHidden
                value={passphrase}
                isWeak={isWeak}
                help={t.ownPassphraseMeans}
                onChange={(typed) => {
                  setPassphrase(typed);
                  setWeak(false);
                }}
              />
            ) : null}
          </div>
          <div className="keep-keys-way">
            {choice(false, t.madePassphrase)}
            <p className="help">{t.madePassphraseMeans(passphraseFile)}</p>
          </div>
        </div>
        {failure === null ? null : <ErrorNotice error={failure} />}
        <div className="blocked-actions">
          <Button look="main" type="submit" aria-busy={isBusy}>
            {t.openWithFile}
          </Button>
          <Button onClick={() => void copyText(detailsOf(error))}>{t.copyDetails}</Button>
        </div>
      </Form>
    </main>
  );
}
