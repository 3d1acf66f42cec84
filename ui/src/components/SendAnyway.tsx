// Overrules the node when it has refused a disappearing message because this device's clock seems to be far behind.
import { useText } from "../i18n";
import * as ipc from "../ipc";
import type { AppError, TopicId } from "../ipc/bindings";
import { useToasts } from "../stores/app/toasts";
import { Button } from "./Button";

type SendAnywayProps = { error: AppError; topic: TopicId | undefined; send: () => void };

/** A button for that refusal. It shows nothing for any other error. */
export function SendAnyway({ error, topic, send }: SendAnywayProps) {
  const t = useText();
  if (error.problem.kind !== "late_clock" || topic === undefined) return null;
  const trustAndSend = async () => {
    try {
      await ipc.trustClock(topic);
      send();
    } catch (thrown) {
      const failed = ipc.errorOf(thrown);
      useToasts.getState().show({ kind: "error", text: (t) => t.timer.notTrusted, error: failed });
    }
  };
  return (
    <Button size="small" onClick={() => void trustAndSend()}>
      {t.timer.sendAnyway}
    </Button>
  );
}
