// The reactions below a post. A tap shows who gave them. A mouse shows that by hovering, and its click
// gives the same one or takes the own one back.
import { useState } from "react";
import { isolated, nameOf } from "../../domain/names";
import { tallied, type Tally } from "../../domain/reactions";
import { grouped } from "../../domain/time";
import { useText, type Text } from "../../i18n";
import type { ReactionView } from "../../ipc/bindings";
import { useHasSheets } from "../../stores/app/device";
import { Avatar } from "../Avatar";
import { Button } from "../Button";
import { Name } from "../Name";
import { Sheet } from "../Sheet";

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
  const hasSheets = useHasSheets();
  const [tapped, setTapped] = useState<string | null>(null);
  const chosen = shown.find((one) => one.shown === tapped);
  if (tapped !== null && chosen === undefined) setTapped(null);
  const close = () => {
    setTapped(null);
  };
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
            disabled={isReadOnly && !hasSheets}
            aria-pressed={hasSheets ? undefined : tally.isOwn}
            aria-haspopup={hasSheets ? "dialog" : undefined}
            aria-label={people === undefined ? label : `${label}: ${people}`}
            data-people={people}
            onClick={() => {
              (hasSheets ? setTapped : onReact)(tally.shown);
            }}
          >
            <bdi className={isEmoji ? "reaction-word emoji-sign" : "reaction-word"}>
              {tally.shown}
            </bdi>
            {isTalk && tally.count === 1 ? null : <span>{grouped(tally.count)}</span>}
          </button>
        );
      })}
      {chosen === undefined ? null : (
        <Sheet label={t.touches.reactions} onClose={close}>
          <div className="reactors">
            <h2>{t.touches.reactions}</h2>
            <ul>
              {[chosen, ...shown.filter((one) => one !== chosen)].map((tally) => (
                <Reactors key={tally.shown} tally={tally} />
              ))}
            </ul>
            {isReadOnly ? null : (
              <Button
                onClick={() => {
                  close();
                  onReact(chosen.shown);
                }}
              >
                {(chosen.isOwn ? t.touches.takeBack : t.conversation.reactWith)(chosen.shown)}
              </Button>
            )}
          </div>
        </Sheet>
      )}
    </div>
  );
}

function Reactors({ tally: { shown, by, count } }: { tally: Tally }) {
  const t = useText();
  const sign = <bdi className="reactors-sign emoji-sign ellipsis">{shown}</bdi>;
  return (
    <>
      {by.map((author) => (
        <li key={author.pubkey}>
          <Avatar pubkey={author.pubkey} size={32} />
          <Name author={author} />
          {sign}
        </li>
      ))}
      {count > by.length ? (
        <li>
          {t.touches.others(count - by.length)}
          {sign}
        </li>
      ) : null}
    </>
  );
}
