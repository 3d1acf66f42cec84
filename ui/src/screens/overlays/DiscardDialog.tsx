// Asks before the user leaves settings into which they have typed.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { useText } from "../../i18n";

export function DiscardDialog({ leave, onClose }: { leave: () => void; onClose: () => void }) {
  const t = useText();
  return (
    <Dialog
      isNarrow
      title={t.discardTitle}
      onClose={onClose}
      footer={
        <>
          <Button look="danger" onClick={leave}>
            {t.discard}
          </Button>
          <Button data-first-focus onClick={onClose}>
            {t.goOn}
          </Button>
        </>
      }
    >
      <p className="dialog-text">{t.discardAsk}</p>
    </Dialog>
  );
}
