// Says that a text holds a secret and where the window takes that kind, with the choices that remain.
import { X } from "lucide-react";
import { useText } from "../i18n";
import type { FoundSecret } from "../ipc/bindings";
import { Button, IconButton } from "./Button";
import { Notice } from "./Notice";

type SecretNoticeProps = {
  secret: FoundSecret;
  /** Offered for an invite only, as is `onPaste`. */
  onOpen?: () => void;
  onPaste?: () => void;
  onSend?: () => void;
  onClose?: () => void;
};

export function SecretNotice({ secret, onOpen, onPaste, onSend, onClose }: SecretNoticeProps) {
  const t = useText();
  const p = t.private.secret;
  const choice = (label: string, run: (() => void) | undefined) =>
    run === undefined ? null : (
      <Button size="small" onClick={run}>
        {label}
      </Button>
    );
  return (
    <Notice
      kind="warn"
      isAlert
      actions={
        <>
          {secret === "ticket" ? choice(p.open, onOpen) : null}
          {secret === "ticket" ? choice(p.paste, onPaste) : null}
          {choice(p.send, onSend)}
          {onClose === undefined ? null : (
            <IconButton icon={X} isSmall label={t.close} onClick={onClose} />
          )}
        </>
      }
    >
      {p.is[secret]}
    </Notice>
  );
}
