// A video that plays in place, with the engine's own controls. Until a tap it is its poster.
import { useRef, useState } from "react";
import { Play, X } from "lucide-react";
import { posterOf, sizeOf, videoBoxOf } from "../../domain/files";
import { cleanText, isolated } from "../../domain/names";
import { clockOf } from "../../domain/sound";
import { useText } from "../../i18n";
import type { FileView, PostView } from "../../ipc/bindings";
import { isTouch } from "../../stores/app/device";
import { useLink } from "../../stores/app/link";
import { Button } from "../Button";
import { Picture } from "../files/Picture";
import { pauseOthers, start, usePlayable } from "./usePlayable";

export function Video({ topic, post, file }: { topic: string; post: PostView; file: FileView }) {
  const { media: t, files, phone, between } = useText();
  const box = useRef<HTMLDivElement>(null);
  const { address, isBusy, toggle, onError, onNoPicture, remark } = usePlayable(topic, file, box);
  const isLarge = useLink(({ relayBytesMax }) => file.size > (relayBytesMax ?? Infinity));
  const [isAsking, setAsking] = useState(false);
  const poster = posterOf(post, file);
  const { width, height } = videoBoxOf(post, file);
  const label = cleanText(file.alt ?? file.name);
  const facts = [
    poster === undefined ? isolated(file.name) : null,
    file.duration_ms === undefined ? null : clockOf(Math.max(file.duration_ms, 1000)),
    sizeOf(file.size),
  ];
  const Icon = isBusy ? X : Play;
  return (
    <div ref={box} className="video" style={{ width }} data-file={file.n}>
      <div className="video-box" style={{ aspectRatio: `${String(width)} / ${String(height)}` }}>
        {address !== null ? (
          <video
            ref={begin}
            src={address}
            aria-label={label}
            controls
            playsInline
            onPlay={({ target }) => pauseOthers(target)}
            onError={onError}
            // An engine reports no error if it knows only the codec of the sound, or there is only sound.
            onLoadedData={({ currentTarget }) => currentTarget.videoWidth === 0 && onNoPicture()}
            // Seeking is no swipe, and the keys of the player are no shortcuts.
            onPointerDown={(event) => event.stopPropagation()}
            onKeyDown={(event) =>
              /^(?: |Enter|Arrow(?:Left|Right))$/.test(event.key) && event.stopPropagation()
            }
          />
        ) : (
          <>
            {poster === undefined ? null : (
              <Picture topic={topic} file={poster} author={post.author} look="thumb" />
            )}
            <button
              type="button"
              className="video-start"
              aria-label={files.of(isBusy ? t.cancel : t.play, isolated(label))}
              aria-busy={isBusy}
              onClick={isLarge && !isBusy ? () => setAsking(!isAsking) : toggle}
            >
              <span className="media-sign">
                <Icon size={22} fill="currentColor" aria-hidden="true" />
              </span>
            </button>
            <span className="video-facts ellipsis">
              {facts.filter((fact) => fact !== null).join(between)}
            </span>
          </>
        )}
      </div>
      {isAsking ? (
        <p className="media-remark" role="alert">
          <span className="grow">{phone.largeVideo(sizeOf(file.size))}</span>
          <Button
            size="small"
            onClick={() => {
              setAsking(false);
              toggle();
            }}
          >
            {phone.playAnyway}
          </Button>
        </p>
      ) : (
        remark
      )}
    </div>
  );
}

function begin(video: HTMLVideoElement | null): void {
  start(video);
  // The button that had the focus has left the page.
  if (!isTouch() && document.activeElement === document.body) video?.focus({ preventScroll: true });
}
