// Who will read what is typed, and who of them is away.
import { useMemo } from "react";
import { cleanName, isNotes, isolated, nameOf } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useRosterOf } from "../../stores/private/roster";
import { usePersons } from "./usePersons";

/** For the line below the composer. */
export function useReaders(topic: TopicView | undefined): string {
  const t = useText();
  const count = useRosterOf(topic?.id ?? null)?.members.length ?? 0;
  if (topic?.visibility !== "private") return t.publicComposer;
  if (isNotes(topic)) return t.messages.notes.readers;
  if (topic.talk !== undefined && count <= 2) {
    return t.inbox.onlyTwo(isolated(nameOf(topic.talk.with)));
  }
  return count === 0 ? t.private.composerUnknown : t.private.composer(count);
}

/** For the empty field of a phone. */
export function useReadersInBrief(topic: TopicView): string {
  const { phone, messages } = useText();
  const { readers } = phone;
  const count = useRosterOf(topic.id)?.members.length ?? 0;
  if (topic.visibility !== "private") return readers.public;
  if (isNotes(topic)) return messages.notes.write;
  if (topic.talk === undefined || count > 2) return readers.members(count);
  return readers.talk(isolated(nameOf(topic.talk.with)));
}

/** What is said beside the names of those who are away. */
export function useAway(topic: TopicView): ReadonlyMap<string, string> {
  const t = useText();
  const language = useLanguage();
  const persons = usePersons(topic);
  return useMemo(() => {
    const away = persons.filter((person) => !person.isHere && person.author.name !== null);
    return new Map(
      away.map(({ author, lastSeen }) => [
        cleanName(author.name ?? ""),
        t.private.awaySince(lastSeen === null ? null : moment(lastSeen, Date.now(), language)),
      ]),
    );
  }, [persons, language, t]);
}
