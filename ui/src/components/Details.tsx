// Folds away what few people need.
import { useState, type ReactNode } from "react";
import { useText } from "../i18n";
import { FoldButton } from "./Button";

export function Details({ label, children }: { label?: string; children: ReactNode }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const word = label ?? t.messages.details.title;
  return (
    <div className="details">
      <FoldButton isOpen={isOpen} onToggle={setOpen} words={[word, word]} />
      {isOpen ? children : null}
    </div>
  );
}
