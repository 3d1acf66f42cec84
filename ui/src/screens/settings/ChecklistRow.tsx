// One line of the checklist: its status, its name, what it says, and its buttons.
import { useId, type ReactNode } from "react";
import { Button } from "../../components/Button";
import { StatusIcon } from "../../components/signs/StatusIcon";
import type { StepStatus } from "../../domain/lanes";
import { useView, type Overlay } from "../../stores/app/view";

export type Action = { label: string; run: () => void };

type LineProps = {
  status: StepStatus;
  name: string;
  actions: readonly Action[];
  /** Stands in place of the sentence. */
  step?: ReactNode;
  /** Stands below the sentence or the step. */
  remark?: ReactNode;
  children?: ReactNode;
};

export function Line({ status, name, actions, step, remark, children }: LineProps) {
  const nameId = useId();
  return (
    <li>
      <StatusIcon kind={status} />
      <div className="grow">
        <p id={nameId} className="device-name">
          {name}
        </p>
        {step ?? <p className="checklist-cure">{children}</p>}
        {remark}
        {actions.length === 0 ? null : (
          <div className="device-buttons">
            {actions.map(({ label, run }) => (
              <Button key={label} size="small" aria-describedby={nameId} onClick={run}>
                {label}
              </Button>
            ))}
          </div>
        )}
      </div>
    </li>
  );
}

export const opening = (label: string, overlay: Overlay): Action => ({
  label,
  run: () => {
    useView.getState().setOverlay(overlay);
  },
});
