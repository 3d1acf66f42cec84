// What a signed-out browser has changed of mailboxes, each with the button that undoes it.
import { useState } from "react";
import { Button } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { hostOf } from "../../domain/mailbox";
import { isolated } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { BrowserView, MailboxChangeView } from "../../ipc/bindings";

export function MailboxChanges({ browser }: { browser: BrowserView }) {
  return (browser.mailboxes ?? []).map((change) => (
    <Change key={change.topic_id} browser={browser} change={change} />
  ));
}

function Change({ browser, change }: { browser: BrowserView; change: MailboxChangeView }) {
  const t = useText().browsers.mailbox;
  const { isBusy, error, ask } = useAsking();
  const [isUndone, setUndone] = useState(false);
  const topic = isolated(change.topic);
  const proposed = change.proposed ?? [];
  const name = (urls: string[], sentence: (hosts: string) => string) =>
    urls.length === 0 ? [] : [sentence(urls.map((url) => isolated(hostOf(url))).join(", "))];
  const facts = [
    ...(change.is_switched_off ? [t.switchedOff] : []),
    ...name(change.dropped, t.dropped),
    ...name(change.added, t.added),
    ...name(change.declined, t.declined),
    ...name(proposed, t.proposed),
    ...(change.proposed?.length === 0 ? [t.withdrew] : []),
  ];
  const undo = () =>
    ask(async () => {
      await ipc.revertMailbox(change.topic_id, browser.id);
      setUndone(true);
    });
  return (
    <>
      <Notice kind={isUndone ? "info" : "warn"} isAlert>
        <p>{isUndone ? t.undone(topic) : t.changed(isolated(browser.name), topic)}</p>
        {isUndone ? null : facts.map((fact) => <p key={fact}>{fact}</p>)}
        {proposed.length === 0 ? null : <p>{t.tellMembers}</p>}
        {isUndone ? null : (
          <div className="notice-actions">
            <Button
              size="small"
              aria-label={t.undoOf(topic)}
              aria-busy={isBusy}
              onClick={() => void undo()}
            >
              {t.undo}
            </Button>
          </div>
        )}
      </Notice>
      {error === null ? null : <ErrorNotice error={error} />}
    </>
  );
}
