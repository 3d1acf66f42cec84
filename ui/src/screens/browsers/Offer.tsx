// The code for a browser with its three steps, and the question that takes its place after the scan.
import { useEffect, useRef } from "react";
import { Copy, Smartphone } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Notice } from "../../components/Notice";
import { KnotSign } from "../../components/signs/KnotSign";
import { QrCode } from "../../components/signs/QrCode";
import { isolated } from "../../domain/names";
import { useText } from "../../i18n";
import type { BrowserOffer, OfferState } from "../../ipc/bindings";
import { SafetyWords } from "../private/SafetyWords";
import { useMinutesUntil } from "../settings/useMinutesUntil";

type OfferProps = {
  offer: BrowserOffer | null;
  state: OfferState | null;
  /** The node serves no browser. */
  isClosed: boolean;
  isBusy: boolean;
  onShow: () => void;
};

export function Offer({ offer, state, isClosed, isBusy, onShow }: OfferProps) {
  const t = useText().browsers;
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
              onClick={onShow}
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
            {t.steps.map((step) => (
              <li key={step}>{step}</li>
            ))}
          </ol>
          <Notice kind="warn">{t.warning}</Notice>
          {offer === null ? null : <Validity offer={offer} />}
        </div>
      </div>
      {offer === null ? null : <ByHand offer={offer} />}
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
      <KnotSign kind="waiting" size={14} />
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
