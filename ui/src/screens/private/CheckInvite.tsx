// An invite before it is used: what it claims, what was checked, the words to compare. Nothing is
// sent before the button is pressed.
import { useState } from "react";
import { Lock } from "lucide-react";
import { KeyCloth } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Name } from "../../components/Name";
import { ErrorNotice, Notice } from "../../components/Notice";
import { KnotSign } from "../../components/signs/KnotSign";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf, shortNpub } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import type { TicketPreview } from "../../ipc/bindings";
import { openAdded } from "../../stores/joining";
import { useTopics } from "../../stores/topics";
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
      <div className="label-row">
        <h3 className="setting-label grow">{p.claims}</h3>
        <span className="help">{p.claimsMore}</span>
      </div>
      <dl className="claims">
        <div>
          <KnotSign kind="waiting" />
          <dt>{p.topic}</dt>
          <dd>
            <Lock size={16} strokeWidth={1.75} aria-hidden="true" />
            <bdi className="ellipsis claim-name">{topic}</bdi>
          </dd>
        </div>
        <div>
          <KnotSign kind="waiting" />
          <dt>{p.from}</dt>
          <dd>
            <KeyCloth pubkey={inviter.pubkey} size={24} />
            <Name author={inviter} />
            {inviter.name === null ? null : <span className="key">{shortNpub(inviter.npub)}</span>}
          </dd>
        </div>
        <div>
          <KnotSign kind="waiting" />
          <dt>{p.for}</dt>
          <dd>{p.whom(claims.once, end)}</dd>
        </div>
      </dl>
      <h3 className="setting-label">{p.checked}</h3>
      <dl className="claims">
        <div>
          <KnotSign kind="done" />
          <dt>{p.text}</dt>
          <dd>{p.complete}</dd>
        </div>
        <div>
          <KnotSign kind={isCompared ? "done" : "waiting"} />
          <dt>{p.words}</dt>
          <dd>{isCompared ? p.compared : p.notCompared}</dd>
        </div>
      </dl>
      <SafetyWords words={claims.words} />
      <Tick isOn={isCompared} onChange={setCompared} hasFirstFocus>
        {p.tick(by)}
      </Tick>
      {isExpired && end !== null ? (
        <Notice kind="warn">{p.expired(by, end)}</Notice>
      ) : (
        <Notice kind="info">{p.before}</Notice>
      )}
      {error === null ? null : (
        <ErrorNotice error={error} title={p.notJoined(meaningOf(error, language))} />
      )}
      <p className="help dialog-note">{p.otherWords(by)}</p>
    </Dialog>
  );
}
