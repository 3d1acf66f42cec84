// Says in a browser that its node cannot be reached.
import { Unplug } from "lucide-react";
import { Button } from "../../components/Button";
import { clock, dayOf, shortDay } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { useLink } from "../../stores/app/link";

/** "as of 16:41" while the node is away, otherwise null. */
export function useAsOf(): string | null {
  const t = useText().browsers.away;
  const language = useLanguage();
  const at = useLink((store) => store.awayAsOf);
  if (at === null) return null;
  const now = Date.now();
  return t.asOf(dayOf(at) === dayOf(now) ? clock(at, language) : shortDay(at, now, language));
}

/** Why the node cannot be reached. Only the tunnel can tell the causes apart. */
export function useWhyAway(): { title: string; why: string } {
  const t = useText();
  const failure = useLink((store) => store.failure);
  return failure === null ? t.browsers.away : t.anywhere.failures[failure];
}

export function NodeNotice() {
  const t = useText().browsers.away;
  const { title, why } = useWhyAway();
  const isAway = useLink((store) => store.isLost && store.awayAsOf !== null);
  if (!isAway) return null;
  return (
    <div className="node-notice" role="alert">
      <Unplug size={20} strokeWidth={1.75} aria-hidden="true" />
      <div className="node-notice-words">
        <strong>{title}</strong>
        <p>{why}</p>
      </div>
      <Button onClick={useLink.getState().tryNow}>{t.tryNow}</Button>
    </div>
  );
}
