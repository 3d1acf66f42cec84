// The people whom a line of the checklist names, because any of them may be the thief.
import { Button } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useText } from "../../i18n";
import type { AuthorView, ChecklistLine } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useDevices } from "../../stores/devices/devices";
import { calledWithKey } from "../private/usePersons";

export function Newcomers({ line }: { line: ChecklistLine }) {
  const t = useText();
  const p = t.devices.checklist.newcomers;
  const own = useOwn();
  const { isBusy, error, ask } = useAsking();
  const { topic_id, newcomers = [], named = [], all_clear: code } = line;
  if (newcomers.length === 0) return null;
  const describe = (person: AuthorView) => {
    const who = calledWithKey(person);
    const inviter = named.find((one) => one.person.pubkey === person.pubkey)?.invited_by;
    // A paired device does not say who invited them.
    if (inviter === undefined) return who;
    if (inviter === null) return p.byOwnerKey(who);
    return inviter.pubkey === own?.pubkey ? p.inYourName(who) : p.by(who, calledWithKey(inviter));
  };
  const giveAllClear = (shown: string) => useDevices.getState().giveAllClear(topic_id, shown);
  return (
    <>
      <Notice kind="warn">
        <p>{p.why}</p>
        <ul className="newcomers">
          {newcomers.map((person) => (
            <li key={person.pubkey}>{describe(person)}</li>
          ))}
        </ul>
        <p>{p.how}</p>
        {code === undefined ? null : (
          <div className="notice-actions">
            <Button
              size="small"
              aria-busy={isBusy}
              onClick={() => void ask(() => giveAllClear(code))}
            >
              {p.allClear}
            </Button>
          </div>
        )}
      </Notice>
      {error === null ? null : <ErrorNotice error={error} title={t.devices.dispute.failed} />}
    </>
  );
}
