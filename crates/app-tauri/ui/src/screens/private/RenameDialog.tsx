// Gives a private topic another name, for this person alone.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { isComposing } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { isolated } from "../../domain/names";
import { useText } from "../../i18n";
import type { AppError, TopicView } from "../../ipc/bindings";
import { useTopics } from "../../stores/topics";
import { LockedTitle } from "./LockedTitle";

export function RenameDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.private.rename;
  const [name, setName] = useState(topic.name);
  const [error, setError] = useState<AppError | null>(null);
  const rename = async () => {
    if (name.trim() === "") return;
    const renamed = await useTopics.getState().rename(topic.id, name);
    if ("code" in renamed) setError(renamed);
    else onClose();
  };
  return (
    <Dialog
      isNarrow
      title={<LockedTitle text={p.title(isolated(topic.name))} name={topic.name} />}
      isUnsaved={name !== topic.name}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{t.cancel}</Button>
          <Button look="main" onClick={() => void rename()}>
            {p.do}
          </Button>
        </>
      }
    >
      <Field
        id="rename-name"
        data-first-focus
        label={p.label}
        help={p.help}
        value={name}
        onText={(text) => {
          setName(text);
          setError(null);
        }}
        onFocus={(event) => {
          event.target.select();
        }}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || isComposing(event.nativeEvent)) return;
          event.preventDefault();
          void rename();
        }}
      />
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </Dialog>
  );
}
