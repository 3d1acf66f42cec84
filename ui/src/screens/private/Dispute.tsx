// Removals of one person's devices that crossed: what came in, and the button for the all-clear.
import { Button } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { shortId } from "../../domain/names";
import { useText } from "../../i18n";
import type { DisputeView } from "../../ipc/bindings";
import { useDevices } from "../../stores/devices/devices";
import { called } from "./usePersons";

export function Dispute({ dispute }: { dispute: DisputeView }) {
  const t = useText();
  const p = t.devices.dispute;
  const { isBusy, error, ask } = useAsking();
  const arrivals = [
    ...dispute.devices.map((peer) => p.device(shortId(peer))),
    ...dispute.people.map((person) => called(person, t)),
  ];
  const giveAllClear = () => useDevices.getState().giveAllClear(dispute.topic_id, dispute.code);
  const button = (
    <Button size="small" aria-busy={isBusy} onClick={() => void ask(giveAllClear)}>
      {p.allClear}
    </Button>
  );
  return (
    <div className="timeline-notice">
      <Notice kind="warn" actions={button}>
        <Told
          text={dispute.is_own ? p.own(arrivals) : p.text(called(dispute.person, t), arrivals)}
        />
      </Notice>
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </div>
  );
}
