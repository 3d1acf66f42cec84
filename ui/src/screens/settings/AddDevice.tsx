// "Add a device": the pairing code, and the question about the device that has used it. The code
// ends when this is left.
import { useEffect, useRef, useState } from "react";
import { Copy, Plus } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { ErrorNotice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { QrCode } from "../../components/signs/QrCode";
import { useAsking } from "../../components/useAsking";
import { useOperation } from "../../components/useOperation";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { DeviceKind, PairingOffer } from "../../ipc/bindings";
import { SafetyWords } from "../private/SafetyWords";
import { useMinutesUntil } from "./useMinutesUntil";

const KINDS: readonly DeviceKind[] = ["full", "limited"];

/** The element with the choice of a kind, to which the checklist leads. */
export const ADD_DEVICE_ID = "add-device";

/** `onAdded` hears which device came. */
export function AddDevice({ onAdded }: { onAdded: (peer: string) => void }) {
  const t = useText();
  const [offer, setOffer] = useState<PairingOffer | null>(null);
  const [kind, setKind] = useState<DeviceKind>("full");
  const { isBusy, error, ask } = useAsking();
  const { progress, run, cancel } = useOperation();
  const begin = useRef<HTMLButtonElement>(null);
  useEffect(() => cancel, [cancel]);
  const start = async () => {
    const made = await ipc.showPairing(kind);
    setOffer(made);
    return made.operation;
  };
  const add = async () => {
    await ask(async () => {
      const result = await run(start());
      if (result.kind === "pairing") onAdded(result.peer_id);
    });
    setOffer(null);
    requestAnimationFrame(() => begin.current?.focus());
  };
  if (offer !== null && progress?.words !== undefined) {
    return <Question operation={offer.operation} words={progress.words} onRefuse={cancel} />;
  }
  if (offer !== null) return <Offer offer={offer} kind={kind} onCancel={cancel} />;
  return (
    <div className="pairing-begin">
      {error === null ? null : (
        <ErrorNotice
          error={error}
          title={t.devices.notAdded}
          text={error.code === "network" ? t.devices.nobodyCame : undefined}
        />
      )}
      <fieldset id={ADD_DEVICE_ID}>
        <legend className="setting-label">{t.devices.whichKind}</legend>
        <div className="picks picks-beside">
          {KINDS.map((one) => (
            <label key={one} className="pick">
              <input
                type="radio"
                name="device-kind"
                checked={kind === one}
                onChange={() => {
                  setKind(one);
                }}
              />
              <span>
                <strong>{t.devices.kinds[one].title}</strong>
                <span className="pick-more">{t.devices.kinds[one].means}</span>
              </span>
            </label>
          ))}
        </div>
      </fieldset>
      <Button
        ref={begin}
        icon={<Plus size={14} strokeWidth={2} aria-hidden="true" />}
        aria-busy={isBusy}
        onClick={() => void add()}
      >
        {t.devices.add}
      </Button>
    </div>
  );
}

type QuestionProps = { operation: number; words: string; onRefuse: () => void };

/** A device has used the code, and gets the account only if the user allows it. */
function Question({ operation, words, onRefuse }: QuestionProps) {
  const t = useText();
  const p = t.devices.question;
  const { isBusy, error, ask } = useAsking();
  return (
    <div className="pairing">
      <div className="pairing-steps" role="alert">
        <h4 className="setting-label">{p.title}</h4>
        <SafetyWords words={words} />
        <p className="help">{p.means}</p>
        <p className="help">{p.withoutWords}</p>
        {error === null ? null : <ErrorNotice error={error} />}
        <div className="pairing-foot">
          <Button autoFocus onClick={onRefuse}>
            {t.browsers.refuse}
          </Button>
          <Button
            look="main"
            aria-busy={isBusy}
            onClick={() => void ask(() => ipc.allowOperation(operation))}
          >
            {p.allow}
          </Button>
        </div>
      </div>
    </div>
  );
}

type OfferProps = { offer: PairingOffer; kind: DeviceKind; onCancel: () => void };

function Offer({ offer, kind, onCancel }: OfferProps) {
  const t = useText();
  const p = t.devices;
  const minutes = useMinutesUntil(Date.parse(offer.expires_at));
  const copy = useRef<HTMLButtonElement>(null);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    copy.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: "nearest" });
  }, []);
  return (
    <div
      ref={box}
      className="pairing"
      role="group"
      aria-label={p.add}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        event.stopPropagation();
        onCancel();
      }}
    >
      <QrCode text={offer.ticket} />
      <div className="pairing-steps">
        <h4 className="setting-label">{p.kinds[kind].add}</h4>
        <ol>
          <li>{p.chooseThere}</li>
          <li>{p.scanThere}</li>
          <li>{p.allowHere}</li>
        </ol>
        <div className="pairing-text">
          <input
            className="input input-code"
            readOnly
            aria-label={p.ticket}
            value={offer.ticket}
            onFocus={(event) => {
              event.target.select();
            }}
            autoComplete="off"
          />
          <Button
            ref={copy}
            icon={<Copy size={14} strokeWidth={2} aria-hidden="true" />}
            onClick={() => void copyText(offer.ticket)}
          >
            {t.copy}
          </Button>
        </div>
        <p className="help">{p.endsWhen}</p>
        <div className="pairing-foot">
          <StatusIcon kind="waiting" size={12} />
          <p className="help grow" role="status">
            {p.waits(minutes)}
          </p>
          <Button size="small" onClick={onCancel}>
            {t.cancel}
          </Button>
        </div>
      </div>
    </div>
  );
}
