// Renames or removes one of this person's devices.
import { useState } from "react";
import { Archive, Lock, LogOut, Unlink } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { Field } from "../../components/Field";
import { moveFocus, onEnter } from "../../components/focus";
import { LossQuestions } from "../../components/LossQuestions";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { WORST_LOSS } from "../../domain/checklist";
import { isolated } from "../../domain/names";
import { useText } from "../../i18n";
import { ownDeviceName } from "../../i18n/device-names";
import * as ipc from "../../ipc";
import { useDevices } from "../../stores/devices/devices";
import { useToasts } from "../../stores/app/toasts";
import { useUnheard } from "../../stores/private/unheard";
import { OnlyCopies, useOnlyOn } from "../files/OnlyCopies";
import { CHECKLIST_ID } from "./Checklist";
import { useEdited } from "../../components/useEdited";

type DeviceProps = { peer: string; onClose: () => void };

export function RenameDeviceDialog({ peer, onClose }: DeviceProps) {
  const t = useText();
  const p = t.devices.rename;
  const { view, load } = useDevices();
  const before = view?.devices.find((one) => one.peer_id === peer)?.name ?? "";
  const { value: name, set: setName, isChanged } = useEdited(before);
  const { isBusy, error, ask, forget } = useAsking();
  const rename = () =>
    ask(async () => {
      if (isChanged) await ipc.renameDevice(peer, name.trim());
      await load();
      onClose();
    });
  return (
    <Dialog
      isNarrow
      title={p.title(ownDeviceName(peer, view, t))}
      isUnsaved={isChanged}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{t.cancel}</Button>
          <Button look="main" aria-busy={isBusy} onClick={() => void rename()}>
            {p.do}
          </Button>
        </>
      }
    >
      <Field
        data-first-focus
        label={p.label}
        help={p.help}
        value={name}
        onText={(text) => {
          setName(text);
          forget();
        }}
        onFocus={(event) => {
          event.target.select();
        }}
        onKeyDown={onEnter(() => void rename())}
      />
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </Dialog>
  );
}

/** The first focus is on the button that changes nothing. */
export function RemoveDeviceDialog({ peer, onClose }: DeviceProps) {
  const t = useText();
  const p = t.devices;
  const { view, load } = useDevices();
  const name = ownDeviceName(peer, view, t);
  const device = view?.devices.find((one) => one.peer_id === peer);
  const isLimited = device?.kind === "limited";
  const hasNoOwnerKeys = device?.has_no_owner_keys === true;
  const ownerKeys = device?.only_owner_keys ?? [];
  const onlyThere = useOnlyOn(peer);
  const [loss, setLoss] = useState({ ...WORST_LOSS, had_owner_keys: !hasNoOwnerKeys });
  const { isBusy, error, ask } = useAsking();
  const remove = () =>
    ask(async () => {
      await ipc.removeDevice(peer, loss);
      useUnheard.getState().refresh();
      await load();
      onClose();
      useToasts.getState().show({ kind: "done", text: (now) => now.devices.removed(name) });
      // The button that opened this is gone.
      requestAnimationFrame(() => {
        moveFocus(document.getElementById(CHECKLIST_ID));
      });
    });
  return (
    <Dialog
      title={p.removeTitle(name)}
      onClose={onClose}
      footer={
        <>
          <Button data-first-focus onClick={onClose}>
            {p.keep}
          </Button>
          <Button look="danger" aria-busy={isBusy} onClick={() => void remove()}>
            {p.removeOf(name)}
          </Button>
        </>
      }
    >
      <ul className="facts-list">
        <Fact icon={Lock}>{p.removes}</Fact>
        {loss.is_wiped ? null : <Fact icon={Archive}>{p.keeps}</Fact>}
        {(isLimited && loss.is_wiped) || view?.is_closed === true ? null : (
          <Fact icon={Unlink}>{p.closes}</Fact>
        )}
        {loss.is_wiped ? null : <Fact icon={LogOut}>{p.signsOut}</Fact>}
      </ul>
      {ownerKeys.length === 0 ? null : (
        <Notice kind="warn">{p.owner.onlyThere(ownerKeys.map(isolated))}</Notice>
      )}
      <OnlyCopies count={onlyThere} where="there" />
      <LossQuestions loss={loss} hasNoOwnerKeys={hasNoOwnerKeys} onChange={setLoss} />
      {error === null ? null : <ErrorNotice error={error} title={p.notRemoved} />}
    </Dialog>
  );
}
