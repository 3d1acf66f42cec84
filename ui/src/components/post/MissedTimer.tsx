// The mark of a post that does not disappear, although the topic had a timer when it was written.
import { useText } from "../../i18n";
import { LinkButton } from "../Button";

/** `onDelete` is null unless the user can delete the post. */
export function MissedTimer({ onDelete }: { onDelete: (() => void) | null }) {
  const t = useText();
  return (
    <p className="missed-timer">
      {t.timer.missed}{" "}
      {onDelete === null ? null : <LinkButton onClick={onDelete}>{t.deletePost}</LinkButton>}
    </p>
  );
}
