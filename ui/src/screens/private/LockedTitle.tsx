// The title of a dialog, with a lock before the name of the private topic.
import { Lock } from "lucide-react";
import { isolated } from "../../domain/names";

export function LockedTitle({ text, name: plain }: { text: string; name: string }) {
  const name = isolated(plain);
  const at = text.indexOf(name);
  if (at === -1) return text;
  return (
    <>
      {text.slice(0, at)}
      <span className="locked">
        <Lock size={18} strokeWidth={1.75} aria-hidden="true" />
        {name}
      </span>
      {text.slice(at + name.length)}
    </>
  );
}
