// An admin confirms the new key of a member who lost a device. The window never has the five words:
// they prove something only if the member says them.
import { useState } from "react";
import { KeyRound, Phone, UserPlus } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { Field } from "../../components/Field";
import { onEnter } from "../../components/focus";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { KeyRequestView } from "../../ipc/bindings";
import { useKeyRequests } from "../../stores/private/key-requests";
import { useRoster } from "../../stores/private/roster";
import { useToasts } from "../../stores/app/toasts";
import { useTopicName } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

/** In the inbox, where the notification leads. */
export function KeyRequestNotices() {
  const p = useText().newKeys.confirm;
  return useKeyRequests((store) => store.requests).map((request) => {
    const open = () => {
      useView.getState().setOverlay({ kind: "confirm-key", request });
    };
    const button = (
      <Button size="small" onClick={open}>
        {p.open}
      </Button>
    );
    return (
      <div key={`${request.topic_id} ${request.person.pubkey}`} className="timeline-notice">
        <Notice kind="warn" actions={button}>
          {p.sign(isolated(nameOf(request.person)), isolated(request.topic))}
        </Notice>
      </div>
    );
  });
}

type ConfirmProps = { request: KeyRequestView; onClose: () => void };

export function ConfirmKeyDialog({ request: { topic_id: topic, person }, onClose }: ConfirmProps) {
  const t = useText();
  const p = t.newKeys.confirm;
  const [words, setWords] = useState("");
  const { isBusy, error, ask, forget } = useAsking();
  const [name, topicName] = [isolated(nameOf(person)), isolated(useTopicName(topic))];
  const confirm = () =>
    void ask(async () => {
      const { change } = useRoster.getState();
      const failed = await change(topic, () => ipc.confirmKey(topic, person.pubkey, words));
      if (failed !== null) return failed;
      useKeyRequests.getState().refresh();
      onClose();
      useToasts.getState().show({ kind: "done", text: (now) => now.newKeys.confirm.done(name) });
    });
  return (
    <Dialog
      isNarrow
      title={p.title(name)}
      isUnsaved={words !== ""}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{t.cancel}</Button>
          <Button look="main" aria-busy={isBusy} onClick={confirm}>
            {p.do}
          </Button>
        </>
      }
    >
      <ul className="facts-list">
        <Fact icon={Phone}>{p.ask(name, topicName)}</Fact>
        <Fact icon={KeyRound}>{p.does(name)}</Fact>
        <Fact icon={UserPlus}>{p.invites}</Fact>
      </ul>
      <Field
        data-first-focus
        label={p.label}
        help={p.help}
        autoCapitalize="none"
        value={words}
        onText={(text) => {
          setWords(text);
          forget();
        }}
        onKeyDown={onEnter(() => confirm())}
      />
      {error === null ? null : <ErrorNotice error={error} />}
    </Dialog>
  );
}
