// After a removal: whether a member has heard of it, and which devices have the new key, tied by one
// thread. It can be closed at once.
import { useCallback, useEffect, useRef, useState } from "react";
import { Button, LinkButton } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Notice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { keysAfter } from "../../domain/changes";
import { paced, type Paced } from "../../domain/pace";
import { clockWithSeconds, moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { InviteView, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { useView } from "../../stores/app/view";
import { HeardLine, isPending, useHeard } from "./Heard";
import { called, deviceName, usePersons } from "./usePersons";
import { usePoll } from "../../components/usePoll";

/** The node tells nothing when a device takes the key, so it is asked. */
const ASK_MS = 1000;
/** At most so often a screen reader is told how many have the key. */
const SAY_MS = 5000;

type RemovedProps = {
  topic: TopicView;
  /** The entry of the log. */
  id: string;
  /** The invites that were open before. */
  ended: readonly InviteView[];
  onClose: () => void;
};

export function RemovedDialog({ topic, id, ended, onClose }: RemovedProps) {
  const t = useText();
  const p = t.private.removal;
  const language = useLanguage();
  const own = useOwn();
  const roster = useRosterOf(topic.id);
  const persons = usePersons(topic);
  const entry = roster?.log.find((one) => one.id === id);
  const name = called(entry?.what === "removed" ? entry.member : null, t);
  const isOwn = entry !== undefined && entry.by?.pubkey === own?.pubkey;
  const heard = useHeard(topic.id, isOwn ? id : null);
  const counts = !isOwn || (heard !== null && !isPending(heard));
  const { have, all } = keysAfter(id, roster?.log ?? [], roster?.members ?? []);
  usePoll(
    have !== all,
    ASK_MS,
    useCallback(() => useRoster.getState().load(topic.id), [topic.id]),
  );

  const devices = persons.flatMap((person) =>
    person.devices.map((device) => {
      const whose = p.whose(called(person.author, t), deviceName(person, device, t));
      return { device, whose, hasKey: have > 0 && device.keySince !== null };
    }),
  );
  // Those that have it stand first, this one and then by when they got it: the thread is whole.
  const rank = ({ device }: (typeof devices)[number]) =>
    device.keySince === null ? Infinity : device.isOwn ? 0 : device.keySince;
  devices.sort((a, b) => (rank(a) === rank(b) ? 0 : rank(a) - rank(b)));
  const lacking = devices.filter((one) => !one.hasKey);
  const first = lacking[0];
  const isAlone = topic.neighbours === 0 && all > 1;
  const sentence = isAlone && have <= 1 ? p.offline(name) : p.haveKey(have, all);
  const [invite] = ended;
  return (
    <Dialog
      title={counts ? p.done(name) : p.doneHere(name)}
      onClose={onClose}
      footer={
        <>
          <span className="help grow">{counts ? p.nothingLeft : ""}</span>
          <Button look="main" data-first-focus onClick={onClose}>
            {p.close}
          </Button>
        </>
      }
    >
      <p className="removed-head">{sentence}</p>
      <Spoken sentence={sentence} />
      {first === undefined || lacking.every((one) => one.device.isHere) ? null : (
        <p className="dialog-text">
          {lacking.length === 1 ? p.getsIt(first.whose) : p.manyGetIt(lacking.length)}
        </p>
      )}
      {heard === null ? null : <HeardLine view={heard} />}
      <ul className="keyed">
        {devices.map(({ device, whose, hasKey }) => {
          const seen = device.lastSeen;
          return (
            <li key={device.id} className={hasKey ? "keyed-has" : undefined}>
              <StatusIcon kind={hasKey ? "done" : "waiting"} />
              <span className="ellipsis grow">{device.isOwn ? p.own(whose) : whose}</span>
              <span className="person-how">
                {hasKey && device.keySince !== null
                  ? clockWithSeconds(device.keySince, language)
                  : device.isHere
                    ? ""
                    : p.awaySince(seen === null ? null : moment(seen, Date.now(), language))}
              </span>
            </li>
          );
        })}
      </ul>
      {invite === undefined ? null : (
        <Notice kind="info">
          {ended.length === 1
            ? p.inviteEnded(
                invite.by.pubkey === own?.pubkey ? null : called(invite.by, t),
                invite.once,
              )
            : p.invitesEnded(ended.length)}
          <p className="notice-text">
            {p.needNew}{" "}
            <LinkButton
              onClick={() => {
                useView.getState().setOverlay({ kind: "invite", topic: topic.id });
              }}
            >
              {p.newInvite}
            </LinkButton>
          </p>
        </Notice>
      )}
    </Dialog>
  );
}

/** The same sentence for screen readers, at most once in five seconds. */
function Spoken({ sentence }: { sentence: string }) {
  const [said, setSaid] = useState("");
  const latest = useRef(sentence);
  const say = useRef<Paced | null>(null);
  useEffect(() => {
    say.current = paced(SAY_MS, () => {
      setSaid(latest.current);
    });
    return () => say.current?.cancel();
  }, []);
  useEffect(() => {
    latest.current = sentence;
    say.current?.();
  }, [sentence]);
  return (
    <p className="hidden-text" role="status">
      {said}
    </p>
  );
}
