// The first message to a person. The request for the talk leaves with it, and not before.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { isComposing } from "../../components/focus";
import { useAsking } from "../../components/useAsking";
import { useEnterPosts } from "../../components/useEnterPosts";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { AuthorView } from "../../ipc/bindings";
import { openTalk } from "../../stores/private/requests";

export function FirstMessageDialog({
  person,
  onClose,
}: {
  person: AuthorView;
  onClose: () => void;
}) {
  const t = useText();
  const name = isolated(nameOf(person));
  const [text, setText] = useState("");
  const entersSend = useEnterPosts();
  const { isBusy, ask } = useAsking();
  const isEmpty = text.trim() === "";
  const send = () => {
    if (!isEmpty) void ask(async () => void (await openTalk(person, text)));
  };
  return (
    <Dialog
      isNarrow
      title={t.conversation.writeToPerson(name)}
      isUnsaved={!isEmpty}
      onClose={onClose}
      action={
        <Button look="main" disabled={isEmpty} aria-busy={isBusy} onClick={send}>
          {t.post}
        </Button>
      }
    >
      <textarea
        className="input quote-words"
        rows={3}
        data-first-focus
        aria-label={t.conversation.writeToPerson(name)}
        aria-describedby="first-message-help"
        value={text}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || event.shiftKey || isComposing(event.nativeEvent)) return;
          if (!entersSend && !event.ctrlKey && !event.metaKey) return;
          event.preventDefault();
          send();
        }}
        autoComplete="off"
      />
      <p id="first-message-help" className="help">
        {t.start.firstMessage(name)}
      </p>
    </Dialog>
  );
}
