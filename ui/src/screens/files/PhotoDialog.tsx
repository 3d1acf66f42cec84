// Makes a chosen picture the user's photo, or that of a private topic, and shows first how it will look.
import { useState } from "react";
import { ArrowRight } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { TopicPicture } from "../../components/TopicPicture";
import { useAsking } from "../../components/useAsking";
import { MIDDLE } from "../../domain/crop";
import { useText } from "../../i18n";
import type { ChosenPhoto, TopicId } from "../../ipc/bindings";
import { ownAuthor, useApp } from "../../stores/app/app";
import { usePhotos } from "../../stores/people/photos";
import { useTopics } from "../../stores/topics/topics";
import { Cropped, Cropper } from "./Cropper";

/** The sizes in which the photo is tried, in pixels. */
const SIZES = [40, 32, 20] as const;

type PhotoDialogProps = { topic: TopicId | null; chosen: ChosenPhoto; onClose: () => void };

export function PhotoDialog({ topic, chosen, onClose }: PhotoDialogProps) {
  const { files, cancel } = useText();
  const t = files.photo;
  const own = useApp(({ state }) => ownAuthor(state)?.pubkey ?? "");
  const view = useTopics(({ topics }) => topics.find(({ id }) => id === topic));
  const [crop, setCrop] = useState(MIDDLE);
  const [shape, setShape] = useState(1);
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const picture = { url: chosen.preview, shape, crop };
  const save = () => ask(() => usePhotos.getState().set(topic, chosen, crop));
  return (
    <Dialog title={topic === null ? t.title : t.topicTitle} isNarrow onClose={onClose}>
      <div className="photo-choice">
        <Cropper {...picture} onShape={setShape} onCrop={setCrop} />
        <div className="photo-sizes" aria-hidden="true">
          {topic === null ? <Avatar pubkey={own} size={SIZES[0]} /> : null}
          {view === undefined ? null : <TopicPicture topic={view} size={SIZES[0]} />}
          <ArrowRight size={16} strokeWidth={1.75} />
          {SIZES.map((size) => (
            <span key={size} className="avatar photo-size" style={{ width: size, height: size }}>
              <Cropped {...picture} />
            </span>
          ))}
        </div>
        <p className="dialog-text">{topic === null ? t.seenBy : t.topicSeenBy}</p>
        {error === null ? null : <ErrorNotice error={error} title={t.notChanged} />}
        <Button look="main" aria-disabled={isBusy} onClick={() => void save()}>
          {t.use}
        </Button>
        <Button onClick={onClose}>{cancel}</Button>
      </div>
    </Dialog>
  );
}
