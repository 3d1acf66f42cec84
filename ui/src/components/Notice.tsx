// A message in place, where the matter is. An error carries what Rust said and can be copied.
import type { ReactNode } from "react";
import { CircleAlert, Info, TriangleAlert, WifiOff } from "lucide-react";
import { useLanguage, useText } from "../i18n";
import { detailsOf, meaningOf, reasonOf, remedyOf, wordsOf } from "../i18n/errors";
import type { AppError } from "../ipc/bindings";
import { Button } from "./Button";
import { copyText } from "./clipboard";
import { useRemedyAction } from "./useRemedyAction";

type Kind = "info" | "warn" | "offline" | "danger";

const ICONS: Record<Kind, typeof Info> = {
  info: Info,
  warn: TriangleAlert,
  offline: WifiOff,
  danger: CircleAlert,
};

type NoticeProps = { kind: Kind; children: ReactNode; actions?: ReactNode; isAlert?: boolean };

export function Notice({ kind, children, actions, isAlert }: NoticeProps) {
  const Icon = ICONS[kind];
  return (
    <div className={`notice notice-${kind}`} {...(isAlert === true ? { role: "alert" } : {})}>
      <Icon size={16} strokeWidth={2} aria-hidden="true" />
      <div className="grow">{children}</div>
      {actions}
    </div>
  );
}

type ErrorNoticeProps = { error: AppError; title?: string; text?: string; actions?: ReactNode };

/** An error: what it means, what to do, the exact words, and a way to copy them. */
export function ErrorNotice({ error, title, text, actions }: ErrorNoticeProps) {
  const t = useText();
  const language = useLanguage();
  const meaning = meaningOf(error, language);
  const heading = title ?? meaning;
  const words = (heading.includes(meaning) ? wordsOf : reasonOf)(error, language);
  const advice = remedyOf(error, language);
  const action = useRemedyAction(error);
  return (
    <Notice kind="danger" isAlert>
      <strong>{heading}</strong>
      {text === undefined && advice === null ? null : (
        <p className="notice-text">{text ?? advice}</p>
      )}
      {text !== undefined || words === "" ? null : (
        <p className={advice === null ? "notice-text" : "notice-words"}>
          <bdi>{words}</bdi>
        </p>
      )}
      <div className="notice-actions">
        {actions}
        {action === null ? null : (
          <Button size="small" onClick={action.run}>
            {action.label}
          </Button>
        )}
        <Button size="small" onClick={() => void copyText(detailsOf(error))}>
          {t.copyDetails}
        </Button>
      </div>
    </Notice>
  );
}

type ReadFailedProps = { error: AppError; onAgain: () => void };

/** Above posts that could not be read. */
export function ReadFailed({ error, onAgain }: ReadFailedProps) {
  const t = useText();
  const again = (
    <Button size="small" onClick={onAgain}>
      {t.tryAgain}
    </Button>
  );
  return (
    <div className="timeline-notice">
      <ErrorNotice error={error} title={t.readFailed} actions={again} />
    </div>
  );
}
