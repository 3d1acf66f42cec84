// On a phone, below the members: invites one person, by their name, by a shared text or by a code.
import { useState } from "react";
import { Copy, QrCode as QrIcon, Share } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { KnotSign } from "../../components/signs/KnotSign";
import { QrCode } from "../../components/signs/QrCode";
import { useAsking } from "../../components/useAsking";
import { isolated, titleOf } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { AppError, TicketView, TopicView } from "../../ipc/bindings";
import { useRoster } from "../../stores/private/roster";
import { SPANS, useStanding } from "../private/InviteDialog";
import { InviteKnown } from "../private/InviteKnown";
import { SafetyWords } from "../private/SafetyWords";
import { useHindrance } from "../private/useHindrance";

const ICON = { size: 18, strokeWidth: 1.75, "aria-hidden": true } as const;

/** Browsers offer it only with a certificate that they trust, and some not at all. */
export const canShare = () => "share" in navigator;

export async function share(text: string): Promise<void> {
  // The user may close the system's sheet, or the browser refuse. The dialog still offers the text.
  await navigator.share({ text }).catch(() => undefined);
}

export function InviteCard({ topic }: { topic: TopicView }) {
  const t = useText();
  const language = useLanguage();
  const why = useHindrance(topic);
  const [made, setMade] = useState<{ invite: TicketView; hasCode: boolean } | null>(null);
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const make = (hasCode: boolean) =>
    useRoster.getState().change(topic.id, async () => {
      const invite = await ipc.makeInvite(topic.id, true, SPANS.day, null);
      setMade({ invite, hasCode });
      if (!hasCode && canShare()) void share(invite.ticket);
    });
  return (
    <section className="members-group">
      <h3 className="section-title">{t.private.inviteSomebody}</h3>
      {why === null ? (
        <div className="invite-card">
          <p className="help">{t.phone.inviteMeans}</p>
          <InviteKnown topic={topic.id} />
          <div className="invite-ways" aria-busy={isBusy}>
            <Button
              look="main"
              icon={<Share {...ICON} />}
              onClick={() => void ask(() => make(false))}
            >
              {t.phone.shareInvite}
            </Button>
            <Button icon={<QrIcon {...ICON} />} onClick={() => void ask(() => make(true))}>
              {t.phone.showCode}
            </Button>
          </div>
          {error === null ? null : (
            <ErrorNotice
              error={error}
              title={t.private.invite.notMade(meaningOf(error, language))}
            />
          )}
        </div>
      ) : (
        <p className="member-note">{why}</p>
      )}
      {made === null ? null : (
        <MadeInvite
          topic={topic}
          {...made}
          onClose={() => {
            setMade(null);
          }}
        />
      )}
    </section>
  );
}

type MadeInviteProps = {
  topic: TopicView;
  invite: TicketView;
  hasCode: boolean;
  onClose: () => void;
};

function MadeInvite({ topic, invite, hasCode, onClose }: MadeInviteProps) {
  const t = useText();
  const p = t.private.invite;
  const end = moment(Date.parse(invite.expires_at ?? ""), Date.now(), useLanguage());
  const { isOver, sentence } = useStanding(topic.id, invite);
  const [error, setError] = useState<AppError | null>(null);
  const takeBack = async () => {
    const { change } = useRoster.getState();
    setError(await change(topic.id, () => ipc.takeBackInvite(topic.id, invite.id)));
  };
  return (
    <Dialog
      title={p.title(isolated(titleOf(topic)))}
      onClose={onClose}
      footer={
        <>
          <span className="invite-state grow" role="status">
            <KnotSign kind={isOver ? "done" : "waiting"} />
            {sentence}
          </span>
          {isOver ? null : (
            <Button look="danger" onClick={() => void takeBack()}>
              {p.takeBack}
            </Button>
          )}
          <Button onClick={onClose}>{p.done}</Button>
        </>
      }
    >
      {hasCode && !isOver ? <QrCode text={invite.ticket} /> : null}
      <h3 className="setting-label">{p.words}</h3>
      <p className="help">{p.wordsMore}</p>
      <SafetyWords words={invite.words} />
      {isOver ? null : (
        <>
          <div className="invite-ways">
            {canShare() ? (
              <Button
                look="main"
                icon={<Share {...ICON} />}
                onClick={() => void share(invite.ticket)}
              >
                {t.phone.shareInvite}
              </Button>
            ) : null}
            <Button icon={<Copy {...ICON} />} onClick={() => void copyText(invite.ticket)}>
              {p.copy}
            </Button>
          </div>
          <Notice kind="warn">{p.warning}</Notice>
          <p className="help dialog-note">{p.until(end)}</p>
          <p className="help dialog-note">{invite.has_meeting_place ? p.anyMember : p.onlyNamed}</p>
        </>
      )}
      {error === null ? null : <ErrorNotice error={error} title={p.notTakenBack} />}
    </Dialog>
  );
}
