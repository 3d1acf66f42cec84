// The author's small copy of a picture, which lies over the placeholder until the picture is here.
import { useState } from "react";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import { useRetry } from "./useRetry";

type SmallCopyProps = { topic: string; id: string; isInView: boolean };

export function SmallCopy({ topic, id, isInView }: SmallCopyProps) {
  const t = useText().files;
  const [isLoaded, setLoaded] = useState(false);
  const { isBroken, onError } = useRetry(isInView);
  // The node encodes it for each request, so it is asked only for what the user sees.
  if (isBroken || !(isInView || isLoaded)) return null;
  return (
    <span className="picture-copy">
      <img
        src={ipc.pictureUrl(topic, id, 640)}
        alt=""
        decoding="async"
        draggable={false}
        onLoad={() => {
          setLoaded(true);
        }}
        onError={onError}
      />
      {isLoaded ? <span className="picture-copy-mark">{t.smallCopy}</span> : null}
    </span>
  );
}
