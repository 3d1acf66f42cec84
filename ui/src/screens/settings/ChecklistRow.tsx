// One line of the checklist: its status, its name, what it says, and its buttons.
import { useId, type ReactNode } from "react";
import { Button } from "../../components/Button";
import { Notice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import type { StepStatus } from "../../domain/lanes";
import { isolated, nameOf, shortNpub } from "../../domain/names";
import { useText } from "../../i18n";
import type { AuthorView } from "../../ipc/bindings";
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
  /** Who may be the thief. */
  newcomers?: readonly AuthorView[] | undefined;
  children?: ReactNode;
};

export function Line({ status, name, actions, step, remark, newcomers = [], children }: LineProps) {
  const p = useText().devices.checklist;
  const withKey = (one: AuthorView) => `${isolated(nameOf(one))} (${shortNpub(one.npub)})`;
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
        {newcomers.length === 0 ? null : (
          <Notice kind="warn">{p.newcomers(newcomers.map(withKey))}</Notice>
        )}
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
