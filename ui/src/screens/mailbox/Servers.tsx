// The servers of a mailbox with what each last did, and the form that adds one's own.
import { useId, useState } from "react";
import { Button, FoldButton } from "../../components/Button";
import { Field } from "../../components/Field";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { useRead } from "../../components/useRead";
import type { StepStatus } from "../../domain/lanes";
import { hostOf } from "../../domain/mailbox";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { MailboxRelay, MailboxRelayState, UnfitRelay } from "../../ipc/bindings";
import { Failure, useMoment } from "./Failure";
import { FileServersNamed } from "./FileServers";

const STATUSES: Record<MailboxRelayState, StepStatus> = {
  idle: "waiting",
  reading: "trying",
  sending: "trying",
  ready: "done",
  failing: "broken",
  clearing: "not-used",
};

type ServersProps = { relays: readonly MailboxRelay[]; onRemove: (url: string) => void };

export function Servers({ relays, onRemove }: ServersProps) {
  const p = useText().mailbox;
  if (relays.length === 0) return null;
  return (
    <ul className="mailbox-servers" aria-label={p.servers}>
      {relays.map((relay) => (
        <Server key={relay.url} relay={relay} onRemove={() => onRemove(relay.url)} />
      ))}
    </ul>
  );
}

function Server({ relay, onRemove }: { relay: MailboxRelay; onRemove: () => void }) {
  const t = useText();
  const p = t.mailbox;
  const when = useMoment();
  const hostId = useId();
  const [isAddressShown, setAddressShown] = useState(false);
  const { url, state, failure, read_at, stored_at } = relay;
  const host = hostOf(url);
  const facts = [
    ...(state === "failing" && failure !== null ? [] : [p.states[state] ?? p.states.idle]),
    ...(read_at === null ? [] : [p.readAt(when(read_at))]),
    ...(stored_at === null ? [] : [p.storedAt(when(stored_at))]),
  ];
  return (
    <li>
      <StatusIcon kind={STATUSES[state] ?? "waiting"} />
      <div className="grow">
        <p id={hostId} className="mailbox-host">
          {host}
        </p>
        {failure === null ? null : <Failure error={failure.error} when={when(failure.at)} />}
        <p className="person-how">{facts.join(t.between)}</p>
        {relay.is_inherited ? <p className="person-how">{p.inherited}</p> : null}
        {url === `wss://${host}` ? null : (
          <FoldButton
            isOpen={isAddressShown}
            onToggle={setAddressShown}
            words={[p.showAddress, p.hideAddress]}
          />
        )}
        {isAddressShown ? <p className="mailbox-detail selectable">{url}</p> : null}
      </div>
      {state === "clearing" ? null : (
        <Button size="small" look="quiet" aria-describedby={hostId} onClick={onRemove}>
          {p.remove}
        </Button>
      )}
    </li>
  );
}

/** The suggested servers that have just failed their trial. */
export function Unfit({ relays }: { relays: readonly UnfitRelay[] }) {
  const p = useText().mailbox;
  if (relays.length === 0) return null;
  return (
    <>
      <h3 className="setting-label dialog-remark">{p.unfit}</h3>
      <ul className="mailbox-servers" aria-label={p.unfit}>
        {relays.map(({ url, error }) => (
          <li key={url}>
            <StatusIcon kind="not-used" />
            <div className="grow">
              <p className="mailbox-host">{hostOf(url)}</p>
              <Failure error={error} />
            </div>
          </li>
        ))}
      </ul>
    </>
  );
}

type OwnServerProps = {
  onAdd: (url: string) => void;
  /** Null if there is no other way to switch on. */
  onCancel: (() => void) | null;
  /** Whether adding it also answers the question about file servers. */
  coversFiles: boolean;
};

export function OwnServer({ onAdd, onCancel, coversFiles }: OwnServerProps) {
  const t = useText();
  const p = t.mailbox.own;
  const [url, setUrl] = useState("");
  const { value: fileServers } = useRead(coversFiles ? ipc.fileServersFor : null, [url]);
  return (
    <form
      className="dialog-remark"
      onSubmit={(event) => {
        event.preventDefault();
        onAdd(url);
      }}
    >
      <Field
        required
        autoFocus
        autoCapitalize="none"
        inputMode="url"
        label={p.label}
        placeholder="wss://"
        help={p.help}
        value={url}
        onText={setUrl}
      />
      <FileServersNamed urls={fileServers} />
      <div className="device-buttons">
        <Button type="submit" look="main" size="small">
          {p.add}
        </Button>
        {onCancel === null ? null : (
          <Button size="small" onClick={onCancel}>
            {t.cancel}
          </Button>
        )}
      </div>
    </form>
  );
}
