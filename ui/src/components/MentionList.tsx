// Whom an `@` in the composer may mean: rows above the text, inside of the composer, so that they
// cover no post. The composer keeps the focus and says which row is chosen.
import { langOf } from "../domain/language";
import { useLanguage, useText } from "../i18n";
import { Avatar } from "./Avatar";

/** Rows shown at once. */
const ROWS = 4;

type MentionListProps = {
  id: string;
  names: readonly string[];
  /** The key that draws the cloth of a name. */
  keys: ReadonlyMap<string, string>;
  away: ReadonlyMap<string, string> | undefined;
  chosen: number;
  onTake: (name: string) => void;
};

export function MentionList({ id, names, keys, away, chosen, onTake }: MentionListProps) {
  const t = useText();
  const language = useLanguage();
  const first = Math.max(0, Math.min(chosen - ROWS + 1, names.length - ROWS));
  return (
    <ul id={id} className="offers" role="listbox" aria-label={t.mention}>
      {names.slice(first, first + ROWS).map((name, row) => {
        const isChosen = first + row === chosen;
        const key = keys.get(name);
        return (
          <li
            key={name}
            id={`${id}-${String(first + row)}`}
            className="offer"
            role="option"
            aria-selected={isChosen}
            onMouseDown={(event) => {
              event.preventDefault();
              onTake(name);
            }}
          >
            {key === undefined ? null : <Avatar pubkey={key} size={20} />}
            <bdi className="ellipsis" lang={langOf(name, language)}>
              {name}
            </bdi>
            <span className="offer-remark ellipsis grow">{away?.get(name)}</span>
            {isChosen ? <kbd>Enter</kbd> : null}
          </li>
        );
      })}
    </ul>
  );
}
