// Chooses a square of a picture: the pointer drags the picture, the arrows move the square, a
// slider or a pinch zooms.
import { useId, useRef, type CSSProperties, type KeyboardEvent } from "react";
import { ZoomIn, ZoomOut } from "lucide-react";
import { IconButton } from "../../components/Button";
import { boxAround, moved, zoomed, ZOOM_MAX } from "../../domain/crop";
import { useText } from "../../i18n";
import type { Crop } from "../../ipc/bindings";
import { ARROWS } from "./arrows";
import { useFingers } from "./useFingers";

const ICON = { size: 18, strokeWidth: 1.75 } as const;
/** How far an arrow moves the square, as a part of its side. */
const MOVE_STEP = 0.05;
const ZOOM_STEP = 0.25;

type CroppedProps = {
  url: string;
  /** The picture's width by its height. */
  shape: number;
  crop: Crop;
  onShape?: (shape: number) => void;
};

/** The picture, placed so that the square fills the parent. */
export function Cropped({ url, shape, crop, onShape }: CroppedProps) {
  const box = Object.entries(boxAround(crop, shape));
  return (
    <img
      className="cropped"
      src={url}
      alt=""
      draggable={false}
      style={Object.fromEntries(box.map(([name, part]) => [name, `${String(100 * part)}%`]))}
      onLoad={({ currentTarget: image }) => onShape?.(image.naturalWidth / image.naturalHeight)}
    />
  );
}

export function Cropper({ onCrop, ...picture }: CroppedProps & { onCrop: (crop: Crop) => void }) {
  const { crop, shape } = picture;
  const t = useText().files.photo;
  const helpId = useId();
  const square = useRef<HTMLDivElement>(null);
  /** Several steps may come before the next render. */
  const latest = useRef(crop);
  latest.current = crop;
  const zoom = 1 / crop.side;
  const zoomTo = (to: number) => {
    onCrop(zoomed(crop, shape, to));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const arrow = ARROWS[event.key];
    if (event.key === "+" || event.key === "=") zoomTo(zoom + ZOOM_STEP);
    else if (event.key === "-") zoomTo(zoom - ZOOM_STEP);
    else if (arrow === undefined) return;
    else onCrop(moved(crop, shape, arrow[0] * MOVE_STEP, arrow[1] * MOVE_STEP));
    event.preventDefault();
    event.stopPropagation();
  };
  const fingers = useFingers(({ by, spread }) => {
    if (square.current === null) return;
    const side = square.current.offsetWidth;
    const shifted = moved(latest.current, shape, -by.x / side, -by.y / side);
    latest.current = spread === 1 ? shifted : zoomed(shifted, shape, spread / shifted.side);
    onCrop(latest.current);
  });
  return (
    <>
      <div
        className="crop-stage"
        role="application"
        aria-label={t.square}
        aria-describedby={helpId}
        tabIndex={0}
        data-first-focus
        onKeyDown={onKeyDown}
        {...fingers}
      >
        <div ref={square} className="crop-square">
          <Cropped {...picture} />
        </div>
      </div>
      <p id={helpId} className="hidden-text">
        {t.squareHelp}
      </p>
      <div className="crop-zoom">
        <IconButton
          label={t.zoomOut}
          onClick={() => {
            zoomTo(zoom - ZOOM_STEP);
          }}
        >
          <ZoomOut {...ICON} />
        </IconButton>
        <input
          type="range"
          aria-label={t.zoom}
          min={1}
          max={ZOOM_MAX}
          step={0.05}
          value={zoom}
          style={{ "--filled": `${String((100 * (zoom - 1)) / (ZOOM_MAX - 1))}%` } as CSSProperties}
          onChange={(event) => {
            zoomTo(event.currentTarget.valueAsNumber);
          }}
        />
        <IconButton
          label={t.zoomIn}
          onClick={() => {
            zoomTo(zoom + ZOOM_STEP);
          }}
        >
          <ZoomIn {...ICON} />
        </IconButton>
      </div>
    </>
  );
}
