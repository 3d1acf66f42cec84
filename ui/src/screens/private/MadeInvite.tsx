// An invite to hand over: its code and text, the words to compare, when it ends, and what became of it.
import { useState } from "react";
import { Copy, Download, Share } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Details } from "../../components/Details";
import { ErrorNotice } from "../../components/Notice";
import { canShare, share } from "../../components/share";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { QrCode } from "../../components/signs/QrCode";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { isSettled } from "../../domain/mailbox";
import { givenName } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useToasts } from "../../stores/app/toasts";
import { isPastItsEnd, useTickets } from "../../stores/private/invites";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { useMailbox } from "../mailbox/useMailbox";
import { isPending, useHeard } from "./Heard";
import { useInviteMessage } from "./inviteMessage";
import { SafetyWords } from "./SafetyWords";
import { called } from "./usePersons";

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;

/** One that this device made. Only the page that made it has its text. */
export function MadeInvite({ topic, id }: { topic: TopicView; id: string }) {
  const t = useText();
  const p = t.private.invite;
  const language = useLanguage();
  const roster = useRosterOf(topic.id);
  const made = useTickets((tickets) => tickets[id]);
  const listed = [...(roster?.invites ?? []), ...(roster?.closedInvites ?? [])].find(
    (one) => one.id === id,
  );
  // They stay on screen when somebody uses the invite meanwhile.
  const [words] = useState(made?.words ?? listed?.words ?? "");
  const [isRevoked, setRevoked] = useState(false);
  const invite = made ?? listed;
  const isKept = invite?.is_kept === true;
  const isOver = listed?.is_closed === true;
  const heard = useHeard(topic.id, isOver || isKept ? null : id);
  const { error, ask } = useAsking();
  if (invite === undefined) return null;
  const end = invite.expires_at === null ? null : Date.parse(invite.expires_at);
  const isOnlyHere = made?.has_meeting_place === false || (heard !== null && isPending(heard));
  const label = givenName(listed?.label ?? null);
  const isLate = isKept && isPastItsEnd(invite);
  const canHandOver = !isOver && !isLate;
  const guests = listed?.used_by.map((guest) => called(guest, t)) ?? [];
  const whyOver = isRevoked ? p.revoked : p.over;
  const sentence = guests.length > 0 ? p.usedBy(guests) : isOver ? whyOver : p.unused;
  const revoke = () =>
    useRoster.getState().change(topic.id, async () => {
      await ipc.revokeInvite(topic.id, id);
      setRevoked(true);
    });
  return (
    <div className="invite-made">
      {!canHandOver ? null : made === undefined ? (
        <p className="dialog-text">{p.textGone}</p>
      ) : (
        <Ways topic={topic} ticket={made.ticket} />
      )}
      {!canHandOver ? null : <p className="help">{invite.once ? p.warning : p.warningMany}</p>}
      <h3 className="setting-label dialog-remark">{p.words}</h3>
      <p className="help">{p.wordsMore}</p>
      <SafetyWords words={words} />
      <div className="invite-state">
        <StatusIcon kind={isOver ? "done" : "waiting"} />
        <div className="grow">
          {label === null ? null : <Told text={label} />}
          <p role="status">{sentence}</p>
          {isOver || end === null ? null : (
            <p className="help">{p.until(moment(end, Date.now(), language))}</p>
          )}
        </div>
        {isOver ? null : (
          <Button look="danger" size="small" onClick={() => void ask(revoke)}>
            {p.revoke}
          </Button>
        )}
      </div>
      {isOver ? null : (
        <p className="help dialog-remark">
          {isLate ? (
            t.joiningByInvite.invite.isLate
          ) : isKept ? (
            <WhoAdmits topic={topic} />
          ) : isOnlyHere ? (
            p.onlyNamed
          ) : (
            p.mustBeHere
          )}
        </p>
      )}
      {!canHandOver || made === undefined ? null : (
        <Details>
          <BareInvite ticket={made.ticket} />
        </Details>
      )}
      {error === null ? null : <ErrorNotice error={error} title={p.notRevoked} />}
    </div>
  );
}

/** Of a kept invite. The newcomer can leave her request only after this device has written to the mailbox. */
function WhoAdmits({ topic }: { topic: TopicView }) {
  const p = useText().joiningByInvite.invite;
  return isSettled(useMailbox(topic)) ? (
    p.isKept
  ) : (
    <>
      {p.isKept}
      <br />
      {p.notInMailbox}
    </>
  );
}

function Ways({ topic, ticket }: { topic: TopicView; ticket: string }) {
  const p = useText().private.invite;
  const message = useInviteMessage(topic, ticket);
  return (
    <>
      <QrCode text={ticket} />
      <div className="invite-ways">
        {canShare() ? (
          <Button look="main" icon={<Share {...ICON} />} onClick={() => void share(message)}>
            {p.share}
          </Button>
        ) : null}
        <Button
          look={canShare() ? "plain" : "main"}
          data-first-focus
          icon={<Copy {...ICON} />}
          onClick={() => void copyText(message)}
        >
          {p.copy}
        </Button>
      </div>
    </>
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
        autoComplete="off"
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
