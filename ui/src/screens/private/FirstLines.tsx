// The messages of a talk whose posts are not here yet, as bubbles. They have no tick: nobody confirms them.
import { useEffect, useState } from "react";
import { Button } from "../../components/Button";
import { ReachSign } from "../../components/signs/DeliveryMark";
import { linesOf } from "../../domain/first-lines";
import { langOf } from "../../domain/language";
import { nameOf } from "../../domain/names";
import { clock, dayOf, shortDay } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { FirstLine, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useAttention } from "../../stores/app/attention";
import { useIsPhone } from "../../stores/app/device";
import { changeLine } from "../../stores/private/requests";
import { useView } from "../../stores/app/view";
import { useToday } from "../shell/useToday";

type FirstLinesProps = { topic: TopicView; lines: readonly FirstLine[]; onChanged?: () => void };

export function FirstLines({ topic, lines, onChanged }: FirstLinesProps) {
  const t = useText();
  useMarkSeen(topic);
  if (lines.length === 0) return null;
  return (
    <div className="first-lines">
      <ol aria-label={t.reading.firstLines} aria-live="polite">
        {lines.map((line) => (
          <Line
            key={`${line.author.pubkey} ${line.at}`}
            line={line}
            onChange={async (id, text) => {
              const isChanged = await changeLine(topic.id, id, text);
              onChanged?.();
              return isChanged;
            }}
          />
        ))}
      </ol>
    </div>
  );
}

/** Tells the node that the lines were seen, while somebody is at the screen and nothing covers them. */
function useMarkSeen(topic: TopicView): void {
  const isAttending = useAttention((store) => store.isAttending);
  const isCovered = useView((view) => view.isPanelOpen || view.isInboxOpen);
  const isPhone = useIsPhone();
  const isSeen = isAttending && !(isPhone && isCovered);
  const newest = linesOf(topic).findLast((line) => line.is_new)?.at;
  useEffect(() => {
    if (!isSeen || newest === undefined) return;
    // After a failure they only stay unread.
    void ipc.markLinesSeen(topic.id, Date.parse(newest)).catch(() => null);
  }, [topic.id, isSeen, newest]);
}

type LineProps = {
  line: FirstLine;
  /** Edits the line, or with null deletes it. Returns whether it did. */
  onChange: (id: string, text: string | null) => Promise<boolean>;
};

function Line({ line, onChange }: LineProps) {
  const t = useText();
  const language = useLanguage();
  const today = useToday();
  const isOwn = useOwn()?.pubkey === line.author.pubkey;
  const [edited, setEdited] = useState<string | null>(null);
  const { id, text, files } = line;
  const at = Date.parse(line.at);
  const day = dayOf(at) === dayOf(today) ? "" : `${shortDay(at, today, language)} `;
  if (id !== null && edited !== null) {
    const save = async () => {
      if (await onChange(id, edited)) setEdited(null);
    };
    return (
      <li className="post-own">
        <textarea
          className="input"
          aria-label={t.editPost}
          value={edited}
          onChange={(event) => setEdited(event.target.value)}
        />
        <p>
          <Button size="small" look="quiet" onClick={() => setEdited(null)}>
            {t.cancel}
          </Button>
          <Button size="small" onClick={() => void save()}>
            {t.save}
          </Button>
        </p>
      </li>
    );
  }
  return (
    <li className={isOwn ? "post-own" : undefined}>
      <div className="bubble selectable">
        <span className="hidden-text">{isOwn ? t.frame.you : nameOf(line.author)}</span>
        <p className="post-text" dir="auto" lang={langOf(text, language)}>
          {text}
        </p>
        {line.is_cut ? <span className="help">{t.reading.restFollows}</span> : null}
        {files > 0 ? <span className="help">{t.reading.filesFollow}</span> : null}
        <span className="stamp help">
          <time dateTime={line.at}>{day + clock(at, language)}</time>
          {line.is_in_mailbox === true ? (
            <ReachSign reach="mailbox" label={t.mailbox.delivery.mark} />
          ) : null}
        </span>
      </div>
      {id === null || !isOwn ? null : (
        <p className="line-actions">
          <Button size="small" look="quiet" onClick={() => setEdited(text)}>
            {t.editPost}
          </Button>
          <Button size="small" look="quiet" onClick={() => void onChange(id, null)}>
            {t.deletePost}
          </Button>
        </p>
      )}
    </li>
  );
}
