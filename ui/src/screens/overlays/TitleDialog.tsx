// An admin sets the title and the description that all members of a private topic see.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { isComposing } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, originalTitleOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useTopics } from "../../stores/topics/topics";

export function TitleDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.frame.shared;
  // Only what the user has edited is saved, so that it undoes no change that another admin makes meanwhile.
  const [title, setTitle] = useState<string | null>(null);
  const [description, setDescription] = useState<string | null>(null);
  const { isBusy, error, ask } = useAsking();
  const original = originalTitleOf(topic);
  const save = async () => {
    if (title !== null) await ipc.setTitle(topic.id, title);
    if (description !== null) await ipc.setDescription(topic.id, description);
    await useTopics.getState().load();
    onClose();
  };
  return (
    <Dialog
      title={p.edit}
      isUnsaved={title !== null || description !== null}
      onClose={onClose}
      footer={(leave) => (
        <>
          <Button onClick={leave}>{t.cancel}</Button>
          <Button look="main" aria-busy={isBusy} onClick={() => void ask(save)}>
            {t.save}
          </Button>
        </>
      )}
    >
      <Field
        data-first-focus
        dir="auto"
        label={p.title}
        help={original === null ? p.help : p.helpWithNickname(isolated(titleOf(topic)))}
        value={title ?? topic.shared_title?.text ?? original ?? titleOf(topic)}
        onText={setTitle}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || isComposing(event.nativeEvent)) return;
          event.preventDefault();
          void ask(save);
        }}
      />
      <div className="field">
        <label className="setting-label" htmlFor="topic-description">
          {p.description}
        </label>
        <textarea
          id="topic-description"
          className="input"
          dir="auto"
          rows={4}
          value={description ?? topic.description?.text ?? ""}
          onChange={(event) => {
            setDescription(event.target.value);
          }}
          autoComplete="off"
        />
        {topic.timer === undefined ? null : <p className="help">{p.staysWithTimer}</p>}
      </div>
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </Dialog>
  );
}
