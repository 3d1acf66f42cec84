// What has to be mended first for a topic, and how. Rust ranks the causes, as for `kukuri explain`.
import { useEffect, type ReactNode } from "react";
import { Notice } from "../../components/Notice";
import { useLanguage, useText } from "../../i18n";
import { diagnosisOf } from "../../i18n/findings";
import { sentence } from "../../i18n/sentence";
import type { ExplainView } from "../../ipc/bindings";
import { useConnection } from "../../stores/topics/connection";
import { useMembers } from "../../stores/people/members";

export function CauseNotice({
  explain,
  children = null,
}: {
  explain: ExplainView;
  children?: ReactNode;
}) {
  const t = useText();
  const language = useLanguage();
  const { behind, isLooking, watchBehind } = useConnection();
  const offlineSince = useMembers((store) => store.offlineSince);
  const shown = explain.diagnosis?.cause ?? null;
  // The answer is old after "Look again", and when the network went or came.
  useEffect(
    () => (isLooking ? undefined : watchBehind(shown)),
    [shown, isLooking, offlineSince, watchBehind],
  );
  const found = behind?.shown === shown && behind.found.cause !== null ? behind.found : explain;
  const diagnosis = diagnosisOf(found, language);
  if (diagnosis === null) return null;
  const cause = found.diagnosis?.cause;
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
