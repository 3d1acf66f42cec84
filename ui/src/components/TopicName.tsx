// The topic of a post that stands among those of others, with a lock if it is private.
import { titleOf } from "../domain/names";
import { useText } from "../i18n";
import { useTopic } from "../stores/topics/topics";
import { TopicIcon } from "./signs/TopicIcon";

type TopicNameProps = {
  id: string;
  /** Shown if the topic is not joined. */
  name?: string | undefined;
  title?: string;
  onOpen?: () => void;
};

export function TopicName({ id, name, title, onOpen }: TopicNameProps) {
  const t = useText();
  const topic = useTopic(id);
  const isPrivate = topic?.visibility === "private";
  const look = isPrivate ? "topic-name topic-name-private" : "topic-name";
  const inside = (
    <>
      {topic === undefined ? null : <TopicIcon topic={topic} size={12} />}
      {isPrivate ? <span className="hidden-text">{t.private.title}</span> : null}
      <bdi className="ellipsis">{topic === undefined ? name : titleOf(topic)}</bdi>
    </>
  );
  if (onOpen === undefined) return <span className={look}>{inside}</span>;
  return (
    <button type="button" className={look} title={title ?? t.showInTimeline} onClick={onOpen}>
      {inside}
    </button>
  );
}
