// The private topics that were left, folded at the end of the topic list.
import { useState } from "react";
import { ChevronDown, ChevronRight } from "lucide-react";
import { Photo } from "../../components/Photo";
import { TopicIcon } from "../../components/signs/TopicIcon";
import { successorOf } from "../../domain/moves";
import { titleOf } from "../../domain/names";
import { grouped } from "../../domain/time";
import { useText } from "../../i18n";
import { usePhotos } from "../../stores/people/photos";
import { useLeft } from "../../stores/topics/left";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { usePoll } from "../../components/usePoll";

/** `chosen` is the topic on screen. */
/** A node of 0.5.0 does not tell that a left topic is erased. It is asked for more often while it is on screen. */
const ASK_MS = 30_000;
const ASK_SOON_MS = 2000;

export function LeftTopics({ chosen }: { chosen: string | null }) {
  const t = useText();
  const { topics: stopped, refresh } = useLeft();
  const joined = useTopics((store) => store.topics);
  const photos = usePhotos((store) => store.topics);
  // The user has not left a topic from which they moved: its posts stand in the new one.
  const topics = stopped.filter(({ id }) => successorOf(joined, id) === undefined);
  const [isOpen, setOpen] = useState(false);
  usePoll(
    stopped.length > 0,
    stopped.some(({ id }) => id === chosen) ? ASK_SOON_MS : ASK_MS,
    refresh,
  );
  if (topics.length === 0) return null;
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <section aria-label={t.private.leftTopics}>
      <button
        type="button"
        className="row row-fold"
        aria-expanded={isOpen}
        onClick={() => {
          setOpen(!isOpen);
          // No event tells that a terminal has erased one.
          refresh();
        }}
      >
        <Chevron size={16} strokeWidth={1.75} aria-hidden="true" />
        <span className="grow">{t.private.leftTopics}</span>
        <span>{grouped(topics.length)}</span>
      </button>
      <ul>
        {topics
          .filter(({ id }) => isOpen || id === chosen)
          .map((topic) => (
            <li key={topic.id}>
              <button
                type="button"
                className="row row-muted"
                aria-current={topic.id === chosen ? "page" : undefined}
                onClick={() => {
                  useView.getState().openTopic(topic.id);
                }}
              >
                <Photo url={photos.get(topic.id)} size={16}>
                  <TopicIcon topic={topic} size={16} />
                </Photo>
                <bdi className="ellipsis grow" title={titleOf(topic)}>
                  {titleOf(topic)}
                </bdi>
              </button>
            </li>
          ))}
      </ul>
    </section>
  );
}
