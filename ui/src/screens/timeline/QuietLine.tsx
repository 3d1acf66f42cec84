// A change of members between the posts. Enter, or a press, tells what changed.
import { DoorOpen, Shield, UserMinus, UserPlus } from "lucide-react";
import { LinkButton } from "../../components/Button";
import { Told } from "../../components/Told";
import { keysAfter, type Change } from "../../domain/changes";
import { useLanguage, useText } from "../../i18n";
import { useRosterOf } from "../../stores/private/roster";
import { useView } from "../../stores/app/view";
import { textOfChange } from "../private/changeText";

const ICONS = {
  came: UserPlus,
  left: DoorOpen,
  removed: UserMinus,
  removed_by_owner_key: UserMinus,
  admin: Shield,
};

/** For so long after a removal it is told who has the new key. */
const KEYS_TOLD_MS = 7 * 86_400_000;

type QuietProps = {
  topic: string;
  change: Change;
  isActive: boolean;
  onActive: (id: string) => void;
};

export function QuietLine({ topic, change, isActive, onActive }: QuietProps) {
  const t = useText();
  const language = useLanguage();
  const roster = useRosterOf(topic);
  const now = Date.now();
  const Icon = ICONS[change.kind];
  const text = textOfChange(change, now, language, t);
  const isLast =
    roster?.log.findLast((entry) => entry.what === "removed" && entry.is_void !== true)?.id ===
    change.id;
  const keys =
    isLast && now - change.at < KEYS_TOLD_MS
      ? keysAfter(change.id, roster.log, roster.members)
      : null;
  const open = () => {
    const { setOverlay } = useView.getState();
    setOverlay(
      keys === null
        ? { kind: "changes", topic }
        : { kind: "removed", topic, id: change.id, invites: [] },
    );
  };
  const isCounted = keys !== null && keys.have > 0;
  const more = <LinkButton onClick={open}>{t.private.whatChanged}</LinkButton>;
  return (
    <article
      className="quiet"
      data-id={change.id}
      aria-label={text}
      tabIndex={isActive ? 0 : -1}
      onFocus={() => {
        onActive(change.id);
      }}
      onKeyDown={(event) => {
        if (event.key !== "Enter" || event.target !== event.currentTarget) return;
        event.preventDefault();
        event.stopPropagation();
        open();
      }}
    >
      <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
      <div>
        <p>
          <Told text={text} />
          {isCounted ? null : more}
        </p>
        {isCounted ? (
          <p className="quiet-more">
            {t.private.haveKey(keys.have, keys.all)}
            {more}
          </p>
        ) : null}
      </div>
    </article>
  );
}
