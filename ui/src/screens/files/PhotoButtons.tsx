// Sets or removes the user's photo.
import { Button } from "../../components/Button";
import { useText } from "../../i18n";
import { usePhotos } from "../../stores/people/photos";

export function PhotoButtons({ hasPhoto }: { hasPhoto: boolean }) {
  const t = useText().files.photo;
  const { choose, remove } = usePhotos.getState();
  return (
    <div className="photo-buttons">
      <Button size="small" look="quiet" onClick={() => void choose(null, t.choose)}>
        {hasPhoto ? t.change : t.choose}
      </Button>
      {hasPhoto ? (
        <Button size="small" look="quiet" onClick={() => void remove(null)}>
          {t.remove}
        </Button>
      ) : null}
    </div>
  );
}
