// The passphrase of a backup or of an owner key's file, typed twice.
import { useState } from "react";
import { NewPassphrase, SecretField } from "../../components/SecretField";
import { useText } from "../../i18n";

export function useBackupPassphrase(isWeak: boolean, onChange: () => void) {
  const t = useText();
  const [passphrase, setPassphrase] = useState("");
  const [again, setAgain] = useState("");
  const [isDifferent, setDifferent] = useState(false);
  const fields = (
    <>
      <NewPassphrase
        value={passphrase}
        isWeak={isWeak}
        onChange={(typed) => {
          setPassphrase(typed);
          onChange();
          setDifferent(false);
        }}
      />
      <SecretField
        label={t.devices.again}
        value={again}
        isWrong={isDifferent}
        help={isDifferent ? t.devices.different : null}
        onChange={(typed) => {
          setAgain(typed);
          setDifferent(false);
        }}
      />
    </>
  );
  /** Whether both fields agree. If not, the second one says so. */
  const isRepeated = () => {
    setDifferent(passphrase !== again);
    return passphrase === again;
  };
  return { passphrase, isRepeated, fields };
}
