// One's own devices.
import { useEffect, useRef, useState } from "react";
import { Laptop } from "lucide-react";
import { Button } from "../../components/Button";
import { ErrorNotice } from "../../components/Notice";
import { isolated } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, OwnDevicesView, OwnDeviceView } from "../../ipc/bindings";
import { useToasts } from "../../stores/toasts";
import { AddDevice } from "./AddDevice";

const ASK_MS = 1_000;

const names = (topics: readonly string[]) => topics.map(isolated);

export function OwnDevices() {
  const t = useText();
  const [view, setView] = useState<OwnDevicesView | null>(null);
  const [error, setError] = useState<AppError | null>(null);
  /** The device that came just now. */
  const [added, setAdded] = useState<string | null>(null);
  const devices = view?.devices ?? null;
  const topics = view?.topics ?? null;
  const load = async () => {
    try {
      setView(await ipc.ownDevices());
    } catch (thrown) {
      setError(ipc.errorOf(thrown));
    }
  };
  useEffect(() => void load(), []);
  const isArriving = added !== null && devices?.find(isPeer(added))?.lacks !== 0;
  useEffect(() => {
    if (!isArriving) return;
    const timer = setInterval(() => void load(), ASK_MS);
    return () => {
      clearInterval(timer);
    };
  }, [isArriving]);
  return (
    <section className="setting" aria-labelledby="devices-title">
      <h3 id="devices-title" className="setting-label">
        {t.devices.title}
      </h3>
      <p className="help">{t.devices.help}</p>
      {error === null ? null : <ErrorNotice error={error} title={t.devices.notRemoved} />}
      {devices !== null && devices.length < 2 ? (
        <p className="setting-none">{t.devices.only}</p>
      ) : null}
      <ul>
        {devices?.map((device) => (
          <Device
            key={device.peer_id}
            device={device}
            topics={device.peer_id === added || device.lacks !== null ? topics : null}
            onRemoved={() => void load()}
            onError={setError}
          />
        ))}
      </ul>
      {view?.can_add === true ? (
        <AddDevice
          onAdded={(peer) => {
            setAdded(peer);
            void load();
            useToasts.getState().show({ kind: "done", text: (text) => text.devices.added });
          }}
        />
      ) : null}
      {view?.can_add === false ? <p className="help">{t.devices.addElsewhere}</p> : null}
    </section>
  );
}

const isPeer = (peer: string) => (device: OwnDeviceView) => device.peer_id === peer;

type DeviceProps = {
  device: OwnDeviceView;
  /** How many topics it is to have, where that is known. */
  topics: number | null;
  onRemoved: () => void;
  onError: (error: AppError | null) => void;
};

function Device({ device, topics, onRemoved, onError }: DeviceProps) {
  const t = useText();
  const language = useLanguage();
  const [isAsked, setAsked] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const keep = useRef<HTMLButtonElement>(null);
  const ask = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isAsked) keep.current?.focus();
  }, [isAsked]);
  const at = (time: string) => moment(Date.parse(time), Date.now(), language);
  const name = t.devices.named(device.peer_id);
  const remove = async () => {
    setBusy(true);
    try {
      const { topics, kept, has_key_of } = await ipc.removeDevice(device.peer_id);
      const { show } = useToasts.getState();
      show({ kind: "done", text: (text) => text.devices.removed(topics.length) });
      if (kept.length > 0) show({ kind: "trying", text: (text) => text.devices.kept(names(kept)) });
      if (has_key_of.length > 0) {
        show({ kind: "trying", text: (text) => text.devices.hasKeyOf(names(has_key_of)) });
      }
      onError(null);
      onRemoved();
    } catch (thrown) {
      onError(ipc.errorOf(thrown));
    }
    setBusy(false);
    setAsked(false);
  };
  return (
    <li className="device">
      <span className="device-cloth">
        <Laptop size={16} strokeWidth={1.75} aria-hidden="true" />
      </span>
      <div className="grow">
        <p className="device-name">
          {name}{" "}
          {device.is_this ? <span className="chip chip-accent">{t.devices.thisDevice}</span> : null}
        </p>
        <p className="help">
          {[
            ...(device.since === null ? [] : [t.devices.since(at(device.since))]),
            ...(device.last_seen === null || device.is_this
              ? []
              : [t.devices.seen(at(device.last_seen))]),
          ].join(t.between)}
        </p>
        <p className="help">{t.devices.topics(names(device.topics))}</p>
        {device.is_this || topics === null || device.lacks === 0 ? null : (
          <p className="device-arrives">
            {t.devices.arrive(topics - (device.lacks ?? topics), topics)}
          </p>
        )}
        {isAsked ? (
          <div
            className="device-ask"
            onKeyDown={(event) => {
              if (event.key !== "Escape") return;
              event.preventDefault();
              event.stopPropagation();
              setAsked(false);
              requestAnimationFrame(() => ask.current?.focus());
            }}
          >
            <p>{t.devices.removes}</p>
            <p>{t.devices.keeps}</p>
            <p className="device-buttons">
              <Button
                ref={keep}
                onClick={() => {
                  setAsked(false);
                }}
              >
                {t.devices.keep}
              </Button>
              <Button look="danger" aria-busy={isBusy} onClick={() => void remove()}>
                {t.devices.removeOf(name)}
              </Button>
            </p>
          </div>
        ) : null}
      </div>
      {device.is_this || isAsked ? null : (
        <Button
          ref={ask}
          size="small"
          aria-label={t.devices.removeOf(name)}
          onClick={() => {
            setAsked(true);
          }}
        >
          {t.devices.remove}
        </Button>
      )}
    </li>
  );
}
