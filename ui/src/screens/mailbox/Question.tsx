// The question about the mailbox for somebody who makes or joins a private topic. It switches nothing on.
import type { ReactNode } from "react";
import { Tick } from "../../components/Tick";
import { useText } from "../../i18n";
import { WhoSees } from "./Facts";

type QuestionProps = {
  /** The servers that a yes makes the node contact. */
  urls: readonly string[];
  /** The sentence before them. */
  intro: string;
  isOn: boolean;
  onChange: (isOn: boolean) => void;
  /** What a no means. */
  otherwise: ReactNode;
};

export function MailboxQuestion({ urls, intro, isOn, onChange, otherwise }: QuestionProps) {
  const p = useText().mailbox;
  return (
    <section className="mailbox-question" aria-label={p.title}>
      <Tick isOn={isOn} onChange={onChange}>
        {p.question.use}
      </Tick>
      <p className="help" aria-live="polite">
        {isOn ? null : otherwise}
      </p>
      <p className="help">{intro}</p>
      <WhoSees urls={urls} />
    </section>
  );
}
