// What has to be mended first for a topic, and how. Rust ranks the causes, as for `kukuri explain`.
import { type ReactNode } from "react";
import { Notice } from "../../components/Notice";
import { useLanguage, useText } from "../../i18n";
import { diagnosisOf } from "../../i18n/findings";
import { sentence } from "../../i18n/sentence";
import type { Cause, ExplainView } from "../../ipc/bindings";
import { OLD_MS, useConnection } from "../../stores/topics/connection";
import { useMembers } from "../../stores/people/members";
import * as ipc from "../../ipc";
import { useRead } from "../../components/useRead";

export function CauseNotice({
  explain,
  except,
  children = null,
}: {
  explain: ExplainView;
  /** A cause that the screen explains by itself. */
  except?: Cause;
  children?: ReactNode;
}) {
  const t = useText();
  const language = useLanguage();
  const isLooking = useConnection((store) => store.isLooking);
  const offlineSince = useMembers((store) => store.offlineSince);
  const shown = explain.diagnosis?.cause ?? null;
  // The answer is old after "Look again", and when the network went or came.
  const options = { after: [offlineSince], everyMs: OLD_MS, isLive: true };
  // Without an answer the topic's own cause stands.
  const behind = useRead(isLooking ? null : ipc.checkCause, [shown], options).value;
  const found = behind !== null && behind.cause !== null ? behind : explain;
  const diagnosis = diagnosisOf(found, language);
  const cause = found.diagnosis?.cause;
  if (diagnosis === null || (except !== undefined && cause === except)) return null;
  const isAlone = cause === "nobody_else";
  const remedy =
    isAlone && explain.topic.visibility === "private" ? t.private.byInviteOnly : diagnosis.remedy;
  return (
    <Notice kind={isAlone || cause === "members_offline" ? "info" : "warn"}>
      {sentence(diagnosis.cause, language)} {remedy === null ? null : sentence(remedy, language)}
      {children === null ? null : <p>{children}</p>}
    </Notice>
  );
}
