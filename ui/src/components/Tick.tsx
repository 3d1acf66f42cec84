// A checkbox with its sentence.
import type { ReactNode } from "react";

type TickProps = {
  isOn: boolean;
  onChange: (isOn: boolean) => void;
  hasFirstFocus?: true;
  children: ReactNode;
};

export function Tick({ isOn, onChange, hasFirstFocus, children }: TickProps) {
  return (
    <label className="claims-tick">
      <input
        type="checkbox"
        className="checkbox"
        data-first-focus={hasFirstFocus}
        checked={isOn}
        onChange={(event) => {
          onChange(event.target.checked);
        }}
      />
      {children}
    </label>
  );
}
