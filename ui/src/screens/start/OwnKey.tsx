// "I already have a key": a secret key from another Nostr program becomes the own one.
import { useState, type Ref } from "react";
import { Button } from "../../components/Button";
import { SecretField } from "../../components/SecretField";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import { useApp } from "../../stores/app/app";
import { isAboutPassphrase, WayForm, type WayHandle } from "./WayForm";

type OwnKeyProps = { handle: Ref<WayHandle>; onDone: () => void };

export function OwnKey({ handle, onDone }: OwnKeyProps) {
  const t = useText();
  const language = useLanguage();
  const { isBusy, failure, importKey } = useApp();
  const [key, setKey] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [isTried, setTried] = useState(false);
  const isSealed = /^\s*ncryptsec/i.test(key);
  const refused = isTried ? failure : null;
  const isPassphraseWrong = isAboutPassphrase(refused);
  const isKeyWrong = refused !== null && !isPassphraseWrong;
  const why = refused === null ? null : meaningOf(refused, language);
  const use = async () => {
    const isDone = await importKey(key, isSealed ? passphrase : null);
    setTried(!isDone);
    if (isDone) onDone();
  };
  return (
    <WayForm handle={handle} refused={refused} onUse={() => void use()}>
      <SecretField
        label={t.secretKey}
        value={key}
        isWrong={isKeyWrong}
        help={isKeyWrong ? why : t.secretKeyHelp}
        onChange={(text) => {
          setKey(text);
          setTried(false);
        }}
      />
      {isSealed ? (
        <SecretField
          label={t.itsPassphrase}
          value={passphrase}
          isWrong={isPassphraseWrong}
          help={isPassphraseWrong ? why : null}
          onChange={(text) => {
            setPassphrase(text);
            setTried(false);
          }}
        />
      ) : null}
      <Button aria-busy={isBusy} onClick={() => void use()}>
        {t.useKey}
      </Button>
    </WayForm>
  );
}
