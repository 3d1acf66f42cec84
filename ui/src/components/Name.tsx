// A foreign name: isolated, clipped, in the language that it is written in.
import type { AuthorView } from "../ipc/bindings";
import { langOf } from "../domain/language";
import { useLanguage } from "../i18n";
import { useNameOf } from "../stores/people/contacts";

export function Name({ author, className }: { author: AuthorView; className?: string }) {
  const name = useNameOf(author);
  const lang = langOf(name, useLanguage());
  return (
    <bdi className={`name ellipsis ${className ?? ""}`} lang={lang}>
      {name}
    </bdi>
  );
}

/** The end of a person's key, which tells two people of one name apart. */
export function NameKey({ author }: { author: AuthorView }) {
  return <span className="key">…{author.npub.slice(-4)}</span>;
}
