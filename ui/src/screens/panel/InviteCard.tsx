// On a phone, below the members: invites one person, by their name, by a shared text or by a code.
import { useState } from "react";
import { QrCode as QrIcon, Share } from "lucide-react";
import { Button } from "../../components/Button";
import { ErrorNotice } from "../../components/Notice";
import { canShare, share } from "../../components/share";
import { useAsking } from "../../components/useAsking";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { TicketView, TopicView } from "../../ipc/bindings";
import { useRoster } from "../../stores/private/roster";
import { SPANS } from "../private/InviteDialog";
import { InviteKnown } from "../private/InviteKnown";
import { useInviteMessage } from "../private/inviteMessage";
import { MadeInvite } from "../private/MadeInvite";
import { useHindrance } from "../private/useHindrance";

const ICON = { size: 18, strokeWidth: 1.75, "aria-hidden": true } as const;

type Made = { invite: TicketView; hasCode: boolean; reason: string | null };

export function InviteCard({ topic }: { topic: TopicView }) {
  const t = useText();
  const language = useLanguage();
  const why = useHindrance(topic);
  const messageOf = useInviteMessage(topic);
  const [made, setMade] = useState<Made | null>(null);
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const make = (hasCode: boolean, reason: string | null = null) =>
    useRoster.getState().change(topic.id, async () => {
      const invite = await ipc.makeInvite(topic.id, true, SPANS.day, null);
      setMade({ invite, hasCode, reason });
      if (!hasCode && reason === null && canShare()) void share(messageOf(invite.ticket));
    });
  return (
    <section className="members-group">
      <h3 className="section-title">{t.private.inviteSomebody}</h3>
      {why === null ? (
        <div className="invite-card">
          <p className="help">{t.private.invite.warning}</p>
          <InviteKnown
            topic={topic.id}
            onNoSafeTopic={(name) => void ask(() => make(false, t.moves.noSafeTopic(name)))}
          />
          <div className="invite-ways" aria-busy={isBusy}>
            <Button
              look="main"
              icon={<Share {...ICON} />}
              onClick={() => void ask(() => make(false))}
            >
              {t.private.invite.share}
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
        <p className="member-remark">{why}</p>
      )}
      {made === null ? null : (
        <MadeInvite
          topic={topic}
          {...made}
          message={messageOf(made.invite.ticket)}
          onClose={() => {
            setMade(null);
          }}
        />
      )}
    </section>
  );
}
