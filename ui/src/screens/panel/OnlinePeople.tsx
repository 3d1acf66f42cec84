// The people of a public topic to whom this device is connected.
import { Avatar } from "../../components/Avatar";
import { Name, NameKey } from "../../components/Name";
import { personsOf } from "../../domain/headcount";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { AuthorView } from "../../ipc/bindings";
import { showPerson } from "../../stores/posts/actions";
import { useNameMark } from "../../stores/people/marks";
import { useMembers } from "../../stores/people/members";

export function OnlinePeople({ own }: { own: AuthorView }) {
  const t = useText();
  const { here: peers } = useMembers();
  // By when they came: nobody moves while the pointer is on the way to them.
  const others = personsOf(peers)
    .sort((a, b) => a.connected_at.localeCompare(b.connected_at))
    .flatMap(({ author }) => (author === null || author.pubkey === own.pubkey ? [] : [author]));
  return (
    <section className="members-group">
      <h3 className="section-title">{t.frame.onlineTitle}</h3>
      <ul>
        {[own, ...others].map((author) => (
          <Person key={author.pubkey} author={author} isOwn={author === own} />
        ))}
      </ul>
    </section>
  );
}

function Person({ author, isOwn }: { author: AuthorView; isOwn: boolean }) {
  const t = useText();
  const mark = useNameMark(author);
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
            {mark === "plain" ? null : <NameKey author={author} />}
          </span>{" "}
          {isOwn ? <span className="member-remark">{t.frame.yourself}</span> : null}
          {mark === "lookalike" ? (
            <span className="member-remark member-namesake">
              {t.sameName(isolated(nameOf(author)), author.npub.slice(-4))}
            </span>
          ) : null}
        </span>
      </button>
    </li>
  );
}
