// Takes the place of the composer's field while a voice message is recorded, listened to, and sent or discarded.
import { useEffect, useRef, useState } from "react";
import { ArrowUp, Square, Trash2 } from "lucide-react";
import { BARS, clockOf, waveformOf } from "../../domain/sound";
import { useText } from "../../i18n";
import { isTouch } from "../../stores/app/device";
import { useToasts } from "../../stores/app/toasts";
import { IconButton } from "../Button";
import { pauseOthers } from "./usePlayable";
import { record, type Recording, type Voice } from "./recording";
import { Bars, SoundControls } from "./Sound";

/** Then the recording stops, and waits to be sent. */
const LENGTH_MS_MAX = 5 * 60_000;

/** Ends with the message to send, or with null. */
export function Recorder({ onEnd }: { onEnd: (voice: Voice | null) => void }) {
  const t = useText().media;
  const [live, setLive] = useState({ levels: [] as number[], ms: 0 });
  const [taken, setTaken] = useState<{ voice: Voice; address: string } | null>(null);
  const recording = useRef<Recording | null>(null);
  const end = useRef(onEnd);
  end.current = onEnd;

  const stop = async () => {
    const voice = await recording.current?.stop();
    if (voice !== undefined) setTaken({ voice, address: URL.createObjectURL(voice.file) });
  };
  useEffect(() => {
    let isOpen = true;
    pauseOthers(null);
    const started = record((levels, ms) => {
      setLive({
        levels: [...Array<number>(BARS).fill(0), ...levels.slice(-BARS)].slice(-BARS),
        ms,
      });
      if (ms >= LENGTH_MS_MAX) void stop();
    });
    started.then(
      (one) => {
        if (isOpen) recording.current = one;
        else void one.stop();
      },
      (thrown: unknown) => {
        const isRefused = thrown instanceof DOMException && thrown.name === "NotAllowedError";
        useToasts.getState().show({
          kind: "error",
          text: ({ media }) => (isRefused ? media.microphoneRefused : media.noMicrophone),
        });
        if (isOpen) end.current(null);
      },
    );
    return () => {
      isOpen = false;
      void recording.current?.stop();
    };
  }, []);
  useEffect(() => () => URL.revokeObjectURL(taken?.address ?? ""), [taken]);

  const send = async () => {
    const one = recording.current;
    // A second tap must not send it again.
    recording.current = null;
    if (one !== null) onEnd(await one.stop());
  };
  return (
    <div
      className="recorder"
      role="group"
      aria-label={t.voice}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.stopPropagation();
        // One key must not cost a long message.
        if (taken === null && live.ms > 0) void stop();
        else onEnd(null);
      }}
    >
      <IconButton label={t.discard} onClick={() => onEnd(null)}>
        <Trash2 size={18} strokeWidth={1.75} />
      </IconButton>
      {taken === null ? (
        <div className="sound-controls">
          <IconButton
            className="sound-play recorder-stop"
            label={t.stop}
            disabled={live.ms === 0}
            onClick={() => void stop()}
          >
            <Square size={14} fill="currentColor" />
          </IconButton>
          <Bars heights={waveformOf(live.levels)} played={1} />
          <span className="sound-time" role="timer">
            {clockOf(live.ms)}
          </span>
        </div>
      ) : (
        <SoundControls
          address={taken.address}
          lengthMs={taken.voice.playback.duration_ms}
          waveform={taken.voice.playback.waveform}
        />
      )}
      <IconButton
        className="recorder-send"
        label={t.send}
        autoFocus={!isTouch()}
        aria-disabled={live.ms === 0}
        onClick={() => {
          if (live.ms > 0) void send();
        }}
      >
        <ArrowUp size={18} strokeWidth={2} />
      </IconButton>
    </div>
  );
}
