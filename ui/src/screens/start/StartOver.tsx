// The way on for somebody who forgot the passphrase: erases the profile. Rust then starts the
// program again, at its first page.
import { useState } from "react";
import { Archive, KeyRound, Trash2, UserPlus } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { Tick } from "../../components/Tick";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";

export function StartOver({ onClose }: { onClose: () => void }) {
  const t = useText();
  const p = t.desktop.forgot;
  const [isSure, setSure] = useState(false);
  const { isBusy, error, ask } = useAsking();
  const startOver = () =>
    ask(async () => {
      await ipc.startOver();
    });
  return (
    <Dialog
      title={p.title}
      onClose={onClose}
      startsOnCancel
      action={
        <Button
          look="danger"
          disabled={!isSure}
          aria-busy={isBusy}
          onClick={() => void startOver()}
        >
          {p.do}
        </Button>
      }
    >
      <ul className="facts-list">
        <Fact icon={KeyRound}>{p.noReset}</Fact>
        <Fact icon={Trash2}>{p.deletes}</Fact>
        <Fact icon={Archive}>{p.returns}</Fact>
        <Fact icon={UserPlus}>{p.newcomer}</Fact>
      </ul>
      <Tick isOn={isSure} onChange={setSure}>
        {t.devices.erase.sure}
      </Tick>
      {error === null ? null : <ErrorNotice error={error} title={t.devices.erase.failed} />}
    </Dialog>
  );
}
