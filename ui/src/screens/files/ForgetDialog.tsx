// Asks before a file is forgotten, because this device may have the only copy.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { FileName } from "../../components/files/FileName";
import { Notice } from "../../components/Notice";
import { useLanguage, useText } from "../../i18n";
import { sinceWords } from "../../i18n/unconfirmed";
import type { FileView } from "../../ipc/bindings";
import { forgetFile, useAvailability } from "../../stores/files/files";

type ForgetDialogProps = { topic: string; file: FileView; onClose: () => void };

export function ForgetDialog({ topic, file, onClose }: ForgetDialogProps) {
  const { files: t, cancel } = useText();
  const language = useLanguage();
  const { state, held_by, unconfirmed_since: since } = useAvailability(topic, file.id) ?? file;
  const warning =
    held_by === 0
      ? t.onlyCopy
      : since == null
        ? null
        : t.maybeOnlyCopy(sinceWords(since, language));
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
      {state === "here" && warning !== null ? <Notice kind="warn">{warning}</Notice> : null}
    </Dialog>
  );
}
