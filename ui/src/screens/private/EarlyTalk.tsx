// A talk that one of the two has not entered yet: what both wrote so far, and the field.
import { Button } from "../../components/Button";
import { isolated, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { TalkView, TopicView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import { EarlyPosts } from "./EarlyPosts";
import { HoldNotice } from "./HoldNotice";
import { TalkStanding } from "./TalkNotice";

export function EarlyTalk({ topic, talk }: { topic: TopicView; talk: TalkView }) {
  const t = useText();
  const { id } = topic;
  const name = isolated(titleOf(topic));
  const needsNoMeeting = talk.opens_by_mailbox === true;
  const isLost = talk.has_lost_device === true;
  const discard = () => {
    useView.getState().setOverlay({ kind: "leave", topic: id });
  };
  return (
    <section className="timeline conversation early-talk" aria-label={t.timeline}>
      {isLost ? <TalkStanding talk={talk} /> : null}
      <div className="timeline-notice early-talk-intro">
        {isLost ? null : (
          <p className="help" role="status">
            {(needsNoMeeting ? t.mailbox.writeNow : t.reading.opensLater)(name)}
          </p>
        )}
        {topic.standing === "waiting" ? (
          <Button size="small" look="quiet" onClick={discard}>
            {t.private.standing.discard}
          </Button>
        ) : null}
      </div>
      <EarlyPosts
        topic={topic}
        field={{
          placeholder: t.conversation.writeToPerson(name),
          remark: t.reading.onlyYouTwo(name),
        }}
      >
        <HoldNotice talk={talk} />
      </EarlyPosts>
    </section>
  );
}
