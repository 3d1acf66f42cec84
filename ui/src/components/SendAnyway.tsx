// Overrules the node when it has refused a disappearing message because this device's clock seems to be far behind.
import { useText } from "../i18n";
import * as ipc from "../ipc";
import type { AppError, TopicId } from "../ipc/bindings";
import { attempt } from "../stores/files/files";
import { Button } from "./Button";

type SendAnywayProps = { error: AppError; topic: TopicId | undefined; send: () => void };

/** A button for that refusal. It shows nothing for any other error. */
export function SendAnyway({ error, topic, send }: SendAnywayProps) {
  const t = useText();
  if (error.problem.kind !== "late_clock" || topic === undefined) return null;
  const trustAndSend = async () => {
    if (
      await attempt(
        (text) => text.timer.notTrusted,
        () => ipc.trustClock(topic),
      )
    )
      send();
  };
  return (
    <Button size="small" onClick={() => void trustAndSend()}>
      {t.timer.sendAnyway}
    </Button>
  );
}
