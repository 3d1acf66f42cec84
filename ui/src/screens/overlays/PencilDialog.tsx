// The pencil: finds a person or a topic. It makes nothing and sends nothing; three rows lead to a new topic.
import { useState, type ReactNode } from "react";
import { Hash, Lock, Ticket } from "lucide-react";
import { Dialog } from "../../components/Dialog";
import { Face } from "../../components/Face";
import { onEnter } from "../../components/focus";
import { Name, NameKey } from "../../components/Name";
import { onPastedSecret } from "../../components/onPastedSecret";
import { NotesPicture, TopicPicture } from "../../components/TopicPicture";
import { folded } from "../../domain/folded";
import { isTopicLink } from "../../domain/link";
import { isolated, nameOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { FoundSecret } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { isTouch } from "../../stores/app/device";
import { useView } from "../../stores/app/view";
import { knownPeople, useContacts } from "../../stores/people/contacts";
import { talkTo } from "../../stores/private/requests";
import { receiveSecret } from "../../stores/private/secrets";
import { openNotes } from "../../stores/topics/notes";
import { openTopicLink } from "../../stores/topics/topic-links";
import { useTopics } from "../../stores/topics/topics";

const WAYS = [
  ["private", Lock],
  ["invite", Ticket],
  ["public", Hash],
] as const;

type Row = { key: string; name: string; picture: ReactNode; label?: ReactNode; open: () => void };

export function PencilDialog({ onClose }: { onClose: () => void }) {
  const t = useText();
  const [text, setText] = useState("");
  const words = text.trim();
  const found = useRows(words !== "").filter(({ name }) => folded(name).includes(folded(words)));
  const takeSecret = (secret: FoundSecret, within: string) => {
    onClose();
    void receiveSecret(secret, within);
  };
  const openFirst = async () => {
    const secret = await ipc.findSecret(words).catch(() => null);
    if (secret !== null) takeSecret(secret, words);
    else if (isTopicLink(words)) {
      onClose();
      await openTopicLink(words);
    } else if (words !== "") found[0]?.open();
  };
  const ways = WAYS.map(([as, Icon]) => ({
    key: as,
    name: t.start.ways[as],
    picture: (
      <span className="topic-picture topic-picture-plain">
        <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
      </span>
    ),
    open: () => useView.getState().setOverlay({ kind: "join", as, name: words }),
  }));
  return (
    <Dialog isNarrow isAtTop title={t.start.pencil} onClose={onClose}>
      <input
        type="search"
        className="input"
        // On a phone, the keyboard would hide the rows.
        data-first-focus={isTouch() ? undefined : true}
        aria-label={t.start.find}
        placeholder={t.start.find}
        value={text}
        onChange={(event) => setText(event.target.value)}
        onPaste={onPastedSecret(takeSecret)}
        onKeyDown={onEnter(() => void openFirst())}
        autoComplete="off"
      />
      <Rows rows={found} />
      <p className="help" role="status">
        {found.length === 0 && !isTopicLink(words) ? t.start.notFound(isolated(words)) : null}
      </p>
      <Rows rows={ways} />
    </Dialog>
  );
}

/** The people whom the user knows, then their topics, which the list shows anyway, and their notes. */
function useRows(withTopics: boolean): Row[] {
  const t = useText();
  const own = useOwn();
  const contacts = useContacts((store) => store.contacts);
  const topics = useTopics((store) => store.topics);
  const rows = knownPeople(contacts).map(({ author, has_namesake }): Row => ({
    key: author.pubkey,
    name: nameOf(author),
    picture: <Face pubkey={author.pubkey} size={32} />,
    label: (
      <>
        <Name author={author} />
        {has_namesake ? <NameKey author={author} /> : null}
      </>
    ),
    open: () => void talkTo(author),
  }));
  for (const topic of topics.filter(({ talk }) => withTopics && talk === undefined)) {
    const picture = <TopicPicture topic={topic} size={32} />;
    const open = () => useView.getState().openTopic(topic.id);
    rows.push({ key: topic.id, name: titleOf(topic), picture, open });
  }
  if (own !== null) {
    const open = () => void openNotes(own.pubkey);
    rows.push({
      key: "notes",
      name: t.messages.notes.title,
      picture: <NotesPicture size={32} />,
      open,
    });
  }
  return rows;
}

function Rows({ rows }: { rows: readonly Row[] }) {
  return (
    <ul className="pencil-rows">
      {rows.map(({ key, name, picture, label, open }) => (
        <li key={key}>
          <button type="button" className="member" onClick={open}>
            {picture}
            <span className="member-head grow">
              {label ?? <bdi className="name ellipsis">{name}</bdi>}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}
