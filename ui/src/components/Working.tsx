// The progress of a backup, a restore or an export.
import { useText } from "../i18n";
import type { ProgressView } from "../ipc/bindings";

export function Working({ progress }: { progress: ProgressView | undefined }) {
  const { steps } = useText().devices;
  const { step = "waiting", done = 0, total = 0 } = progress ?? {};
  const percent = Math.floor((100 * done) / Math.max(total, 1));
  return (
    <span className="help" role="status">
      {step === "waiting" || step === "asking" || step === "adding" || step === "topics"
        ? steps.waiting
        : `${steps[step]} ${String(percent)} %`}
    </span>
  );
}
