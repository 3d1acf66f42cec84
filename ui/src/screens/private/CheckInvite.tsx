// An invite before it is used: what it claims, and the words to compare. Nothing is
// sent before the button is pressed.
import { useState } from "react";
import { Lock } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import type { TicketPreview } from "../../ipc/bindings";
import { openAdded } from "../../stores/topics/joining";
import { useTopics } from "../../stores/topics/topics";
import { SafetyWords } from "./SafetyWords";

type CheckProps = { ticket: string; claims: TicketPreview; onClose: () => void };

export function CheckInvite({ ticket, claims, onClose }: CheckProps) {
  const t = useText();
  const p = t.private.check;
  const language = useLanguage();
  const [isCompared, setCompared] = useState(false);
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const { inviter, topic } = claims;
  const by = inviter.name === null ? null : isolated(nameOf(inviter));
  const now = Date.now();
  const endsAt = claims.expires_at === null ? null : Date.parse(claims.expires_at);
  const end = endsAt === null ? null : moment(endsAt, now, language);
  const isExpired = endsAt !== null && endsAt <= now;
  const join = async () => {
    const { accept, topics } = useTopics.getState();
    const joined = await accept(ticket, inviter);
    if ("code" in joined) return joined;
    onClose();
    openAdded(joined, topics.some(({ id }) => id === joined.id) ? joined.name : topic);
  };
  return (
    <Dialog
      title={p.title}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{p.discard}</Button>
          {isExpired ? null : (
            <Button
              look={isCompared ? "main" : "plain"}
              aria-busy={isBusy}
              onClick={() => void ask(join)}
            >
              {isBusy ? t.joining : isCompared ? p.join(isolated(topic)) : p.joinUnchecked}
            </Button>
          )}
        </>
      }
    >
      <div className="invited-to">
        <Lock size={24} strokeWidth={1.75} aria-hidden="true" />
        <div className="grow">
          <h3 className="heading">
            <bdi>{topic}</bdi>
          </h3>
          {by === null ? null : <p className="dialog-text">{t.start.accept.from(by)}</p>}
        </div>
      </div>
      <SafetyWords words={claims.words} />
      <Tick isOn={isCompared} onChange={setCompared} hasFirstFocus>
        {t.start.accept.same(by)}
      </Tick>
      <p className="help dialog-remark">{t.start.accept.why}</p>
      <p className="help">{t.start.accept.seen}</p>
      {isExpired && end !== null ? <Notice kind="warn">{p.expired(by, end)}</Notice> : null}
      {error === null ? null : (
        <ErrorNotice error={error} title={p.notJoined(meaningOf(error, language))} />
      )}
    </Dialog>
  );
}
