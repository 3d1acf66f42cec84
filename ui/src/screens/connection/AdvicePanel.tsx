// Beside the lanes: what one can do oneself, and whether this device is able to connect.
import { useEffect } from "react";
import { Copy, X } from "lucide-react";
import { Button, IconButton, LinkButton } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { ErrorNotice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { secretDigits } from "../../domain/groups";
import type { StepStatus } from "../../domain/lanes";
import { isolated, originalTitleOf, titleOf } from "../../domain/names";
import { reportOf } from "../../domain/report";
import { fullTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { diagnosisOf, findingOf } from "../../i18n/findings";
import { sentence } from "../../i18n/sentence";
import * as ipc from "../../ipc";
import type { CheckResult, TopicView } from "../../ipc/bindings";
import { useConnection } from "../../stores/topics/connection";
import { useMembers } from "../../stores/people/members";
import { useRosterOf } from "../../stores/private/roster";
import { useSettings } from "../../stores/app/settings";
import { useExplain } from "./useExplain";

export function AdvicePanel({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const settings = useSettings((store) => store.settings);
  const checks = useConnection((store) => store.checks);
  const { value: explain, at } = useExplain(topic.id);
  const hasOthers = (useRosterOf(topic.id)?.members.length ?? 0) > 1;
  const digits = secretDigits(topic);
  // Others do not know this person's own name for the topic.
  const spelling = originalTitleOf(topic) ?? titleOf(topic);
  return (
    <>
      <header className="head">
        <h2 className="heading grow">{t.whatYouCanDo}</h2>
        <IconButton icon={X} label={t.close} onClick={onClose} />
      </header>
      <div className="panel-scroll panel-advice">
        {hasOthers ? null : digits !== null ? (
          <section>
            <h3>{t.checkName}</h3>
            <p>{t.private.sharedSecret.compare(digits)}</p>
          </section>
        ) : topic.visibility === "private" ? (
          <section>
            <h3>{t.private.inviteSomebody}</h3>
            <p>{t.private.byInviteOnly}</p>
          </section>
        ) : (
          <>
            <section>
              <h3>{t.checkName}</h3>
              <p>{t.checkNameText(isolated(spelling))}</p>
            </section>
            <section>
              <h3>{t.tellSomebody}</h3>
              <p>{t.tellSomebodyText}</p>
              <Button
                icon={<Copy size={14} strokeWidth={2} aria-hidden="true" />}
                onClick={() => void copyText(spelling)}
              >
                {t.copyName}
              </Button>
            </section>
          </>
        )}
        <section>
          <h3>{t.leaveOpen}</h3>
          <p>{t.leaveOpenText}</p>
        </section>
        {ipc.can("check_device") ? <Device now={at} /> : null}
      </div>
      {ipc.can("check_device") ? (
        <footer className="panel-foot panel-foot-row">
          <Button
            icon={<Copy size={14} strokeWidth={2} aria-hidden="true" />}
            onClick={() => void copyText(reportOf(t.reportTitle, explain, checks, settings))}
          >
            {t.copyReport}
          </Button>
          <span className="panel-foot-remark">{t.reportHint}</span>
        </footer>
      ) : null}
    </>
  );
}

const STATUSES: Record<CheckResult, StepStatus> = {
  ok: "done",
  warn: "trying",
  fails: "broken",
  skipped: "not-used",
};

/** `now` moves on each second while the view is open. */
function Device({ now }: { now: number }) {
  const t = useText();
  const language = useLanguage();
  const { checks, checkedAt, isChecking, checkError, check, checkIfOld } = useConnection();
  const offlineSince = useMembers((store) => store.offlineSince);
  useEffect(() => {
    // What was true with a network is not without one, and the other way round.
    if (!isChecking) checkIfOld();
  }, [checkIfOld, isChecking, offlineSince]);
  const age = checkedAt === null ? 0 : Math.max(0, now - checkedAt);
  const diagnosis = checks === null ? null : diagnosisOf(checks, language);
  return (
    <section className="checks" aria-busy={isChecking}>
      <div className="checks-head">
        <h3 className="section-title grow">{t.thisDevice}</h3>
        <LinkButton onClick={() => void check()}>
          {isChecking
            ? t.checking
            : checkedAt === null
              ? t.checkNow
              : age < 60_000
                ? t.checkedNow
                : t.checkedAgo(t.entries.span(age))}
        </LinkButton>
      </div>
      {checkError === null ? null : <ErrorNotice error={checkError} />}
      <ul>
        {checks?.checks.map((one, at) => (
          <li
            key={`${one.name}-${String(at)}`}
            className="check"
            title={checkedAt === null ? undefined : fullTime(checkedAt, language)}
          >
            <StatusIcon kind={STATUSES[one.result]} />
            <span className="check-name">{t.checkNames[one.name]}</span>
            <span className="hidden-text">{t.checkResults[one.result]}</span>
            <span className="check-detail">{findingOf(one, language)}</span>
          </li>
        ))}
      </ul>
      {diagnosis === null ? null : (
        <p className="check-cause">
          {sentence(diagnosis.cause, language)}
          {diagnosis.remedy === null ? null : <span>{sentence(diagnosis.remedy, language)}</span>}
        </p>
      )}
    </section>
  );
}
