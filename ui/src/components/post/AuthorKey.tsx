// What stands beside an author's name where the name alone could mislead.
import { Users } from "lucide-react";
import { isolated, nameOf } from "../../domain/names";
import { keyShownFor } from "../../domain/strangers";
import { useText } from "../../i18n";
import type { AuthorView } from "../../ipc/bindings";
import { useNameMark } from "../../stores/people/marks";
import { useTopics } from "../../stores/topics/topics";
import { NameKey } from "../Name";

type AuthorKeyProps = { author: AuthorView; topic: string; isNamesake?: boolean };

export function AuthorKey({ author, topic, isNamesake = false }: AuthorKeyProps) {
  const t = useText();
  const mark = useNameMark(author);
  const isPublic = useTopics(
    ({ topics }) => !topics.some((one) => one.id === topic && one.visibility === "private"),
  );
  const shown = keyShownFor(mark, { isPublic, isNamesake });
  if (shown !== "lookalike") return shown === "key" ? <NameKey author={author} /> : null;
  return (
    <span className="chip chip-warn lookalike">
      <Users size={12} strokeWidth={2} aria-hidden="true" />
      <span className="ellipsis">{t.conversation.notTheOne(isolated(nameOf(author)))}</span>
      <NameKey author={author} />
    </span>
  );
}
