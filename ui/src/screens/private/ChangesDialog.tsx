// Who came, left and changed what: the log of a private topic in plain sentences, newest first.
import { useState } from "react";
import { Button, LinkButton } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Told } from "../../components/Told";
import { departures, isFounding } from "../../domain/changes";
import { fullTime, moment } from "../../domain/time";
import { useLanguage, useText, type Text } from "../../i18n";
import type { LogEntryView } from "../../ipc/bindings";
import { useRosterOf } from "../../stores/private/roster";
import { called } from "./usePersons";

/** Lines at first, and added by each press. */
const SHOWN = 100;

export function ChangesDialog({ topic, onClose }: { topic: string; onClose: () => void }) {
  const t = useText();
  const language = useLanguage();
  const roster = useRosterOf(topic);
  const log = roster?.log ?? [];
  const [limit, setLimit] = useState(SHOWN);
  const left = departures(log, roster?.lockedOut);
  const entries = log.filter((entry) => !isFounding(entry)).reverse();
  const now = Date.now();
  return (
    <Dialog
      title={t.private.log.title}
      onClose={onClose}
      footer={
        <Button look="main" data-first-focus onClick={onClose}>
          {t.private.removal.close}
        </Button>
      }
    >
      <ol className="changes">
        {entries.slice(0, limit).map((entry) => {
          const at = Date.parse(entry.at);
          const { day, date, clock, isToday } = moment(at, now, language);
          const told = toldOf(entry, log, left.has(entry.id), t);
          return (
            <li key={entry.id} className="change">
              <span className="grow">
                <Told text={entry.is_void === true ? t.private.log.isVoid(told) : told} />
              </span>
              <time dateTime={entry.at} title={fullTime(at, language)}>
                {isToday ? clock : `${day === date ? date : day} ${clock}`}
              </time>
            </li>
          );
        })}
      </ol>
      {entries.length > limit ? (
        <LinkButton
          onClick={() => {
            setLimit(limit + SHOWN);
          }}
        >
          {t.showMore}
        </LinkButton>
      ) : null}
    </Dialog>
  );
}

function toldOf(
  entry: LogEntryView,
  log: readonly LogEntryView[],
  hasLeft: boolean,
  t: Text,
): string {
  const p = t.private.log;
  const who = called(entry.by, t);
  const makerOf = (invite: string | null) =>
    log.find((other) => invite !== null && other.id === invite)?.by ?? null;
  switch (entry.what) {
    case "founded":
      return p.founded(who);
    case "named_admin":
      return p.madeAdmin(called(entry.member, t));
    case "removed":
      if (entry.by_owner_key === true) return p.ownerKeyRemoved(called(entry.member, t));
      return p.removed(who, called(entry.member, t));
    case "invited":
      return p.invited(who, entry.once);
    case "withdrew": {
      if (entry.invite === null) return p.revokedAll(who);
      const maker = makerOf(entry.invite);
      if (entry.is_used) return p.inviteUsed(called(maker, t));
      const isOther = maker !== null && maker.pubkey !== entry.by?.pubkey;
      return p.revokedOne(who, isOther ? called(maker, t) : null);
    }
    case "joined": {
      if (entry.is_refused) return p.refused(who);
      if (entry.by_owner_key === true) return p.joinedByOwnerKey(who);
      const maker = makerOf(entry.invite);
      return p.joined(who, maker === null ? null : called(maker, t));
    }
    case "added_device":
      return p.addedDevice(who);
    case "put_out_device":
      return hasLeft ? p.left(who) : p.removedDevice(who);
    case "new_secret":
      return p.newKey(who);
  }
}
