// The card of a person: what they say about themselves, where one meets them, and what one can do.
import { Copy, Pencil } from "lucide-react";
import { IconButton } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Details } from "../../components/Details";
import { Dialog } from "../../components/Dialog";
import { Face } from "../../components/Face";
import { ErrorNotice } from "../../components/Notice";
import { TopicName } from "../../components/TopicName";
import { useRead } from "../../components/useRead";
import { langOf } from "../../domain/language";
import { cleanText, isolated, nameOf, profileNameOf, shortNpub } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import { PersonActions } from "./PersonActions";

type PersonCardProps = { author: AuthorView; onClose: () => void };

export function PersonCard({ author, onClose }: PersonCardProps) {
  const t = useText();
  const language = useLanguage();
  const { value: person, error } = useRead(ipc.person, [author.pubkey]);
  const shown = person?.author ?? author;
  return (
    <Dialog
      isNarrow
      title={isolated(nameOf(shown))}
      onClose={onClose}
      footer={person === null ? undefined : <PersonActions key={shown.pubkey} person={person} />}
    >
      <div className="person-card">
        <Face pubkey={author.pubkey} size={48} />
        <div className="grow">
          {nameOf(shown) === profileNameOf(shown) ? null : (
            <p className="help">{t.frame.ownName(isolated(profileNameOf(shown)))}</p>
          )}
          {person === null ? null : person.about === null ? (
            <p className="help">{t.person.noAbout}</p>
          ) : (
            <p className="person-about selectable" dir="auto" lang={langOf(person.about, language)}>
              {cleanText(person.about)}
            </p>
          )}
        </div>
        <IconButton
          icon={Pencil}
          isSmall
          label={t.frame.rename.do}
          onClick={() => {
            useView.getState().setOverlay({ kind: "rename-person", author: shown });
          }}
        />
      </div>
      {error === null ? null : <ErrorNotice error={error} title={t.person.notRead} />}
      {person === null ? null : (
        <section className="person-shares" aria-labelledby="person-shares">
          <h3 id="person-shares" className="section-title">
            {t.person.shares}
          </h3>
          {person.topics.length === 0 ? <p className="help">{t.person.sharesNothing}</p> : null}
          <ul>
            {person.topic_ids.map((topic, at) => (
              <li key={topic}>
                <TopicName
                  id={topic}
                  name={person.topics[at]}
                  title={t.home.open}
                  onOpen={() => {
                    useView.getState().openTopic(topic);
                  }}
                />
              </li>
            ))}
          </ul>
          {person.is_unreachable === true ? (
            <p className="help">{t.inbox.unreachable(isolated(nameOf(shown)))}</p>
          ) : null}
        </section>
      )}
      <Details>
        <p className="key-line">
          <span className="key">{shortNpub(author.npub)}</span>
          <IconButton
            icon={Copy}
            isSmall
            label={t.copyKey}
            onClick={() => void copyText(author.npub)}
          />
        </p>
      </Details>
    </Dialog>
  );
}
