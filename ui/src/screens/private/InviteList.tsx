// The invites of a private topic, and who used them. An open one can be revoked.
import { useState } from "react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { Details } from "../../components/Details";
import { ErrorNotice } from "../../components/Notice";
import { Told } from "../../components/Told";
import { givenName } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, InviteView } from "../../ipc/bindings";
import { isPastItsEnd } from "../../stores/private/invites";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { called } from "./usePersons";

/** Closed invites at first, and added by each press. */
const CLOSED_SHOWN = 20;

type InviteListProps = {
  topic: string;
  /** The id of the invite that is on screen already. */
  without: string | null;
  onShow: (id: string) => void;
};

export function InviteList({ topic, without, onShow }: InviteListProps) {
  const t = useText();
  const p = t.private;
  const roster = useRosterOf(topic);
  const others = (invites: readonly InviteView[] = []) =>
    invites.filter(({ id }) => id !== without);
  const open = others(roster?.invites);
  const closed = others(roster?.closedInvites).sort((a, b) => b.at.localeCompare(a.at));
  const [limit, setLimit] = useState(CLOSED_SHOWN);
  const [error, setError] = useState<AppError | null>(null);
  const revoke = async (id: string) => {
    setError(await useRoster.getState().change(topic, () => ipc.revokeInvite(topic, id)));
  };
  return (
    <>
      {open.length === 0 ? null : (
        <>
          <h3 className="setting-label dialog-remark">{p.open.title}</h3>
          <ul className="invites">
            {open.map((invite) => (
              <OneInvite
                key={invite.id}
                invite={invite}
                onShow={() => onShow(invite.id)}
                onRevoke={() => void revoke(invite.id)}
              />
            ))}
          </ul>
        </>
      )}
      {error === null ? null : <ErrorNotice error={error} title={p.invite.notRevoked} />}
      {closed.length === 0 ? null : (
        <Details label={p.open.closed}>
          <ul className="invites">
            {closed.slice(0, limit).map((invite) => (
              <OneInvite key={invite.id} invite={invite} />
            ))}
          </ul>
          {closed.length > limit ? (
            <button type="button" className="link" onClick={() => setLimit(limit + CLOSED_SHOWN)}>
              {t.showMore}
            </button>
          ) : null}
        </Details>
      )}
    </>
  );
}

type OneInviteProps = { invite: InviteView; onShow?: () => void; onRevoke?: () => void };

function OneInvite({ invite, onShow, onRevoke }: OneInviteProps) {
  const t = useText();
  const language = useLanguage();
  const p = t.private;
  const at = (time: string) => moment(Date.parse(time), Date.now(), language);
  const until = invite.expires_at === null || invite.is_closed ? null : at(invite.expires_at);
  const whom = p.open.whom(invite.once, until);
  const label = invite.to === undefined ? givenName(invite.label) : p.open.to(called(invite.to, t));
  const guests = invite.used_by.map((guest) => called(guest, t));
  return (
    <li className="invite-row">
      <Avatar pubkey={invite.by.pubkey} size={32} />
      <div className="grow">
        <p>
          <Told
            text={[...(label === null ? [] : [label]), p.open.by(called(invite.by, t))].join(
              t.between,
            )}
          />
        </p>
        <p className="person-how">
          {invite.is_closed ? [at(invite.at).date, whom].join(t.between) : whom}
        </p>
        {invite.is_kept === true && !invite.is_closed && isPastItsEnd(invite) ? (
          <p className="person-how">{t.joiningByInvite.invite.isLate}</p>
        ) : null}
        {invite.words === undefined ? null : (
          <p className="person-how">{p.open.words(invite.words)}</p>
        )}
        {guests.length === 0 && !invite.is_closed ? null : (
          <p className="person-how">
            <Told text={guests.length === 0 ? p.open.neverUsed : p.open.usedBy(guests)} />
          </p>
        )}
      </div>
      {invite.words !== undefined && !invite.is_closed ? (
        <Button size="small" aria-label={`${p.open.show}: ${label ?? whom}`} onClick={onShow}>
          {p.open.show}
        </Button>
      ) : onRevoke === undefined ? null : (
        <Button
          look="danger"
          size="small"
          aria-label={`${p.invite.revoke}: ${label ?? whom}`}
          onClick={onRevoke}
        >
          {p.invite.revoke}
        </Button>
      )}
    </li>
  );
}
