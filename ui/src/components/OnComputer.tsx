// A terminal command for what a browser may not do itself, ready to be copied.
import { Copy } from "lucide-react";
import { commandLine } from "../domain/command";
import { useText } from "../i18n";
import { useApp } from "../stores/app/app";
import { IconButton } from "./Button";
import { copyText } from "./clipboard";

/** `command` is what follows `kukuri`, and the children say what it is for. */
export function OnComputer({ command, children }: { command: string; children: string }) {
  const t = useText().private;
  const profile = useApp(({ state }) =>
    state.stage === "ready" ? state.status.profile : "default",
  );
  const line = commandLine(profile, command);
  return (
    <div className="on-computer">
      <p className="help">{children}</p>
      <p>
        <code className="selectable grow">{line}</code>
        <IconButton label={t.copyCommand} onClick={() => void copyText(line)}>
          <Copy size={16} strokeWidth={1.75} />
        </IconButton>
      </p>
    </div>
  );
}
