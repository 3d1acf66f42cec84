// The text of an own post while it is edited, in the place of the text.
import { useEffect, useRef, type KeyboardEvent } from "react";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import { saveEdit } from "../../stores/writing/changes";
import { useEdits, type Edit } from "../../stores/writing/edits";
import { Button } from "../Button";
import { focusComposer, isComposing } from "../focus";
import { SecretNotice } from "../SecretNotice";
import { useEnterPosts } from "../useEnterPosts";
import { directionOf } from "../../domain/direction";

type EditFieldProps = {
  edit: Edit;
  names: readonly string[];
  /** The text is a caption, which may be removed. */
  hasFiles: boolean;
};

export function EditField({ edit, names, hasFiles }: EditFieldProps) {
  const t = useText();
  const language = useLanguage();
  const enterPosts = useEnterPosts();
  const { write, giveUp } = useEdits.getState();
  const field = useRef<HTMLTextAreaElement>(null);
  const isLatest = useEdits((store) => store.latest === edit.id);
  useEffect(() => {
    const area = field.current;
    if (!isLatest || area === null || area === document.activeElement) return;
    area.focus();
    area.setSelectionRange(area.value.length, area.value.length);
  }, [isLatest]);
  const leave = () => {
    giveUp(edit.id);
    focusComposer();
  };
  const isEmpty = edit.text.trim() === "" && !hasFiles;
  const submit = (allowsSecret = false) => {
    if (isEmpty) return;
    focusComposer();
    saveEdit(edit, allowsSecret);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // No key of the timeline is meant here.
    event.stopPropagation();
    if (isComposing(event.nativeEvent)) return;
    const isControl = event.ctrlKey || event.metaKey;
    if (event.key === "Escape") leave();
    else if (event.key === "Enter" && (isControl || (enterPosts && !event.shiftKey))) {
      event.preventDefault();
      submit();
    }
  };
  return (
    <div className="composer post-edit">
      <div className="composer-text" data-text={`${edit.text}\u200b`}>
        <textarea
          ref={field}
          rows={1}
          value={edit.text}
          aria-label={t.editPost}
          dir={directionOf(edit.text, names)}
          onChange={(event) => {
            write(edit.id, event.target.value);
          }}
          onKeyDown={onKeyDown}
          autoComplete="off"
        />
      </div>
      {edit.secret === null ? null : (
        <SecretNotice
          secret={edit.secret}
          onSend={() => {
            submit(true);
          }}
        />
      )}
      <div className="post-edit-tools">
        <span className="composer-remark grow" role="status">
          {edit.error === null ? t.editHint : meaningOf(edit.error, language)}
        </span>
        <Button size="small" onClick={leave}>
          {t.cancel}
        </Button>
        <Button
          size="small"
          look={isEmpty ? "quiet" : "main"}
          onClick={() => {
            submit();
          }}
        >
          {t.save}
        </Button>
      </div>
    </div>
  );
}
