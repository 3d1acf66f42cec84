// A talk that one of the two has not entered yet: what both wrote so far, and the field.
import { useRef } from "react";
import { Button } from "../../components/Button";
import { Composer } from "../../components/Composer";
import { useRead } from "../../components/useRead";
import { firstMessagesOf, withPosts } from "../../domain/first-messages";
import { isolated, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TalkView, TopicView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import { FirstMessages } from "./FirstMessages";
import { HoldNotice } from "./HoldNotice";
import { TalkStanding } from "./TalkNotice";

/** The newest posts that are shown among the first messages. */
const POSTS_SHOWN = 200;
const NO_NAMES: readonly string[] = [];
const NO_KEYS: ReadonlyMap<string, string> = new Map();

const readNewest = (topic: string) =>
  ipc.readPosts({ topic, limit: POSTS_SHOWN, before: null, author: null, roots: false });

export function EarlyTalk({ topic, talk }: { topic: TopicView; talk: TalkView }) {
  const t = useText();
  const field = useRef<HTMLTextAreaElement>(null);
  const { id } = topic;
  const { value, reload } = useRead(readNewest, [id], { after: [topic] });
  const name = isolated(titleOf(topic));
  const needsNoMeeting = talk.opens_by_mailbox === true;
  const isLost = talk.has_lost_device === true;
  const messages = [...(talk.earlier_lines ?? []), ...firstMessagesOf(topic)];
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
      <FirstMessages
        topic={topic}
        messages={withPosts(messages, value?.posts ?? [])}
        onChanged={() => void reload()}
      />
      <HoldNotice talk={talk} />
      <Composer
        destination={{ topic: id, root: null }}
        replyTo={null}
        placeholder={t.conversation.writeToPerson(name)}
        remark={t.reading.onlyYouTwo(name)}
        isPrivate
        verb={t.post}
        names={NO_NAMES}
        keys={NO_KEYS}
        fieldRef={field}
      />
    </section>
  );
}
