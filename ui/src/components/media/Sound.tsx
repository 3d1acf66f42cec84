// Sound that plays in place: a voice message with its waveform, or a file with its name.
import { useEffect, useRef, useState, type ReactEventHandler } from "react";
import { Pause, Play, X } from "lucide-react";
import { BARS, clockOf } from "../../domain/sound";
import { useText } from "../../i18n";
import type { FileView } from "../../ipc/bindings";
import { IconButton } from "../Button";
import { FileName } from "../files/FileName";
import { pauseOthers, start, usePlayable } from "./usePlayable";

const FAST = 1.5;
const FLAT = Array<number>(BARS).fill(0);

export function Sound({ topic, file }: { topic: string; file: FileView }) {
  const t = useText().media;
  const box = useRef<HTMLDivElement>(null);
  const { address, isBusy, toggle, onError, remark } = usePlayable(topic, file, box);
  const isVoice = file.waveform !== undefined;
  return (
    <div
      ref={box}
      className="sound"
      role="group"
      aria-label={isVoice ? t.voice : file.name}
      data-file={file.n}
    >
      {isVoice ? null : <FileName name={file.name} />}
      <SoundControls
        address={address}
        lengthMs={file.duration_ms ?? null}
        waveform={file.waveform ?? null}
        loading={{ isBusy, toggle, onError }}
      />
      {remark}
    </div>
  );
}

type SoundControlsProps = {
  address: string | null;
  lengthMs: number | null;
  waveform: readonly number[] | null;
  /** For sound that gets its address after a tap, and then plays at once. */
  loading?: { isBusy: boolean; toggle: () => void; onError: ReactEventHandler<HTMLMediaElement> };
};

export function SoundControls({ address, lengthMs, waveform, loading }: SoundControlsProps) {
  const t = useText().media;
  const audio = useRef<HTMLAudioElement>(null);
  const [isPlaying, setPlaying] = useState(false);
  const [isFast, setFast] = useState(false);
  const [atMs, setAt] = useState(0);
  const [foundMs, setFound] = useState(0);
  /** The first time in the file. In earlier recordings of WebKitGTK it is the machine's uptime. */
  const [firstMs, setFirst] = useState<number | null>(null);
  const offsetMs = firstMs ?? 0;
  if (address === null && isPlaying) setPlaying(false);
  // A recording may not tell its length before it has played to its end.
  const totalMs = lengthMs ?? Math.max(0, foundMs - offsetMs);
  const isBusy = loading?.isBusy === true;
  const startsAtOnce = loading !== undefined && address !== null;
  useEffect(() => {
    if (startsAtOnce) start(audio.current);
  }, [startsAtOnce]);
  const toggle = () => {
    if (audio.current === null) loading?.toggle();
    else if (isPlaying) audio.current.pause();
    else start(audio.current);
  };
  const Icon = isBusy ? X : isPlaying ? Pause : Play;
  return (
    <div className="sound-controls">
      {address === null ? null : (
        <audio
          ref={audio}
          src={address}
          onLoadedData={({ currentTarget }) => {
            const { buffered } = currentTarget;
            const first = firstMs ?? (buffered.length > 0 ? buffered.start(0) * 1000 : 0);
            setFirst(first);
            if (atMs > 0) currentTarget.currentTime = (first + atMs) / 1000;
            if (isFast) currentTarget.playbackRate = FAST;
          }}
          onDurationChange={({ currentTarget: { duration } }) => {
            if (Number.isFinite(duration)) setFound(duration * 1000);
          }}
          onPlay={({ target }) => {
            pauseOthers(target);
            setPlaying(true);
          }}
          onPause={() => setPlaying(false)}
          onTimeUpdate={({ currentTarget: { ended, currentTime } }) =>
            setAt(ended ? 0 : Math.max(0, currentTime * 1000 - offsetMs))
          }
          onEnded={() => setAt(0)}
          onError={loading?.onError}
        />
      )}
      <IconButton
        className="sound-play"
        label={isBusy ? t.cancel : isPlaying ? t.pause : t.play}
        aria-busy={isBusy}
        onClick={toggle}
      >
        <Icon size={16} fill="currentColor" />
      </IconButton>
      <span className="sound-track">
        <Bars heights={waveform ?? FLAT} played={totalMs === 0 ? 0 : atMs / totalMs} />
        <input
          type="range"
          aria-label={t.position}
          aria-valuetext={clockOf(atMs)}
          max={100}
          value={totalMs === 0 ? 0 : Math.round((100 * atMs) / totalMs)}
          onChange={({ target }) => {
            const ms = (target.valueAsNumber * totalMs) / 100;
            setAt(ms);
            if (audio.current !== null) audio.current.currentTime = (offsetMs + ms) / 1000;
          }}
        />
      </span>
      {totalMs === 0 && atMs === 0 ? null : (
        <span className="sound-time">
          {clockOf(isPlaying || atMs > 0 ? atMs : Math.max(totalMs, 1000))}
        </span>
      )}
      <IconButton
        className="sound-speed"
        label={t.fast}
        isOn={isFast}
        onClick={() => {
          setFast(!isFast);
          if (audio.current !== null) audio.current.playbackRate = isFast ? 1 : FAST;
        }}
      >
        {isFast ? FAST : 1}×
      </IconButton>
    </div>
  );
}

/** Heights from 0 to 100, of which the share `played` is coloured. */
export function Bars({ heights, played }: { heights: readonly number[]; played: number }) {
  return (
    <span className="sound-bars" aria-hidden="true">
      {heights.map((height, at) => (
        <span
          key={at}
          data-played={at < played * heights.length || undefined}
          style={{ height: `${String(height)}%` }}
        />
      ))}
    </span>
  );
}
