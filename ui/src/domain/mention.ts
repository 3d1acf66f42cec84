// Naming a person while writing: what is typed behind an `@`, and whom it may mean. Pure.
import { folded } from "./folded";
import { sounded } from "./kana";

/** What stands behind the last `@` before the cursor, and where the `@` is. */
export type Wanted = { from: number; to: number; letters: string };

/** Letters of a name that are looked at, at most. */
const LETTERS_MAX = 64;

/** An `@` of either width that begins a word; one inside of a mail address does not. */
const BEGUN = /(?:^|[^A-Za-z0-9_.+-])[@＠]([^@＠\n]*)$/u;

export function wantedAt(text: string, cursor: number): Wanted | null {
  const letters = BEGUN.exec(text.slice(Math.max(0, cursor - LETTERS_MAX), cursor))?.[1];
  return letters === undefined ? null : { from: cursor - letters.length - 1, to: cursor, letters };
}

/**
 * Those whose name, or a later word of it, begins so: as it is written or as it sounds. Whom the
 * beginning of a name means comes first.
 */
export function meant(letters: string, names: readonly string[]): string[] {
  const wanted = folded(letters);
  const sound = sounded(letters);
  const begins = (part: string) =>
    folded(part).startsWith(wanted) || (sound !== "" && sounded(part).startsWith(sound));
  const first: string[] = [];
  const later: string[] = [];
  for (const name of names) {
    if (begins(name)) first.push(name);
    else if (name.split(/\s+/u).slice(1).some(begins)) later.push(name);
  }
  return [...first, ...later];
}
