// Chooses a square of a picture: the pointer drags the picture, the arrows move the square, a slider zooms.
import { useId, useRef, type CSSProperties, type KeyboardEvent, type PointerEvent } from "react";
import { ZoomIn, ZoomOut } from "lucide-react";
import { IconButton } from "../../components/Button";
import { boxAround, moved, zoomed, ZOOM_MAX } from "../../domain/crop";
import { useText } from "../../i18n";
import type { Crop } from "../../ipc/bindings";
import { ARROWS } from "./arrows";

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
  const drag = useRef<{ pointer: number; x: number; y: number; from: Crop } | null>(null);
  const zoom = 1 / crop.side;
  const zoomTo = (to: number) => {
    drag.current = null;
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
  const onPointerMove = ({ pointerId, clientX, clientY }: PointerEvent) => {
    if (drag.current?.pointer !== pointerId || square.current === null) return;
    const { x, y, from } = drag.current;
    const side = square.current.offsetWidth;
    onCrop(moved(from, shape, (x - clientX) / side, (y - clientY) / side));
  };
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
        onPointerDown={({ button, pointerId, clientX, clientY, currentTarget }) => {
          if (button !== 0) return;
          currentTarget.setPointerCapture(pointerId);
          drag.current = { pointer: pointerId, x: clientX, y: clientY, from: crop };
        }}
        onPointerMove={onPointerMove}
        onLostPointerCapture={() => {
          drag.current = null;
        }}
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
