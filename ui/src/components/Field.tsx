// A field with its name above it. Below stands what it is about, or why its content was refused.
import { useId, useState, type ComponentProps, type ReactNode } from "react";
import { useText } from "../i18n";

type FieldProps = Omit<ComponentProps<"input">, "onChange" | "autoComplete"> & {
  label: string;
  value: string;
  onText: (text: string) => void;
  help?: ReactNode;
  isWrong?: boolean;
  isLabelHidden?: boolean;
  /** A button at the end of the field. */
  tool?: ReactNode;
};

export function Field({ label, onText, help, isWrong, isLabelHidden, tool, ...input }: FieldProps) {
  const t = useText();
  // WebKitGTK refuses a form with an empty required field, and does not say why.
  const [wasRefused, setRefused] = useState(false);
  const isMissing = wasRefused && input.value === "";
  const isFaulty = isMissing || isWrong === true;
  const made = useId();
  const id = input.id ?? made;
  return (
    <div className="field">
      {isLabelHidden === true ? null : (
        <label className="setting-label" htmlFor={id}>
          {label}
        </label>
      )}
      <div className={tool === undefined ? undefined : "field-with-tool"}>
        <input
          className="input"
          spellCheck={false}
          {...input}
          id={id}
          aria-label={isLabelHidden === true ? label : undefined}
          aria-invalid={isFaulty}
          aria-describedby={`${id}-help`}
          onInvalid={() => {
            setRefused(true);
          }}
          onChange={(event) => {
            onText(event.target.value);
          }}
          autoComplete="off"
        />
        {tool}
      </div>
      <p
        id={`${id}-help`}
        className={isFaulty ? "help help-error" : "help"}
        role={isFaulty ? "alert" : undefined}
      >
        {isMissing ? t.fillIn : help}
      </p>
    </div>
  );
}
