// The people whom the user knows, and their own notes. A press opens the talk with one, or begins it.
import { Face } from "../../components/Face";
import { Name, NameKey } from "../../components/Name";
import { useText } from "../../i18n";
import { knownPeople, useContacts } from "../../stores/people/contacts";
import { talkTo } from "../../stores/private/requests";
import { NotesChoice } from "./NotesChoice";

export function TalkChoice() {
  const t = useText();
  const people = knownPeople(useContacts((store) => store.contacts));
  return (
    <section className="talk-choice" aria-labelledby="talk-choice">
      <h3 id="talk-choice" className="setting-label">
        {t.start.talkTo}
      </h3>
      <ul>
        {people.map(({ author, has_namesake }) => (
          <li key={author.pubkey}>
            <button type="button" className="member" onClick={() => void talkTo(author)}>
              <Face pubkey={author.pubkey} size={32} />
              <span className="member-head grow">
                <Name author={author} />
                {has_namesake ? <NameKey author={author} /> : null}
              </span>
            </button>
          </li>
        ))}
        <li>
          <NotesChoice />
        </li>
      </ul>
    </section>
  );
}
