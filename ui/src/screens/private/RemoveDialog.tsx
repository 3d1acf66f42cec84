// Before a removal: what it does, and what it cannot undo. The first focus is on the button that
// changes nothing.
import { useState } from "react";
import { Archive, Clock, Eye, KeyRound, Lock, MessageCircle, UserPlus } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { Name } from "../../components/Name";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { invitedBy } from "../../domain/changes";
import { isolated, shortId } from "../../domain/names";
import type { Person } from "../../domain/presence";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { useView } from "../../stores/app/view";
import { LockedTitle } from "./LockedTitle";
import { useHindrance } from "./useHindrance";
import { called, deviceName, usePersons } from "./usePersons";
import { useTopic, useTopicName } from "../../stores/topics/topics";

type RemoveProps = { topic: TopicView; pubkey: string; onClose: () => void };

export function RemoveDialog({ topic, pubkey, onClose }: RemoveProps) {
  const persons = usePersons(topic);
  const hindrance = useHindrance(topic);
  // Somebody else may remove them meanwhile.
  const [person] = useState(() => persons.find((one) => one.author.pubkey === pubkey));
  if (person === undefined) return null;
  return (
    <Removal
      topic={topic.id}
      person={person}
      persons={persons}
      hindrance={hindrance}
      onClose={onClose}
    />
  );
}

type RemovalProps = {
  topic: string;
  person: Person;
  persons: readonly Person[];
  /** Why this device can remove nobody. */
  hindrance: string | null;
  onClose: () => void;
};

function Removal({ topic, person, persons, hindrance, onClose }: RemovalProps) {
  const t = useText();
  const p = t.private.removal;
  const language = useLanguage();
  const own = useOwn();
  const roster = useRosterOf(topic);
  const topicName = useTopicName(topic);
  const hasSharedSecret = useTopic(topic)?.has_shared_secret === true;
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const { author } = person;
  const name = called(author, t);
  const invites = roster?.invites ?? [];
  const inviter = invitedBy(author.pubkey, roster?.log ?? []);
  const since = moment(person.since, Date.now(), language).date;
  const owner = persons.find((one) => one.role === "owner");
  const isOwner = persons.some((one) => one.role === "owner" && one.author.pubkey === own?.pubkey);
  const needsOwner = person.role !== "member" && !isOwner;
  const whyNot = needsOwner
    ? p.isAdmin(name, owner === undefined ? null : called(owner.author, t))
    : hindrance;
  const away = persons
    .filter((one) => one !== person && one.author.pubkey !== author.pubkey)
    .flatMap((one) => one.devices.map((device) => ({ one, device })))
    .filter(({ device }) => !device.isHere)
    .map(({ one, device }) => p.whose(called(one.author, t), deviceName(one, device, t)));

  const remove = async () => {
    const { change } = useRoster.getState();
    const failed = await change(topic, () => ipc.removeMember(topic, author.pubkey));
    if (failed !== null) return failed;
    const log = useRoster.getState().rosters[topic]?.log ?? [];
    const entry = log.findLast(
      (one) => one.what === "removed" && one.member?.pubkey === author.pubkey,
    );
    if (entry === undefined) onClose();
    else useView.getState().setOverlay({ kind: "removed", topic, id: entry.id, invites });
  };
  return (
    <Dialog
      title={<LockedTitle text={p.title(name, isolated(topicName))} name={topicName} />}
      onClose={onClose}
      footer={
        <>
          <Button data-first-focus onClick={onClose}>
            {p.keep(name)}
          </Button>
          {whyNot !== null ? null : (
            <Button look="danger" aria-busy={isBusy} onClick={() => void ask(remove)}>
              {isBusy ? p.removing : p.remove(name)}
            </Button>
          )}
        </>
      }
    >
      <div className="removal-who">
        <Avatar pubkey={author.pubkey} size={40} />
        <div className="grow">
          {/* After a theft, the victim's checklist names people by this form of their key. */}
          <Name author={author} /> <span className="key">{shortId(author.pubkey)}</span>
          <p className="person-how">
            {p.member(since, inviter === null ? null : called(inviter, t), person.devices.length)}
          </p>
        </div>
      </div>
      {whyNot !== null ? (
        <p className="dialog-text">{whyNot}</p>
      ) : (
        <>
          <h3 className="setting-label">{p.does}</h3>
          <ul className="facts-list">
            <Fact icon={Lock}>{p.noPosts(name)}</Fact>
            <Fact icon={KeyRound}>{p.newKey}</Fact>
            {invites.length === 0 ? null : <Fact icon={UserPlus}>{p.invites(invites.length)}</Fact>}
            <Fact icon={Eye}>{p.seen(name)}</Fact>
          </ul>
          <h3 className="setting-label">{p.cannot}</h3>
          <ul className="facts-list">
            <Fact icon={Archive}>{p.keeps(name)}</Fact>
            <Fact icon={MessageCircle}>{p.stays(name)}</Fact>
            {away.length === 0 ? null : <Fact icon={Clock}>{p.away(away, away.length, name)}</Fact>}
          </ul>
          {hasSharedSecret ? (
            <Notice kind="warn">{t.private.sharedSecret.canReturn(name)}</Notice>
          ) : (
            <p className="help">{p.again(name)}</p>
          )}
        </>
      )}
      {error === null ? null : (
        <ErrorNotice
          error={error}
          title={p.failed(meaningOf(error, language))}
          text={
            error.code === "refused" && person.role !== "member"
              ? t.devices.owner.ifInFile
              : p.unchanged
          }
        />
      )}
      <p className="help dialog-remark">{p.who}</p>
    </Dialog>
  );
}
