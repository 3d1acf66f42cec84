// The code for a browser with its three steps, and the question that takes its place after the scan.
import { useEffect, useRef, useState } from "react";
import { Copy, Smartphone } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Notice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { QrCode } from "../../components/signs/QrCode";
import { isolated } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import type { BrowserOffer, BrowsersView, OfferState } from "../../ipc/bindings";
import { SafetyWords } from "../private/SafetyWords";
import { Switch } from "../settings/fields";
import { useMinutesUntil } from "../settings/useMinutesUntil";

type OfferProps = {
  offer: BrowserOffer | null;
  state: OfferState | null;
  /** Null until it is read. */
  view: BrowsersView | null;
  isBusy: boolean;
  onShow: (isLan: boolean) => void;
};

/** The same code at another of the computer's addresses. */
function at(offer: BrowserOffer, address: string): BrowserOffer {
  if (!offer.other_addresses.includes(address)) return offer;
  return { ...offer, address, url: address + offer.url.slice(offer.address.length) };
}

export function Offer({ offer: made, state, view, isBusy, onShow }: OfferProps) {
  const { browsers: t, reach } = useText();
  const language = useLanguage();
  const [isLan, setLan] = useState(false);
  const [address, setAddress] = useState("");
  const offer = made === null ? null : at(made, address);
  const appUrl = view?.app_url ?? null;
  const isAnywhere = offer?.is_anywhere ?? (appUrl !== null && !isLan);
  const host = isAnywhere ? (offer?.address ?? appUrl) : null;
  const why = offer?.why_not_anywhere?.[language];
  const isClosed = view?.address === null && !view.browsers.some((one) => one.is_anywhere);
  const outcome =
    state?.state === "signed_in"
      ? t.signedInAs(isolated(state.browser.name))
      : state?.state === "ended"
        ? t.codeEnded
        : isClosed
          ? t.closedSoFar
          : null;
  return (
    <>
      <div className="sign-in-offer">
        {offer === null ? (
          <div className="offer-blank">
            <Button
              look="main"
              data-first-focus
              autoFocus={state !== null}
              aria-busy={isBusy}
              onClick={() => {
                onShow(isLan);
              }}
            >
              {state === null ? t.showCode : t.showNewCode}
            </Button>
            <p className="help" role="status">
              {outcome}
            </p>
          </div>
        ) : (
          <QrCode text={offer.url} keepsCase />
        )}
        <div className="offer-side">
          <ol className="offer-steps">
            {(isAnywhere ? reach : t).steps.map((step) => (
              <li key={step}>{step}</li>
            ))}
          </ol>
          <Notice kind="warn">{t.warning}</Notice>
          {offer === null ? null : <Validity offer={offer} />}
        </div>
      </div>
      <div className="offer-way">
        {why === undefined ? null : <Notice kind="warn">{reach.notAnywhere(why)}</Notice>}
        {host === null ? null : <Notice kind="warn">{reach.host(new URL(host).host)}</Notice>}
        {isAnywhere || view?.is_self_signed !== true ? null : (
          <Notice kind="info">{reach.selfSigned}</Notice>
        )}
        {made === null || made.other_addresses.length === 0 ? null : (
          <label className="offer-addresses">
            <span className="help">{reach.otherAddress}</span>
            <select
              className="input"
              value={offer?.address}
              onChange={(event) => {
                setAddress(event.target.value);
              }}
            >
              {[made.address, ...made.other_addresses].map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </label>
        )}
      </div>
      {offer === null || isAnywhere ? null : <ByHand offer={offer} />}
      {offer !== null || appUrl === null ? null : (
        <Switch label={reach.onlyLan} help={reach.onlyLanHelp} isOn={isLan} onChange={setLan} />
      )}
    </>
  );
}

function Validity({ offer }: { offer: BrowserOffer }) {
  const t = useText().browsers;
  const minutes = useMinutesUntil(Date.parse(offer.expires_at));
  const copy = useRef<HTMLButtonElement>(null);
  useEffect(() => copy.current?.focus({ preventScroll: true }), []);
  return (
    <div className="offer-foot">
      <StatusIcon kind="waiting" size={14} />
      <p className="grow" role="status">
        {t.worksFor(minutes)}
      </p>
      <Button
        ref={copy}
        icon={<Copy size={14} strokeWidth={2} aria-hidden="true" />}
        onClick={() => void copyText(offer.url)}
      >
        {t.copyLink}
      </Button>
    </div>
  );
}

function ByHand({ offer }: { offer: BrowserOffer }) {
  const t = useText().browsers;
  return (
    <div className="offer-by-hand">
      {offer.is_local ? <Notice kind="warn">{t.onlyHere}</Notice> : null}
      <p className="help">{t.withoutCamera}</p>
      <p className="offer-typed">
        <code className="selectable">{offer.address}</code>
        <code className="selectable offer-code">{offer.code}</code>
      </p>
      {offer.fingerprint === null ? null : (
        <>
          <p className="help">{t.selfSigned}</p>
          <code className="selectable offer-fingerprint">{offer.fingerprint}</code>
        </>
      )}
    </div>
  );
}

export function Question({ words, agent }: { words: string; agent: string }) {
  const t = useText().browsers;
  return (
    <div role="alert">
      <div className="offer-question">
        <span className="offer-sign">
          <Smartphone size={20} strokeWidth={1.75} aria-hidden="true" />
        </span>
        <div className="grow">
          <h3 className="heading">{t.question}</h3>
          <p className="help">{t.asks(isolated(agent))}</p>
        </div>
      </div>
      <SafetyWords words={words} />
    </div>
  );
}
