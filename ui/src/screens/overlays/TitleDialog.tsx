// An admin sets the title and the description that all members of a private topic see.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { onEnter } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, originalTitleOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useTopics } from "../../stores/topics/topics";
import { useEdited } from "../../components/useEdited";

/** As in Rust. */
const DESCRIPTION_CHARS_MAX = 2000;

export function TitleDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.frame.shared;
  const original = originalTitleOf(topic);
  const title = useEdited(topic.shared_title?.text ?? original ?? titleOf(topic));
  const description = useEdited(topic.description?.text ?? "");
  const { isBusy, error, ask } = useAsking();
  const length = [...description.value.trim()].length;
  const isTooLong = length > DESCRIPTION_CHARS_MAX;
  const save = async () => {
    // The node refuses a description only for its length, so neither is saved if one is refused.
    if (isTooLong) return document.getElementById("topic-description")?.focus();
    if (title.isChanged) await ipc.setTitle(topic.id, title.value);
    if (description.isChanged) await ipc.setDescription(topic.id, description.value);
    await useTopics.getState().load();
    onClose();
  };
  return (
    <Dialog
      title={p.edit}
      isUnsaved={title.isChanged || description.isChanged}
      onClose={onClose}
      action={
        <Button look="main" aria-busy={isBusy} onClick={() => void ask(save)}>
          {t.save}
        </Button>
      }
    >
      <Field
        data-first-focus
        dir="auto"
        label={p.title}
        help={original === null ? p.help : p.helpWithNickname(isolated(titleOf(topic)))}
        value={title.value}
        onText={title.set}
        onKeyDown={onEnter(() => void ask(save))}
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
          value={description.value}
          aria-invalid={isTooLong}
          onChange={(event) => {
            description.set(event.target.value);
          }}
          autoComplete="off"
        />
        {isTooLong ? (
          <p className="help help-error" role="alert">
            {p.tooLong(length, DESCRIPTION_CHARS_MAX)}
          </p>
        ) : null}
        {topic.timer === undefined ? null : <p className="help">{p.staysWithTimer}</p>}
      </div>
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </Dialog>
  );
}
