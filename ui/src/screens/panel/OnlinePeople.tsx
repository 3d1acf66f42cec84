// The people of a public topic to whom this device is connected.
import { Avatar } from "../../components/Avatar";
import { Name, NameKey } from "../../components/Name";
import { personsOf } from "../../domain/headcount";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { AuthorView, PostView } from "../../ipc/bindings";
import { showPerson } from "../../stores/actions";
import { useContacts } from "../../stores/contacts";
import { useMembers } from "../../stores/members";
import { useTimeline } from "../../stores/timeline";
import { useMe, usePeople } from "../timeline/people";

const NONE: readonly PostView[] = [];

export function OnlinePeople({ own }: { own: AuthorView }) {
  const t = useText();
  const { here: peers, hereIn } = useMembers();
  const posts = useTimeline((store) => store.timelines[hereIn ?? ""]?.window.posts ?? NONE);
  const { namesakes } = usePeople(posts, peers, useMe(own));
  // By when they came: nobody moves while the pointer is on the way to them.
  const others = personsOf(peers)
    .sort((a, b) => a.connected_at.localeCompare(b.connected_at))
    .flatMap(({ author }) => (author === null || author.pubkey === own.pubkey ? [] : [author]));
  return (
    <section className="members-group">
      <h3 className="section-title">{t.frame.onlineTitle}</h3>
      <ul>
        {[own, ...others].map((author) => (
          <Person
            key={author.pubkey}
            author={author}
            isOwn={author === own}
            isNamesake={namesakes.has(author.pubkey)}
          />
        ))}
      </ul>
    </section>
  );
}

type PersonProps = { author: AuthorView; isOwn: boolean; isNamesake: boolean };

function Person({ author, isOwn, isNamesake }: PersonProps) {
  const t = useText();
  const contact = useContacts(({ contacts }) => contacts?.get(author.pubkey));
  const isStranger = !isOwn && contact?.is_known !== true;
  return (
    <li>
      <button
        type="button"
        className="member"
        data-person
        onClick={() => {
          showPerson(author);
        }}
      >
        <Avatar pubkey={author.pubkey} size={32} />
        <span className="grow">
          <span className="member-head">
            <Name author={author} />
            {isStranger || contact?.has_namesake === true ? <NameKey author={author} /> : null}
          </span>{" "}
          {isOwn ? <span className="member-note">{t.frame.yourself}</span> : null}
          {isStranger && isNamesake ? (
            <span className="member-note member-namesake">
              {t.sameName(isolated(nameOf(author)), author.npub.slice(-4))}
            </span>
          ) : null}
        </span>
      </button>
    </li>
  );
}
