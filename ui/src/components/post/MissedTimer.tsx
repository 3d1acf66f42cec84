// The mark of a post that does not disappear, although the topic had a timer when it was written.
import { useText } from "../../i18n";

/** `onDelete` is null unless the user can delete the post. */
export function MissedTimer({ onDelete }: { onDelete: (() => void) | null }) {
  const t = useText();
  return (
    <p className="missed-timer">
      {t.timer.missed}{" "}
      {onDelete === null ? null : (
        <button type="button" className="link" onClick={onDelete}>
          {t.deletePost}
        </button>
      )}
    </p>
  );
}
