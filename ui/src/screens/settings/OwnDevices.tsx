// One's own devices.
import { useEffect, useState } from "react";
import { Laptop } from "lucide-react";
import { Button } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { usePoll } from "../../components/usePoll";
import { awaitsAnswers, urgentSteps } from "../../domain/checklist";
import { isolated } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { ownDeviceName } from "../../i18n/device-names";
import type { OwnDevicesView, OwnDeviceView } from "../../ipc/bindings";
import { useDevices, useIsLimited } from "../../stores/devices/devices";
import { useToasts } from "../../stores/app/toasts";
import { useTitles } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { AddDevice } from "./AddDevice";

const ASK_MS = 1_000;

export function OwnDevices() {
  const t = useText();
  const p = t.devices;
  const { view, error, load } = useDevices();
  const isLimited = useIsLimited();
  /** The device that came just now. */
  const [added, setAdded] = useState<string | null>(null);
  useEffect(() => void load(), [load]);
  const isArriving =
    added !== null && view?.devices.find(({ peer_id }) => peer_id === added)?.lacks !== 0;
  const list = view?.checklist;
  const isChanging =
    list !== undefined &&
    (urgentSteps(list) > 0 || awaitsAnswers(list) || list.renewed_talks !== undefined);
  usePoll(isArriving || isChanging, ASK_MS, load);
  return (
    <section className="setting" aria-labelledby="devices-title">
      <h3 id="devices-title" className="setting-label">
        {p.title}
      </h3>
      <p className="help">{p.help}</p>
      {error === null ? null : <ErrorNotice error={error} title={p.notListed} />}
      {view === null ? null : (
        <>
          {view.checklist.is_locked_out === true ? (
            <Notice kind="warn">{p.isLockedOut}</Notice>
          ) : view.is_removed ? (
            <Notice kind="warn">{p.isRemoved}</Notice>
          ) : null}
          {view.is_closed && !view.is_removed ? <Notice kind="warn">{p.isClosed}</Notice> : null}
          {view.devices.length < 2 ? <p className="setting-none">{p.only}</p> : null}
          <ul>
            {view.devices.map((device) => (
              <Device
                key={device.peer_id}
                device={device}
                view={view}
                isNew={device.peer_id === added}
              />
            ))}
          </ul>
          {view.is_removed ? null : view.can_add ? (
            <AddDevice
              onAdded={(peer) => {
                setAdded(peer);
                void load();
                useToasts.getState().show({ kind: "done", text: (text) => text.devices.added });
              }}
            />
          ) : (
            <p className="setting-none">{isLimited ? p.isLimited : p.addElsewhere}</p>
          )}
        </>
      )}
    </section>
  );
}

type DeviceProps = { device: OwnDeviceView; view: OwnDevicesView; isNew: boolean };

function Device({ device, view, isNew }: DeviceProps) {
  const t = useText();
  const p = t.devices;
  const language = useLanguage();
  const title = useTitles();
  const at = (time: string) => moment(Date.parse(time), Date.now(), language);
  const { peer_id: peer, is_this, kind, lacks } = device;
  const name = ownDeviceName(peer, view, t);
  const isUnpaired = view.checklist.unpaired.includes(peer);
  const isArriving = !is_this && !isUnpaired && (lacks === null ? isNew : lacks > 0);
  const open = (dialog: "rename-device" | "remove-device") => () => {
    useView.getState().setOverlay({ kind: dialog, peer });
  };
  return (
    <li className="device">
      <span className="device-cloth">
        <Laptop size={16} strokeWidth={1.75} aria-hidden="true" />
      </span>
      <div className="grow">
        <p className="device-name">
          <span>{name}</span>{" "}
          {is_this ? <span className="chip chip-accent">{p.thisDevice}</span> : null}
          {kind === null ? null : <span className="chip chip-neutral">{p.kinds[kind].name}</span>}
          {isUnpaired ? <span className="chip chip-warn">{p.unpaired}</span> : null}
        </p>
        <p className="help">
          {[
            ...(device.since === null ? [] : [p.since(at(device.since))]),
            ...(device.last_seen === null || is_this ? [] : [p.seen(at(device.last_seen))]),
          ].join(t.between)}
        </p>
        <p className="help">{p.topics(device.topics.map((topic) => isolated(title(topic))))}</p>
        {isArriving ? (
          <p className="device-arrives">
            {p.arrive(view.topics - (lacks ?? view.topics), view.topics)}
          </p>
        ) : null}
      </div>
      {view.is_removed ? null : (
        <div className="device-buttons">
          <Button size="small" aria-label={p.rename.title(name)} onClick={open("rename-device")}>
            {p.rename.do}
          </Button>
          {is_this ? null : (
            <Button size="small" aria-label={p.removeOf(name)} onClick={open("remove-device")}>
              {p.remove}
            </Button>
          )}
        </div>
      )}
    </li>
  );
}
