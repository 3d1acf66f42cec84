// "I already use kukuri on another device": the text that it shows makes this device the same person.
import { useEffect, useState, type Ref } from "react";
import { Button } from "../../components/Button";
import { SecretField } from "../../components/SecretField";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { FoundSecret } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { PairingWords } from "./PairingWords";
import { useSetupProgress } from "./useSetupProgress";
import { WayForm, type WayHandle } from "./WayForm";

export function OtherDevice({ handle }: { handle: Ref<WayHandle> }) {
  const t = useText();
  const p = t.devices;
  const language = useLanguage();
  const { isBusy, failure, pair } = useApp();
  const [ticket, setTicket] = useState("");
  const [isTried, setTried] = useState(false);
  /** The kind of the text, if it is another one than this field takes. */
  const [other, setOther] = useState<FoundSecret | null>(null);
  const refused = isTried ? failure : null;
  useEffect(
    () => () => {
      // Another way was chosen. Once the profile is open, there is nothing to stop.
      void ipc.cancelSetup();
    },
    [],
  );
  const use = async () => {
    setTried(true);
    if (await pair(ticket)) return;
    // Without an answer the general message stands.
    const found = await ipc.findSecret(ticket).catch(() => null);
    setOther(found === "pairing" ? null : found);
  };
  const why =
    refused === null
      ? p.otherTicketHelp
      : refused.code === "network"
        ? p.noAnswer
        : other === null
          ? meaningOf(refused, language)
          : other === "ticket"
            ? t.private.secret.inviteAtStart
            : t.private.secret.is[other];
  return (
    <WayForm handle={handle} refused={refused} onUse={() => void use()}>
      <SecretField
        label={p.otherTicket}
        value={ticket}
        isWrong={refused !== null}
        help={why}
        onChange={(text) => {
          setTicket(text);
          setTried(false);
          setOther(null);
        }}
      />
      <div className="device-buttons">
        <Button look="main" aria-busy={isBusy} onClick={() => void use()}>
          {p.becomeYou}
        </Button>
        {isBusy ? (
          <>
            <Button onClick={() => void ipc.cancelSetup()}>{t.cancel}</Button>
            <Arriving />
          </>
        ) : null}
      </div>
      {isBusy ? <PairingWords /> : null}
    </WayForm>
  );
}

function Arriving() {
  const p = useText().devices;
  const progress = useSetupProgress();
  return (
    <span className="help" role="status">
      {progress?.step === "topics" ? p.arriveHere(progress.done, progress.total) : p.looking}
    </span>
  );
}
