// The picture at the top of the panel. An admin of a private topic presses it to change the photo.
import { useState } from "react";
import { Camera } from "lucide-react";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import { TopicPicture } from "../../components/TopicPicture";
import { isMember } from "../../domain/groups";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { usePhotos } from "../../stores/people/photos";
import { useRosterOf } from "../../stores/private/roster";

export function PanelPicture({ topic, size }: { topic: TopicView; size: number }) {
  const t = useText().files.photo;
  const { id } = topic;
  const isAdmin = useRosterOf(id)?.access === "admin";
  const hasPhoto = usePhotos((store) => store.topics.has(id));
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const picture = <TopicPicture topic={topic} size={size} />;
  if (!isAdmin || !isMember(topic) || topic.talk !== undefined) return picture;
  const choose = () => void usePhotos.getState().choose(id, t.choose);
  const remove = () => void usePhotos.getState().remove(id);
  const label = hasPhoto ? t.change : t.choose;
  return (
    <>
      <button
        type="button"
        className="panel-picture"
        aria-label={label}
        title={label}
        aria-haspopup={hasPhoto ? "menu" : undefined}
        onClick={(event) => {
          if (hasPhoto) setMenuAt(pointOf(event));
          else choose();
        }}
      >
        {picture}
        <Camera size={24} strokeWidth={2} aria-hidden="true" />
      </button>
      {menuAt === null ? null : (
        <ContextMenu
          at={menuAt}
          label={label}
          items={[
            { key: "choose", label: t.choose, run: choose },
            { key: "remove", label: t.remove, isDanger: true, run: remove },
          ]}
          onClose={() => {
            setMenuAt(null);
          }}
        />
      )}
    </>
  );
}
