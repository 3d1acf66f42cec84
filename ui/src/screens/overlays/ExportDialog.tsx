// Exports a topic into a folder, and says what the export lacks. Only the window has it.
import { useEffect, useId, useState } from "react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Dialog } from "../../components/Dialog";
import { FileField } from "../../components/FileField";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useOperation } from "../../components/useOperation";
import { Working } from "../../components/Working";
import { isolated, titleOf } from "../../domain/names";
import { grouped } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { ExportView, TopicView } from "../../ipc/bindings";
import { useToasts } from "../../stores/app/toasts";

const LEFT_OUT = ["incomplete_topics", "missing_files", "expiring_messages", "secrets"] as const;

/** Somebody else may have named the topic, so only its letters and digits go into the path. */
function suggestFolder({ name }: TopicView): string {
  const today = new Date();
  const date = [today.getFullYear(), today.getMonth() + 1, today.getDate()];
  const words = name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return ["~/kukuri", ...words, ...date.map((part) => String(part).padStart(2, "0"))].join("-");
}

export function ExportDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const language = useLanguage();
  const form = useId();
  const { isBusy, error, ask, forget } = useAsking();
  const { progress, run, cancel } = useOperation();
  const [folder, setFolder] = useState(() => suggestFolder(topic));
  const [done, setDone] = useState<ExportView | null>(null);
  // Without the dialog, nobody would learn how the export ended.
  useEffect(() => cancel, [cancel]);
  const start = async () => {
    const failed = await ask(async () => {
      const result = await run(
        ipc.startExport(topic.id, folder.trim(), language).then(({ id }) => id),
      );
      if (result.kind === "export") setDone(result.export);
    });
    if (failed?.code === "interrupted")
      useToasts.getState().show({ kind: "done", text: (text) => text.export.cancelled });
  };
  const title = t.export.title(isolated(titleOf(topic)));
  if (done !== null) return <Exported title={title} done={done} onClose={onClose} />;
  return (
    <Dialog
      title={title}
      onClose={onClose}
      footer={
        <>
          <span className="grow">{isBusy ? <Working progress={progress} /> : null}</span>
          <Button onClick={onClose}>{t.cancel}</Button>
          <Button look="main" type="submit" form={form} aria-busy={isBusy}>
            {t.export.do}
          </Button>
        </>
      }
    >
      <p className="dialog-text">{t.export.means}</p>
      <Form id={form} className="dialog-remark" onSubmit={() => void start()}>
        <FileField
          purpose="make"
          data-first-focus
          required
          label={t.export.folder}
          help={t.export.notEncrypted}
          value={folder}
          onText={(text) => {
            setFolder(text);
            forget();
          }}
        />
      </Form>
      {error === null ? null : <ErrorNotice error={error} title={t.export.failed} />}
    </Dialog>
  );
}

type ExportedProps = { title: string; done: ExportView; onClose: () => void };

function Exported({ title, done, onClose }: ExportedProps) {
  const t = useText();
  return (
    <Dialog
      title={title}
      onClose={onClose}
      footer={
        <>
          <Button onClick={() => void copyText(done.index)}>{t.export.copyPath}</Button>
          <Button look="main" data-first-focus onClick={onClose}>
            {t.close}
          </Button>
        </>
      }
    >
      <p className="dialog-text" role="status">
        {t.export.done(done.messages, done.files)}
      </p>
      <p className="dialog-remark export-path">{done.index}</p>
      {LEFT_OUT.filter((what) => done[what] > 0).map((what) => (
        <p key={what} className="dialog-text dialog-remark">
          {t.export[what](grouped(done[what]))}
        </p>
      ))}
      <p className="help dialog-remark">{t.export.notEncrypted}</p>
    </Dialog>
  );
}
