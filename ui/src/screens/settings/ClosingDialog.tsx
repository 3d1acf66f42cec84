// Asks once whether kukuri should keep running when its window closes. Rust decides when.
import { useEffect } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { CloseChoice } from "../../ipc/bindings";
import { useSettings } from "../../stores/app/settings";

export function ClosingDialog({ onClose }: { onClose: () => void }) {
  const t = useText().desktop.closing;
  const hasTray = useSettings((store) => store.settings.has_tray);
  const load = useSettings((store) => store.load);
  const { error, ask } = useAsking();
  // The tray may have come since the start.
  useEffect(() => void load(), [load]);
  const answer = (choice: CloseChoice | null) =>
    void ask(async () => {
      await ipc.closeWindow(choice);
      onClose();
      await load();
    });
  return (
    <Dialog
      isNarrow
      title={t.title}
      onClose={() => {
        answer(null);
      }}
      footer={
        <>
          <Button
            onClick={() => {
              answer("quit");
            }}
          >
            {t.quit}
          </Button>
          <Button
            look="main"
            data-first-focus
            onClick={() => {
              answer(hasTray ? "keep_running" : "minimize");
            }}
          >
            {hasTray ? t.keepRunning : t.minimize}
          </Button>
        </>
      }
    >
      <div className="closing">
        <p className="dialog-text">{t.why}</p>
        <p className="dialog-text">{hasTray ? t.inTray : t.noTray}</p>
        <p className="help">{hasTray ? t.later : t.once}</p>
      </div>
      {error === null ? null : <ErrorNotice error={error} title={t.failed} />}
    </Dialog>
  );
}
