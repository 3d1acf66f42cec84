// The user's messages that a member has not confirmed, under a sentence that says why that matters now.
import { useId, type ReactNode } from "react";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { UnconfirmedMessage } from "../../ipc/bindings";
import { PlainText } from "../../components/PlainText";

type UnconfirmedProps = {
  title: string;
  messages: readonly Pick<UnconfirmedMessage, "text" | "lacking" | "unnamed">[];
  children?: ReactNode;
};

export function Unconfirmed({ title, messages, children }: UnconfirmedProps) {
  const t = useText();
  const titleId = useId();
  const nameAll = (people: UnconfirmedMessage["lacking"], more: number) => {
    const names = people.map((one) => isolated(nameOf(one)));
    return t.conversation.among(names, more);
  };
  if (messages.length === 0) return null;
  return (
    <section className="left-behind">
      <p id={titleId}>{title}</p>
      <ul aria-labelledby={titleId} tabIndex={0}>
        {messages.map(({ text, lacking, unnamed = 0 }, index) => (
          <li key={index}>
            <p className="ellipsis" dir="auto">
              <PlainText text={text} />
            </p>
            {lacking.length === 0 ? null : (
              <p className="help">{t.moves.lacking(nameAll(lacking, unnamed))}</p>
            )}
          </li>
        ))}
      </ul>
      {children}
    </section>
  );
}
