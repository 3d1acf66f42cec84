// What stands in the way of opening the profile, why, and what can be done. Nothing else is shown.
import { CircleAlert, KeyRound } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { useLanguage, useText } from "../../i18n";
import { detailsOf, meaningOf, remedyOf } from "../../i18n/errors";
import type { AppError, KeyStep } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { ErrorWords } from "./ErrorWords";
import { KeepKeys } from "./KeepKeys";
import { Switches } from "./Switches";
import { Unlock } from "./Unlock";

const ABOUT_KEYS = /vault|key|passphrase/;

/** What stands in the way, with the step that leads on where there is one. */
export function Blocked({ error, keys }: { error: AppError; keys: KeyStep | null }) {
  switch (keys?.kind) {
    case "keep_in_file":
      return <KeepKeys error={error} passphraseFile={keys.passphrase_file} />;
    case "type_passphrase":
      return <Unlock error={error} vault={keys.vault} passphraseFile={keys.passphrase_file} />;
    case undefined:
      return <Stopped error={error} />;
  }
}

function Stopped({ error }: { error: AppError }) {
  const t = useText();
  const language = useLanguage();
  const { isBusy, start } = useApp();
  const isAboutKeys = ABOUT_KEYS.test(error.code);
  const Icon = isAboutKeys ? KeyRound : CircleAlert;
  return (
    <main className="blocked">
      <Switches />
      <div className="blocked-card" role="alert">
        <Icon
          className={isAboutKeys ? "blocked-keys" : "blocked-broken"}
          size={24}
          strokeWidth={1.75}
          aria-hidden="true"
        />
        <h1 className="title">{meaningOf(error, language)}</h1>
        {error.remedy === null ? null : <p>{remedyOf(error, language)}</p>}
        {isAboutKeys ? <p>{t.blockedKept}</p> : null}
        <div className="blocked-actions">
          <Button look="main" aria-busy={isBusy} onClick={() => void start()}>
            {t.tryAgain}
          </Button>
          <Button onClick={() => void copyText(detailsOf(error))}>{t.copyDetails}</Button>
        </div>
        <ErrorWords error={error} />
      </div>
    </main>
  );
}
