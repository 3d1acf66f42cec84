// The reactions below a post. A press gives the same one or takes the own one back.
import { isolated, nameOf } from "../../domain/names";
import { tallied, type Tally } from "../../domain/reactions";
import { grouped } from "../../domain/time";
import { useText, type Text } from "../../i18n";
import type { ReactionView } from "../../ipc/bindings";

type ReactionsProps = {
  reactions: readonly ReactionView[];
  own: string;
  isReadOnly: boolean;
  /** In a talk, one reaction needs no number. */
  isTalk: boolean;
  onReact: (emoji: string) => void;
};

/** Kinds of reaction shown with one post, at most. The user's own always show. */
const KINDS_MAX = 20;
const NAMED_MAX = 8;

/** The names of those who gave a reaction, if the node has named any. */
export function peopleOf({ by, count }: Tally, own: string, t: Text): string | undefined {
  const names = by
    .slice(0, NAMED_MAX)
    .map((one) => (one.pubkey === own ? t.conversation.you : isolated(nameOf(one))));
  if (names.length === 0) return undefined;
  return t.conversation.among(names, Math.max(0, count - names.length));
}

export function Reactions({ reactions, own, isReadOnly, isTalk, onReact }: ReactionsProps) {
  const t = useText();
  const shown = tallied(reactions).filter((one, index) => index < KINDS_MAX || one.isOwn);
  if (shown.length === 0) return null;
  return (
    <div className="reactions">
      {shown.map((tally) => {
        const people = peopleOf(tally, own, t);
        const label = t.reactionCount(tally.shown, tally.count);
        const isEmoji = /^[\p{Extended_Pictographic}\p{RI}]|\u20e3$/u.test(tally.shown);
        return (
          <button
            key={tally.shown}
            type="button"
            className={tally.isOwn ? "reaction reaction-own" : "reaction"}
            disabled={isReadOnly}
            aria-pressed={tally.isOwn}
            aria-label={people === undefined ? label : `${label}: ${people}`}
            data-people={people}
            onClick={() => {
              onReact(tally.shown);
            }}
          >
            <bdi className={isEmoji ? "reaction-word emoji-sign" : "reaction-word"}>
              {tally.shown}
            </bdi>
            {isTalk && tally.count === 1 ? null : <span>{grouped(tally.count)}</span>}
          </button>
        );
      })}
    </div>
  );
}
