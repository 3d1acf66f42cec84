// Invites people whom the user knows, with one click each. They find a request in their inbox.
import { Check } from "lucide-react";
import { Button } from "../../components/Button";
import { Face } from "../../components/Face";
import { Name, NameKey } from "../../components/Name";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { ContactView } from "../../ipc/bindings";
import { knownPeople, useContacts } from "../../stores/people/contacts";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { useUnheard } from "../../stores/private/unheard";

type InviteKnownProps = {
  topic: string;
  /** Called with the name of a person to whom an invite can only be sent outside kukuri. */
  onNoSafeTopic: (name: string) => void;
};

/** Draws nothing if everybody whom the user knows is a member already. */
export function InviteKnown({ topic, onNoSafeTopic }: InviteKnownProps) {
  const p = useText().frame.known;
  const contacts = useContacts((store) => store.contacts);
  const members = useRosterOf(topic)?.members;
  if (contacts === null || members === undefined) return null;
  const inside = new Set(members.map(({ author }) => author.pubkey));
  const people = knownPeople(contacts).filter(({ author }) => !inside.has(author.pubkey));
  if (people.length === 0) return null;
  return (
    <section className="invite-known" aria-labelledby="invite-known">
      <h3 id="invite-known" className="setting-label">
        {p.title}
      </h3>
      <p className="help">{p.help}</p>
      <ul>
        {people.map((contact) => (
          <Known key={contact.author.pubkey} {...{ topic, contact, onNoSafeTopic }} />
        ))}
      </ul>
    </section>
  );
}

function Known({ topic, contact, onNoSafeTopic }: InviteKnownProps & { contact: ContactView }) {
  const t = useText();
  const p = t.frame.known;
  const { author } = contact;
  const name = isolated(nameOf(author));
  const { isBusy, error, ask } = useAsking();
  const invites = useRosterOf(topic)?.invites ?? [];
  const isInvited = invites.some(({ to }) => to?.pubkey === author.pubkey);
  const invite = async () => {
    try {
      await ipc.invitePerson(topic, author.pubkey);
    } catch (thrown) {
      if (ipc.errorOf(thrown).remedy?.kind !== "copy_invite") throw thrown;
      onNoSafeTopic(name);
      return;
    }
    await useRoster.getState().load(topic);
    useUnheard.getState().refresh();
  };
  return (
    <li>
      <div className="member">
        <Face pubkey={author.pubkey} size={32} />
        <span className="grow">
          <span className="member-head">
            <Name author={author} />
            {contact.has_namesake ? <NameKey author={author} /> : null}
          </span>
        </span>
        {/* One button for both states, so that it keeps the focus. */}
        <Button
          size="small"
          look={isInvited ? "quiet" : "plain"}
          icon={isInvited ? <Check size={14} strokeWidth={2} aria-hidden="true" /> : null}
          aria-label={isInvited ? p.invitedPerson(name) : p.invite(name)}
          aria-busy={isBusy}
          aria-disabled={isInvited}
          onClick={isInvited ? undefined : () => void ask(invite)}
        >
          {isInvited ? p.invited : t.frame.invite}
        </Button>
      </div>
      {error === null ? null : <ErrorNotice error={error} title={p.failed(name)} />}
    </li>
  );
}
