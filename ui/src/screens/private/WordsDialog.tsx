// The safety words of the invites by which the user, or somebody whom they invited, has joined a private topic.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Told } from "../../components/Told";
import { useText } from "../../i18n";
import type { TopicId } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { invitesToCompare, useRosterOf } from "../../stores/private/roster";
import { SafetyWords } from "./SafetyWords";
import { called } from "./usePersons";

export function WordsDialog({ topic, onClose }: { topic: TopicId; onClose: () => void }) {
  const t = useText();
  const p = t.joiningByInvite.words;
  const own = useOwn()?.pubkey;
  const invites = invitesToCompare(useRosterOf(topic));
  const isOwn = ({ by }: (typeof invites)[number]) => by.pubkey === own;
  return (
    <Dialog
      title={t.private.invite.words}
      onClose={onClose}
      footer={
        <Button data-first-focus onClick={onClose}>
          {t.close}
        </Button>
      }
    >
      <p className="dialog-text">{p.how}</p>
      {invites.map((invite) => {
        const others = isOwn(invite) ? invite.used_by : [invite.by];
        return (
          <section key={invite.id}>
            <h3 className="setting-label dialog-remark">
              <Told text={p.with(others.map((person) => called(person, t)))} />
            </h3>
            <SafetyWords words={invite.words ?? ""} />
          </section>
        );
      })}
      {invites.some(isOwn) ? <p className="help">{p.asInviter}</p> : null}
      {invites.every(isOwn) ? null : <p className="help">{p.asGuest}</p>}
    </Dialog>
  );
}
