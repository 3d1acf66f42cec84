// Fields for a passphrase, a secret key or the text of a ticket: hidden, with an eye to look at it. They
// keep nothing themselves.
import { useState, type ReactNode } from "react";
import { Eye, EyeOff } from "lucide-react";
import { useText } from "../i18n";
import { IconButton } from "./Button";
import { Field } from "./Field";

type SecretFieldProps = {
  label: string;
  value: string;
  onChange: (value: string) => void;
  /** What the field is about, or why its content was refused. */
  help?: ReactNode;
  isWrong?: boolean;
  autoFocus?: boolean;
  isLabelHidden?: boolean;
};

export function SecretField({ onChange, ...field }: SecretFieldProps) {
  const t = useText();
  const [isShown, setShown] = useState(false);
  const Icon = isShown ? EyeOff : Eye;
  return (
    <Field
      {...field}
      type={isShown ? "text" : "password"}
      onText={onChange}
      tool={
        <IconButton
          icon={Icon}
          isSmall
          label={isShown ? t.hideSecret : t.showSecret}
          onClick={() => {
            setShown(!isShown);
          }}
        />
      }
    />
  );
}

type NewPassphraseProps = Omit<SecretFieldProps, "label" | "isWrong"> & {
  /** It was refused as too short. */
  isWeak: boolean;
};

/** For a passphrase that somebody makes up. */
export function NewPassphrase({ isWeak, help, ...field }: NewPassphraseProps) {
  const t = useText();
  return (
    <SecretField
      {...field}
      label={t.passphrase}
      isWrong={isWeak}
      help={isWeak ? t.weakPassphrase : help}
    />
  );
}
