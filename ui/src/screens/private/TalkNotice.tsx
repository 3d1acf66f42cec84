// Above the posts of a talk: that it needs a meeting, or its safety words, folded, while the other
// has not come. Then why own posts wait. In place of the composer: that it has ended.
import { Button } from "../../components/Button";
import { Notice } from "../../components/Notice";
import { useRead } from "../../components/useRead";
import { hasEnded } from "../../domain/groups";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TalkView } from "../../ipc/bindings";
import { JOINS, MEMBERS } from "../../stores/app/queries";
import { asksToRestart, restartTalk, useRequests } from "../../stores/private/requests";
import { HoldNotice } from "./HoldNotice";
import { SafetyWords } from "./SafetyWords";

export function TalkNotice({ talk }: { talk: TalkView }) {
  return (
    <>
      {hasEnded(talk) ? null : <TalkStanding talk={talk} />}
      <RestartNotice talk={talk} />
      <HoldNotice talk={talk} />
    </>
  );
}

export function TalkEnded({ talk }: { talk: TalkView }) {
  const p = useText().inbox;
  const { value: person } = useRead(ipc.person, [talk.with.pubkey], { on: [...MEMBERS, ...JOINS] });
  return (
    <div className="timeline-over" data-arrows="4">
      <p>{p.talkIsOver}</p>
      {person?.is_unreachable === true ? (
        <p>{p.unreachable(isolated(nameOf(talk.with)))}</p>
      ) : (
        <div className="device-buttons">
          <Button size="small" onClick={() => void restartTalk(talk.with)}>
            {p.newTalk}
          </Button>
        </div>
      )}
    </div>
  );
}

/** The other person's request for a new talk can arrive before the news that they have left this one. */
function RestartNotice({ talk }: { talk: TalkView }) {
  const p = useText().inbox;
  const isAsked = useRequests(({ requests }) => asksToRestart(requests, talk.with));
  if (!isAsked || talk.is_over) return null;
  return (
    <div className="timeline-notice">
      <Notice kind="warn">{p.talkRestarts(isolated(nameOf(talk.with)))}</Notice>
    </div>
  );
}

export function TalkStanding({ talk }: { talk: TalkView }) {
  const { inbox: p, private: t } = useText();
  const again = (
    <Button size="small" onClick={() => void restartTalk(talk.with)}>
      {p.newTalk}
    </Button>
  );
  if (!talk.is_over && talk.words === null) return null;
  return (
    <div className="timeline-notice">
      {talk.is_over ? (
        <Notice kind="warn" actions={again}>
          {talk.has_lost_device === true
            ? `${p.talkIsLost(isolated(nameOf(talk.with)))} ${p.ifNoMeeting}`
            : p.talkIsOver}
        </Notice>
      ) : (
        <details className="talk-words">
          <summary className="help">{t.invite.words}</summary>
          <Notice kind="info">
            {p.readWords(isolated(nameOf(talk.with)))}
            <SafetyWords words={talk.words ?? ""} />
          </Notice>
        </details>
      )}
    </div>
  );
}
