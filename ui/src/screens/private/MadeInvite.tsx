// An invite that was just made: its code, the words to compare, and the ways to hand it over.
import { Copy, Download, Share } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Details } from "../../components/Details";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { canShare, share } from "../../components/share";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { QrCode } from "../../components/signs/QrCode";
import { useAsking } from "../../components/useAsking";
import { isArrival } from "../../domain/changes";
import { isolated, titleOf } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TicketView, TopicView } from "../../ipc/bindings";
import { isTouch } from "../../stores/app/device";
import { useToasts } from "../../stores/app/toasts";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { HeardLine, useHeard } from "./Heard";
import { LockedTitle } from "./LockedTitle";
import { SafetyWords } from "./SafetyWords";
import { called } from "./usePersons";

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;

export function InviteTitle({ topic }: { topic: TopicView }) {
  const p = useText().private.invite;
  return <LockedTitle text={p.title(isolated(titleOf(topic)))} name={titleOf(topic)} />;
}

type MadeInviteProps = {
  topic: TopicView;
  invite: TicketView;
  /** What is shared or copied. */
  message: string;
  /** Why the user got this in place of a request. */
  reason?: string | null;
  hasCode: boolean;
  onClose: () => void;
};

export function MadeInvite({ topic, invite, message, reason, hasCode, onClose }: MadeInviteProps) {
  const p = useText().private.invite;
  const end = moment(Date.parse(invite.expires_at ?? ""), Date.now(), useLanguage());
  const { isOver, sentence } = useStanding(topic.id, invite);
  const heard = useHeard(topic.id, isOver ? null : invite.id);
  const { error, ask } = useAsking();
  const revoke = () =>
    useRoster.getState().change(topic.id, () => ipc.revokeInvite(topic.id, invite.id));
  return (
    <Dialog
      title={<InviteTitle topic={topic} />}
      onClose={onClose}
      footer={
        <>
          <span className="invite-state grow" role="status">
            <StatusIcon kind={isOver ? "done" : "waiting"} />
            {sentence}
          </span>
          {isOver ? null : (
            <Button look="danger" onClick={() => void ask(revoke)}>
              {p.revoke}
            </Button>
          )}
          <Button onClick={onClose}>{p.done}</Button>
        </>
      }
    >
      {reason == null ? null : <p className="dialog-text">{reason}</p>}
      <div className="invite-made">
        {hasCode && !isOver ? <QrCode text={invite.ticket} /> : null}
        <h3 className="setting-label">{p.words}</h3>
        <p className="help">{p.wordsMore}</p>
        <SafetyWords words={invite.words} />
        {isOver ? null : (
          <>
            <div className="invite-ways">
              {canShare() ? (
                <Button look="main" icon={<Share {...ICON} />} onClick={() => void share(message)}>
                  {p.share}
                </Button>
              ) : null}
              <Button
                look={canShare() ? "plain" : "main"}
                // On a low screen the focus would scroll the code away.
                data-first-focus={isTouch() ? undefined : true}
                icon={<Copy {...ICON} />}
                onClick={() => void copyText(message)}
              >
                {p.copy}
              </Button>
            </div>
            <Notice kind="warn">{invite.once ? p.warning : p.warningMany}</Notice>
            <p className="help dialog-remark">
              {invite.has_meeting_place ? p.mustBeHere : p.onlyNamed}
            </p>
            {heard === null ? null : <HeardLine view={heard} />}
            <Details>
              <p className="help">{p.until(end)}</p>
              <BareInvite ticket={invite.ticket} />
            </Details>
          </>
        )}
        {error === null ? null : <ErrorNotice error={error} title={p.notRevoked} />}
      </div>
    </Dialog>
  );
}

function BareInvite({ ticket }: { ticket: string }) {
  const p = useText().private.invite;
  return (
    <div className="invite-text">
      <input
        id="invite-text"
        className="input input-code"
        aria-label={p.text}
        readOnly
        value={ticket}
        onFocus={(event) => {
          event.target.select();
        }}
      />
      <Button icon={<Download {...ICON} />} onClick={() => void saveInvite(ticket)}>
        {p.save}
      </Button>
    </div>
  );
}

async function saveInvite(ticket: string): Promise<void> {
  const { show } = useToasts.getState();
  try {
    const path = await ipc.saveInvite(ticket);
    // Only a browser knows whether it has saved the file, and says so.
    if (ipc.isBrowser()) return;
    show({ kind: "done", text: (t) => t.private.invite.saved(path), key: "invite-file" });
  } catch (thrown) {
    show({ kind: "error", text: (t) => t.private.invite.notSaved, error: ipc.errorOf(thrown) });
  }
}

/** What became of the invite, as the log of the topic says. */
function useStanding(topic: string, made: TicketView): { isOver: boolean; sentence: string } {
  const t = useText();
  const p = t.private.invite;
  const roster = useRosterOf(topic);
  if (roster === undefined) return { isOver: false, sentence: p.unused };
  const isOpen = roster.invites.some((invite) => invite.id === made.id);
  const guests = roster.log.flatMap((entry) =>
    isArrival(entry) && entry.invite === made.id ? [called(entry.by, t)] : [],
  );
  if (guests.length > 0) return { isOver: !isOpen, sentence: p.usedBy(guests) };
  // The log that says of it may not be here yet.
  const isKnown = roster.log.some((entry) => entry.id === made.id);
  if (isOpen || !isKnown) return { isOver: false, sentence: p.unused };
  const isRevoked = roster.log.some(
    (entry) => entry.what === "withdrew" && entry.invite === made.id,
  );
  return { isOver: true, sentence: isRevoked ? p.revoked : p.over };
}
