// The picture of a topic: the face of a talk, the photo or first letter of a private topic, otherwise its icon.
import { NotebookPen } from "lucide-react";
import { groundOf } from "../domain/avatar";
import { isConversation } from "../domain/groups";
import { initialOf, isNotes, titleOf } from "../domain/names";
import type { TopicView } from "../ipc/bindings";
import { usePhotos } from "../stores/people/photos";
import { Face } from "./Face";
import { Photo } from "./Photo";
import { TopicIcon } from "./signs/TopicIcon";

export function TopicPicture({ topic, size }: { topic: TopicView; size: number }) {
  const url = usePhotos((store) => store.topics.get(topic.id));
  if (isNotes(topic)) return <NotesPicture size={size} />;
  if (topic.talk !== undefined) return <Face pubkey={topic.talk.with.pubkey} size={size} />;
  const style = { width: size, height: size, fontSize: Math.round(size * 0.42) };
  if (isConversation(topic)) {
    const initial = initialOf(titleOf(topic));
    return (
      <Photo url={url} size={size}>
        <span
          className="topic-picture"
          style={{ ...style, background: groundOf(topic.id) }}
          data-initial={initial}
          aria-hidden
        />
      </Photo>
    );
  }
  return (
    <span className="topic-picture topic-picture-plain" style={style}>
      <TopicIcon topic={topic} size={size / 2} />
    </span>
  );
}

export function NotesPicture({ size }: { size: number }) {
  return (
    <span className="topic-picture topic-picture-plain" style={{ width: size, height: size }}>
      <NotebookPen size={size / 2} strokeWidth={1.75} aria-hidden="true" />
    </span>
  );
}
