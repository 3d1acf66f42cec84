// "edited", the time of a post, and the marks of its end and of who has it.
import { Timer } from "lucide-react";
import { markOf, markOn } from "../../domain/delivery";
import { writtenAt } from "../../domain/post";
import { clock, fullTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { DeliveryMark } from "../signs/DeliveryMark";

type StampProps = {
  post: PostView;
  hasMark: boolean;
  /** The tooltip is slow to format, so only a post that the user has reached gets one. */
  hasTooltip: boolean;
  isFirstTextShown: boolean;
  areReceiptsShown: boolean;
  onFirstText: (isShown: boolean) => void;
  onReceipts: () => void;
};

export function Stamp(props: StampProps) {
  const { post, isFirstTextShown } = props;
  const t = useText();
  const language = useLanguage();
  const at = writtenAt(post);
  const isDeleted = post.deleted_at !== null;
  const delivery = post.is_doubtful === true ? undefined : post.delivery;
  const end = post.expires_at && t.timer.mark(fullTime(Date.parse(post.expires_at), language));
  const time = (
    <time
      dateTime={new Date(at).toISOString()}
      title={props.hasTooltip ? fullTime(at, language) : undefined}
    >
      {clock(at, language)}
    </time>
  );
  return (
    <span className="stamp">
      {post.edited === null || isDeleted ? null : (
        <button
          type="button"
          className="stamp-edited"
          aria-expanded={isFirstTextShown}
          onClick={() => {
            props.onFirstText(!isFirstTextShown);
          }}
        >
          {t.edited}
        </button>
      )}
      {end === undefined ? null : (
        <span className="timer-mark" role="img" aria-label={end} title={end}>
          <Timer size={12} strokeWidth={2} aria-hidden="true" />
        </span>
      )}
      {props.hasMark && markOn(post) !== undefined && delivery !== undefined ? (
        <button
          type="button"
          className="delivery"
          data-state={markOf(delivery)}
          aria-haspopup="dialog"
          aria-expanded={props.areReceiptsShown}
          onClick={props.onReceipts}
        >
          {time} <DeliveryMark delivery={delivery} />
        </button>
      ) : (
        time
      )}
    </span>
  );
}
