// The user's messages that a member has not confirmed, under a sentence that says why that matters now.
import { useId, type ReactNode } from "react";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { UnconfirmedMessage } from "../../ipc/bindings";
import { PlainText } from "../../components/PlainText";

type UnconfirmedProps = {
  title: string;
  messages: readonly Pick<UnconfirmedMessage, "text" | "lacking">[];
  children?: ReactNode;
};

export function Unconfirmed({ title, messages, children }: UnconfirmedProps) {
  const p = useText().moves;
  const titleId = useId();
  if (messages.length === 0) return null;
  return (
    <section className="left-behind">
      <p id={titleId}>{title}</p>
      <ul aria-labelledby={titleId} tabIndex={0}>
        {messages.map(({ text, lacking }, index) => (
          <li key={index}>
            <p className="ellipsis" dir="auto">
              <PlainText text={text} />
            </p>
            {lacking.length === 0 ? null : (
              <p className="help">{p.lacking(lacking.map((one) => isolated(nameOf(one))))}</p>
            )}
          </li>
        ))}
      </ul>
      {children}
    </section>
  );
}
