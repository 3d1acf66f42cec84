// What the members of a private topic should look into.
import { Button } from "../../components/Button";
import { Notice } from "../../components/Notice";
import { Told } from "../../components/Told";
import { isolated, nameOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { MemberWarning } from "../../ipc/bindings";
import { useDevices } from "../../stores/devices/devices";
import { useNicknames } from "../../stores/people/contacts";
import { useRosterOf } from "../../stores/private/roster";
import { useUndelivered } from "../../stores/private/undelivered";
import { useView } from "../../stores/app/view";
import { useTopics } from "../../stores/topics/topics";
import { Dispute } from "./Dispute";
import { called } from "./usePersons";

export function Warnings({ topic }: { topic: string }) {
  const t = useText();
  useNicknames();
  const { stillIn, sent } = t.devices;
  const isHere = (one: { topic_id: string }) => one.topic_id === topic;
  const devices = useDevices(({ view }) => view?.checklist.still_in) ?? [];
  const requests = useUndelivered((store) => store.requests);
  const disputes = useDevices(({ view }) => view?.checklist.disputes) ?? [];
  const roster = useRosterOf(topic);
  // A direct message has no admin to ask, and says itself that it is over.
  const isTalk = useTopics(({ topics }) =>
    topics.some((one) => one.id === topic && one.talk !== undefined),
  );
  const lockedOut = isTalk ? [] : (roster?.lockedOut ?? []);
  const texts = [
    ...(roster?.warnings ?? []).map((warning) => textOf(warning, t)),
    ...lockedOut.map((person) => t.devices.removedEachOther(called(person, t))),
    ...devices
      .filter(isHere)
      .map(({ person, removed_in }) => stillIn.text(called(person, t), isolated(removed_in))),
    ...requests
      .filter(isHere)
      .map(({ to, is_talk, waits_for_safe_topic }) =>
        waits_for_safe_topic === true
          ? t.moves.requestWaits.text(isolated(nameOf(to)))
          : sent[is_talk ? "talkFailed" : "inviteFailed"](called(to, t)),
      ),
  ];
  const { returnWaits } = t.private.warnings;
  const open = () => {
    useView.getState().setOverlay({ kind: "return-alone", topic });
  };
  const endWait = ipc.can("topic.return_alone") ? (
    <Button size="small" onClick={open}>
      {t.private.return.alone.open}
    </Button>
  ) : null;
  const notices = [...new Set(texts)].map((text) => (
    <div key={text} className="timeline-notice">
      <Notice kind="warn" actions={text === returnWaits ? endWait : null}>
        <Told text={text} />
      </Notice>
    </div>
  ));
  return (
    <>
      {disputes.filter(isHere).map((dispute) => (
        <Dispute key={dispute.person.pubkey} dispute={dispute} />
      ))}
      {notices}
    </>
  );
}

function textOf(warning: MemberWarning, t: Text): string {
  const p = t.private.warnings;
  switch (warning.what) {
    case "over_quota":
      return p.overQuota(called(warning.member, t));
    case "invite_reused":
      return p.inviteReused(warning.members.map((member) => called(member, t)));
    case "stranger":
      return p.stranger;
    case "unknown_to":
      return p.unknownTo(called(warning.member, t));
    case "unanswered":
      return p.unanswered;
    case "return_waits":
      return p.returnWaits;
  }
}
