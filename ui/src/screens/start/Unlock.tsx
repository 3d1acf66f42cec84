// The keys are in a sealed file: its passphrase is typed here.
import { useState } from "react";
import { KeyRound } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { SecretField } from "../../components/SecretField";
import { useText } from "../../i18n";
import { detailsOf } from "../../i18n/errors";
import type { AppError } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { ErrorWords } from "./ErrorWords";
import { StartOver } from "./StartOver";
import { Switches } from "./Switches";

type UnlockProps = { error: AppError; vault: string; passphraseFile: string | null };

export function Unlock({ error, vault, passphraseFile }: UnlockProps) {
  const t = useText();
  const { isBusy, failure, start, unlock } = useApp();
  const [typed, setTyped] = useState("");
  /** The failure that was there when the field was last changed: it is about the text before. */
  const [answered, setAnswered] = useState<AppError | null>(null);
  const [isForgotten, setForgotten] = useState(false);
  const isWrong = error.code === "wrong_passphrase" && answered !== error;
  const ofFile = passphraseFile !== null && error.code !== "missing_passphrase";
  return (
    <main className="blocked">
      <Switches />
      <Form
        className="blocked-card"
        onSubmit={() => {
          if (typed !== "") void unlock(typed);
        }}
      >
        <KeyRound className="blocked-keys" size={24} strokeWidth={1.75} aria-hidden="true" />
        <div role="alert">
          <h1 className="title">{ofFile ? t.passphraseFileFails : t.typePassphrase}</h1>
          <p>{t.vaultAt(vault)}</p>
          {passphraseFile === null ? null : <p>{t.passphraseReadFrom(passphraseFile)}</p>}
        </div>
        <SecretField
          label={t.passphrase}
          autoFocus
          value={typed}
          isWrong={isWrong}
          help={isWrong ? t.wrongPassphrase : t.blockedKept}
          onChange={(text) => {
            setTyped(text);
            setAnswered(error);
          }}
        />
        {failure === null ? null : <ErrorNotice error={failure} />}
        <div className="blocked-actions">
          <Button look="main" type="submit" aria-busy={isBusy}>
            {t.openKey}
          </Button>
          {passphraseFile === null ? null : (
            <Button onClick={() => void start()}>{t.tryAgain}</Button>
          )}
          <Button
            onClick={() => {
              setForgotten(true);
            }}
          >
            {t.desktop.forgot.open}
          </Button>
          <Button onClick={() => void copyText(detailsOf(error))}>{t.copyDetails}</Button>
        </div>
        <ErrorWords error={error} />
      </Form>
      {isForgotten ? (
        <StartOver
          onClose={() => {
            setForgotten(false);
          }}
        />
      ) : null}
    </main>
  );
}
