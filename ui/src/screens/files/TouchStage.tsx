// The picture of the large view under fingers: a pinch or a double tap enlarges it, a swipe goes to
// the next one, and a pull down closes the view.
import { useRef, useState, type ReactNode } from "react";
import {
  directionOf,
  pinched,
  SWIPE_PX,
  UNZOOMED,
  type Direction,
  type Step,
} from "../../domain/gesture";
import { useFingers } from "./useFingers";

const DOUBLE_TAP_MS = 300;
const DOUBLE_TAP_SCALE = 2.5;

type TouchStageProps = {
  onStep: (by: 1 | -1) => void;
  onClose: () => void;
  children: ReactNode;
};

type Gesture = { x: number; y: number; kind: Direction | "zoom" | null };

const NO_GESTURE: Gesture = { x: 0, y: 0, kind: null };

export function TouchStage({ onStep, onClose, children }: TouchStageProps) {
  const stage = useRef<HTMLDivElement>(null);
  const [zoom, setZoom] = useState(UNZOOMED);
  const [drag, setDrag] = useState({ x: 0, y: 0 });
  const gesture = useRef(NO_GESTURE);
  const tappedAt = useRef(-Infinity);
  const zoomBy = (step: Step) => {
    const image = stage.current?.querySelector("img");
    if (stage.current === null || image == null || image.naturalWidth === 0) return;
    const room = stage.current.getBoundingClientRect();
    const { naturalWidth: width, naturalHeight: height } = image;
    const fit = Math.min(room.width / width, room.height / height);
    setZoom((now) => pinched(now, step, room, { width: width * fit, height: height * fit }));
  };
  const fingers = useFingers(
    (step, count) => {
      const by = { x: gesture.current.x + step.by.x, y: gesture.current.y + step.by.y };
      const direction = directionOf(by);
      const isZoom = count > 1 || (zoom.scale > 1 && direction !== null);
      const kind = isZoom ? "zoom" : (gesture.current.kind ?? direction);
      gesture.current = { ...by, kind };
      if (kind === "zoom") zoomBy(step);
      setDrag({
        x: kind === "left" || kind === "right" ? by.x : 0,
        y: kind === "down" ? Math.max(by.y, 0) : 0,
      });
    },
    (isCancelled) => {
      const { x, y, kind } = gesture.current;
      gesture.current = NO_GESTURE;
      setDrag({ x: 0, y: 0 });
      if (isCancelled) return;
      if (kind === "down" && y >= SWIPE_PX) onClose();
      else if (kind === "left" && x <= -SWIPE_PX) onStep(1);
      else if (kind === "right" && x >= SWIPE_PX) onStep(-1);
    },
  );
  const [x, y] = [zoom.x + drag.x, zoom.y + drag.y];
  return (
    <div
      ref={stage}
      className="viewer-stage viewer-touch"
      data-zoom={zoom.scale}
      {...fingers}
      onClick={({ timeStamp, clientX, clientY, currentTarget }) => {
        const isSecond = timeStamp - tappedAt.current < DOUBLE_TAP_MS;
        tappedAt.current = isSecond ? -Infinity : timeStamp;
        if (!isSecond) return;
        const { left, top, width, height } = currentTarget.getBoundingClientRect();
        const from = { x: clientX - left - width / 2, y: clientY - top - height / 2 };
        zoomBy({ from, by: { x: 0, y: 0 }, spread: zoom.scale > 1 ? 0 : DOUBLE_TAP_SCALE });
      }}
    >
      <div style={{ translate: `${String(x)}px ${String(y)}px`, scale: String(zoom.scale) }}>
        {children}
      </div>
    </div>
  );
}
