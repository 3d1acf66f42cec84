// Gives a topic or a person a name for the user alone.
import { useState } from "react";
import { Button, LinkButton } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { onEnter } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { isolated, nameOf, originalTitleOf, profileNameOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { AppError, AuthorView, TopicView } from "../../ipc/bindings";
import { useContacts } from "../../stores/people/contacts";
import { useTopics } from "../../stores/topics/topics";
import { useEdited } from "../../components/useEdited";

type RenameTopicProps = { topic: TopicView; taken: string | undefined; onClose: () => void };

export function RenameTopicDialog({ topic, taken, onClose }: RenameTopicProps) {
  const p = useText().frame.rename;
  return (
    <RenameDialog
      current={titleOf(topic)}
      original={taken === undefined ? originalTitleOf(topic) : null}
      reason={taken === undefined ? null : p.taken(isolated(taken))}
      save={async (name) => {
        const renamed = await useTopics.getState().rename(topic.id, name);
        return "code" in renamed ? renamed : null;
      }}
      onClose={onClose}
    />
  );
}

type RenamePersonProps = { author: AuthorView; onClose: () => void };

export function RenamePersonDialog({ author, onClose }: RenamePersonProps) {
  const [current, original] = [nameOf(author), profileNameOf(author)];
  return (
    <RenameDialog
      current={current}
      original={current === original ? null : original}
      reason={null}
      save={(name) => useContacts.getState().rename(author.pubkey, name === original ? null : name)}
      onClose={onClose}
    />
  );
}

type RenameProps = {
  current: string;
  /** The name to which the user can go back, if it is another one. */
  original: string | null;
  /** Why the dialog opened by itself. */
  reason: string | null;
  /** Stores a name, or with null removes it. Returns why that failed. */
  save: (name: string | null) => Promise<AppError | null>;
  onClose: () => void;
};

function RenameDialog({ current, original, reason, save, onClose }: RenameProps) {
  const t = useText();
  const p = t.frame.rename;
  const { value: name, set: setName, isChanged } = useEdited(current);
  const [error, setError] = useState<AppError | null>(null);
  const rename = async (text: string) => {
    const failed = await save(text.trim() === "" ? null : text.trim());
    if (failed === null) onClose();
    else setError(failed);
  };
  const submit = () => (isChanged ? void rename(name) : onClose());
  return (
    <Dialog
      isNarrow
      title={p.title(isolated(current))}
      isUnsaved={isChanged}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{t.cancel}</Button>
          <Button look="main" onClick={submit}>
            {p.do}
          </Button>
        </>
      }
    >
      {reason === null ? null : <p className="dialog-text rename-reason">{reason}</p>}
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
        onKeyDown={onEnter(submit)}
      />
      {original === null ? null : (
        <p className="label-row dialog-remark">
          <span className="help grow">{t.frame.originalName(isolated(original))}</span>
          <LinkButton onClick={() => void rename("")}>{p.reset}</LinkButton>
        </p>
      )}
      {error === null ? null : <ErrorNotice error={error} title={p.failed} />}
    </Dialog>
  );
}
