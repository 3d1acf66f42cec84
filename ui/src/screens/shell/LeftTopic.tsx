// A topic that was left: its posts, its pictures and files, and its entries, all only for reading.
import { useState, type ReactNode } from "react";
import { titleOf } from "../../domain/names";
import type { AuthorView, TopicView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import { EntriesView, Gallery } from "../deferred";
import { LeftHeader } from "./TopicHeader";

type LeftTopicProps = { topic: TopicView; own: AuthorView; timeline: ReactNode };

export function LeftTopic({ topic, own, timeline }: LeftTopicProps) {
  const { tab, turn } = useView();
  // Whatever the user opens next, such as the post of a picture, closes the gallery.
  const [galleryTurn, setGalleryTurn] = useState<number | null>(null);
  if (galleryTurn === turn) {
    return (
      <div className="topic topic-gallery">
        <h1 className="hidden-text">{titleOf(topic)}</h1>
        <Gallery
          topic={topic.id}
          own={own.pubkey}
          onBack={() => {
            setGalleryTurn(null);
          }}
        />
      </div>
    );
  }
  return (
    <div className="topic">
      <LeftHeader
        topic={topic}
        onGallery={() => {
          setGalleryTurn(turn);
        }}
      />
      <NodeNotice />
      <div className="topic-view">
        {tab === "entries" ? <EntriesView topic={topic} own={own} /> : timeline}
      </div>
    </div>
  );
}
