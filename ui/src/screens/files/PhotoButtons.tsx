// Sets or removes a photo: the user's own, or that of a private topic.
import { Button } from "../../components/Button";
import { useText } from "../../i18n";
import { usePhotos } from "../../stores/people/photos";

type PhotoButtonsProps = { topic: string | null; hasPhoto: boolean };

export function PhotoButtons({ topic, hasPhoto }: PhotoButtonsProps) {
  const t = useText().files.photo;
  const { choose, remove } = usePhotos.getState();
  return (
    <div className="photo-buttons">
      <Button size="small" look="quiet" onClick={() => void choose(topic, t.choose)}>
        {hasPhoto ? t.change : t.choose}
      </Button>
      {hasPhoto ? (
        <Button size="small" look="quiet" onClick={() => void remove(topic)}>
          {t.remove}
        </Button>
      ) : null}
    </div>
  );
}
