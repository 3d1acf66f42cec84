// A copy of the own key, sealed with a passphrase, to take elsewhere.
import { useState } from "react";
import { Copy } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { NewPassphrase } from "../../components/SecretField";
import { useAsking } from "../../components/useAsking";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";

export function KeyCopy() {
  const t = useText();
  const [passphrase, setPassphrase] = useState("");
  const [sealed, setSealed] = useState<string | null>(null);
  const { isBusy, error, ask, forget } = useAsking();
  const isWeak = error?.problem.kind === "weak_passphrase";
  const make = async () => {
    setSealed(await ipc.exportKey(passphrase));
    setPassphrase("");
  };
  return (
    <Form className="setting" onSubmit={() => void ask(make)}>
      <h3 className="setting-label">{t.keyCopy}</h3>
      <p className="help">{t.keyCopyHelp}</p>
      {sealed === null ? (
        <>
          <NewPassphrase
            value={passphrase}
            isWeak={isWeak}
            onChange={(typed) => {
              setPassphrase(typed);
              forget();
            }}
          />
          <Button type="submit" aria-busy={isBusy} disabled={passphrase === ""}>
            {t.makeCopy}
          </Button>
        </>
      ) : (
        <>
          <p className="key-line" role="status" aria-label={t.keyCopyText}>
            <code className="selectable">{sealed}</code>
            <Button
              size="small"
              icon={<Copy size={14} strokeWidth={2} aria-hidden="true" />}
              onClick={() => void copyText(sealed)}
            >
              {t.copySealedKey}
            </Button>
          </p>
          <p className="help">{t.keyCopyKeep}</p>
        </>
      )}
      {error === null || isWeak ? null : <ErrorNotice error={error} />}
    </Form>
  );
}
