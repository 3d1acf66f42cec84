// Marks what the window says about who has a file, if they have not confirmed that lately.
import { moment } from "../domain/time";
import type { Language } from "../ipc/bindings";
import type { Text } from "./en";

/** The time of day if it is today, and otherwise the date. */
export function sinceWords(since: string, language: Language): string {
  const { isToday, clock, date } = moment(Date.parse(since), Date.now(), language);
  return isToday ? clock : date;
}

export const withUnconfirmed = (
  claim: string,
  since: string | null | undefined,
  t: Text,
  language: Language,
): string => (since == null ? claim : t.files.unconfirmed(claim, sinceWords(since, language)));
