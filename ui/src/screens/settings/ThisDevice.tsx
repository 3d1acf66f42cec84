// What concerns this device alone: pairing it again, and erasing its profile.
import { useState } from "react";
import { Archive, KeyRound, Trash2, Users } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { Form } from "../../components/Form";
import { ErrorNotice, Notice } from "../../components/Notice";
import { SecretField } from "../../components/SecretField";
import { useAsking } from "../../components/useAsking";
import { Tick } from "../../components/Tick";
import { useRead } from "../../components/useRead";
import { isolated } from "../../domain/names";
import { daysSince } from "../../domain/time";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import { useApp } from "../../stores/app/app";
import { useDevices } from "../../stores/devices/devices";
import { useToasts } from "../../stores/app/toasts";
import { useUnheard } from "../../stores/private/unheard";
import { useView } from "../../stores/app/view";
import { OnlyCopies, useOnlyHere } from "../files/OnlyCopies";
import { PairingWords } from "../start/PairingWords";

export function ThisDevice() {
  const p = useText().devices;
  const isRemoved = useDevices(({ view }) => view?.is_removed === true);
  const open = (kind: "pair-again" | "erase-profile") => () => {
    useView.getState().setOverlay({ kind });
  };
  return (
    <section className="setting" aria-labelledby="this-device-title">
      <h3 id="this-device-title" className="setting-label">
        {p.here}
      </h3>
      {isRemoved ? null : (
        <div className="device">
          <p className="help grow">{p.pairAgain.help}</p>
          <Button size="small" onClick={open("pair-again")}>
            {p.pairAgain.title}
          </Button>
        </div>
      )}
      <div className="device">
        <p className="help grow">{p.erase.help}</p>
        <Button size="small" look="danger" onClick={open("erase-profile")}>
          {p.erase.open}
        </Button>
      </div>
    </section>
  );
}

export function PairAgainDialog({ onClose }: { onClose: () => void }) {
  const t = useText();
  const p = t.devices.pairAgain;
  const [ticket, setTicket] = useState("");
  const { isBusy, error, ask, forget } = useAsking();
  const pair = () =>
    ask(async () => {
      await useApp.getState().pairAgain(ticket);
      await useDevices.getState().load();
      onClose();
      useToasts.getState().show({ kind: "done", text: (now) => now.devices.pairAgain.done });
    });
  // The node is stopped until the pairing ends, so the dialog stays until then.
  const cancel = isBusy ? () => void ipc.cancelSetup() : onClose;
  return (
    <Dialog
      title={p.title}
      onClose={cancel}
      footer={
        <>
          <span className="help grow" role="status">
            {isBusy ? t.devices.looking : ""}
          </span>
          <Button onClick={cancel}>{t.cancel}</Button>
          <Button look="main" aria-busy={isBusy} onClick={() => void pair()}>
            {t.devices.becomeYou}
          </Button>
        </>
      }
    >
      <Form onSubmit={() => void pair()}>
        <SecretField
          data-first-focus
          label={t.devices.otherTicket}
          value={ticket}
          help={t.devices.otherTicketHelp}
          onChange={(text) => {
            setTicket(text);
            forget();
          }}
        />
      </Form>
      {isBusy ? <PairingWords /> : null}
      <p className="dialog-text dialog-remark">{p.keeps}</p>
      {error === null ? null : (
        <ErrorNotice
          error={error}
          title={p.failed}
          text={error.code === "network" ? t.devices.noAnswer : undefined}
        />
      )}
    </Dialog>
  );
}

/** What the user must know before the profile goes. */
async function readAtStake() {
  const [keys, { last }] = await Promise.all([ipc.ownerKeys(), ipc.backups()]);
  const ownerKeys = keys.filter((key) => key.is_here).map((key) => isolated(key.topic));
  return { ownerKeys, backup: last };
}

/** Nothing can be erased before the owner keys that go are on screen. */
export function EraseProfileDialog({ onClose }: { onClose: () => void }) {
  const t = useText();
  const p = t.devices.erase;
  const { value: atStake, error: unread } = useRead(readAtStake, []);
  const onlyHere = useOnlyHere(null);
  const { value: undelivered, error: uncounted } = useRead(ipc.undelivered, []);
  const isCounted = onlyHere !== null && (undelivered !== null || uncounted !== null);
  const [isSure, setSure] = useState(false);
  const unheard = useUnheard((store) => store.topics);
  const { isBusy, error, ask } = useAsking();
  const madeAt = atStake?.backup?.made_at;
  return (
    <Dialog
      title={p.title}
      onClose={onClose}
      startsOnCancel
      action={
        <Button
          look="danger"
          disabled={atStake === null || !isCounted || !isSure}
          aria-busy={isBusy}
          onClick={() => void ask(useApp.getState().erase)}
        >
          {p.do}
        </Button>
      }
    >
      <ul className="facts-list">
        <Fact icon={Trash2}>{p.deletes}</Fact>
        <Fact icon={Users}>{p.tellsNobody}</Fact>
        {atStake === null ? null : (
          <Fact icon={Archive}>
            {madeAt === undefined
              ? p.noBackup
              : p.backup(daysSince(Date.parse(madeAt), Date.now()))}
          </Fact>
        )}
        {atStake === null || atStake.ownerKeys.length === 0 ? null : (
          <Fact icon={KeyRound}>{p.ownerKeys(atStake.ownerKeys)}</Fact>
        )}
      </ul>
      <OnlyCopies count={onlyHere} where="here" />
      {undelivered === null || undelivered.length === 0 ? null : (
        <Notice kind="warn">
          {p.undelivered(
            undelivered.reduce((sum, one) => sum + one.count, 0),
            undelivered.map((one) => isolated(one.topic)),
          )}
        </Notice>
      )}
      {uncounted === null ? null : <Notice kind="warn">{p.uncounted}</Notice>}
      <Tick isOn={isSure} onChange={setSure}>
        {p.sure}
      </Tick>
      {unheard.length === 0 ? null : (
        <Notice kind="warn">{p.unheard(unheard.map((one) => isolated(one.topic)))}</Notice>
      )}
      {unread === null ? null : <ErrorNotice error={unread} />}
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </Dialog>
  );
}
