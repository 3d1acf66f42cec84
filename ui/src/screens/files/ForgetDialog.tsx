// Asks before a file is forgotten, because this device may have the only copy.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { FileName } from "../../components/files/FileName";
import { Notice } from "../../components/Notice";
import { useText } from "../../i18n";
import type { FileView } from "../../ipc/bindings";
import { forgetFile, useAvailability } from "../../stores/files";

type ForgetDialogProps = { topic: string; file: FileView; onClose: () => void };

export function ForgetDialog({ topic, file, onClose }: ForgetDialogProps) {
  const { files: t, cancel } = useText();
  const { state, held_by } = useAvailability(topic, file.id) ?? file;
  return (
    <Dialog
      title={t.forget}
      isNarrow
      onClose={onClose}
      footer={
        <>
          <Button data-first-focus onClick={onClose}>
            {cancel}
          </Button>
          <Button
            look="danger"
            onClick={() => {
              onClose();
              void forgetFile(topic, file.id);
            }}
          >
            {t.forgetDo}
          </Button>
        </>
      }
    >
      <FileName name={file.name} />
      <p className="dialog-text">{t.forgetMeans}</p>
      {state === "here" && held_by === 0 ? <Notice kind="warn">{t.onlyCopy}</Notice> : null}
    </Dialog>
  );
}
