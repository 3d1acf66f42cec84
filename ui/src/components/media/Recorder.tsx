// Takes the place of the composer's field while a voice message is recorded, and while it is the draft.
// However a recording ends, it becomes the draft's file: only the bin discards it.
import { useEffect, useRef, useState, type ReactNode } from "react";
import { ArrowUp, Square, Trash2 } from "lucide-react";
import { BARS, clockOf, waveformOf } from "../../domain/sound";
import { useText } from "../../i18n";
import { isTouch } from "../../stores/app/device";
import { useToasts } from "../../stores/app/toasts";
import { attachFiles, removeAttachment, type Attachment } from "../../stores/files/attachments";
import { held } from "../../stores/files/held";
import { IconButton } from "../Button";
import { pauseOthers } from "./usePlayable";
import { record, type Recording } from "./recording";
import { Bars, SoundControls } from "./Sound";

/** Then the recording stops, and waits to be sent. */
const LENGTH_MS_MAX = 5 * 60_000;

type RecorderProps = { draft: string; onEnd: () => void; onSend: () => void };

export function Recorder({ draft, onEnd, onSend }: RecorderProps) {
  const t = useText().media;
  const [live, setLive] = useState({ levels: [] as number[], ms: 0 });
  /** Null before the microphone is open, and once the recording is ending. */
  const recording = useRef<Recording | null>(null);

  /** Moves the recording into the draft. Returns whether there was one. */
  const keep = async (): Promise<boolean> => {
    const running = recording.current;
    recording.current = null;
    const voice = await running?.stop();
    if (voice != null) attachFiles(draft, [voice.file], { playback: voice.playback });
    if (running !== null) onEnd();
    return voice != null;
  };
  const latest = useRef({ keep, onEnd });
  latest.current = { keep, onEnd };
  useEffect(() => {
    let isOpen = true;
    const stop = () => void latest.current.keep();
    pauseOthers(null);
    const onProgress = (levels: readonly number[], ms: number) => {
      setLive({
        levels: [...Array<number>(BARS).fill(0), ...levels.slice(-BARS)].slice(-BARS),
        ms,
      });
      if (ms >= LENGTH_MS_MAX) stop();
    };
    record(onProgress, stop).then(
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
        if (isOpen) latest.current.onEnd();
      },
    );
    return () => {
      isOpen = false;
      stop();
    };
  }, []);

  const discard = () => {
    void recording.current?.stop();
    recording.current = null;
    onEnd();
  };
  const isEmpty = live.ms === 0;
  return (
    <VoiceBar
      isEmpty={isEmpty}
      onDiscard={discard}
      onSend={() => void keep().then((isKept) => isKept && onSend())}
      // One key must not cost a long message.
      onEscape={isEmpty ? discard : () => void keep()}
    >
      <div className="sound-controls">
        <IconButton
          className="sound-play recorder-stop"
          label={t.stop}
          disabled={isEmpty}
          onClick={() => void keep()}
        >
          <Square size={14} fill="currentColor" />
        </IconButton>
        <Bars heights={waveformOf(live.levels)} played={1} />
        <span className="sound-time" role="timer">
          {clockOf(live.ms)}
        </span>
      </div>
    </VoiceBar>
  );
}

type VoiceDraftProps = { file: Attachment; onEnd: () => void; onSend: () => void };

export function VoiceDraft({ file, onEnd, onSend }: VoiceDraftProps) {
  const [address, setAddress] = useState<string | null>(null);
  useEffect(() => {
    const made = held<File>(file.id).then((bytes) => (bytes ? URL.createObjectURL(bytes) : null));
    void made.then(setAddress);
    return () => void made.then((url) => URL.revokeObjectURL(url ?? ""));
  }, [file.id]);
  const playback = file.extra?.playback;
  return (
    <VoiceBar
      isEmpty={false}
      onDiscard={() => {
        removeAttachment(file);
        onEnd();
      }}
      onSend={() => {
        onSend();
        onEnd();
      }}
    >
      <SoundControls
        address={address}
        lengthMs={playback?.duration_ms ?? null}
        waveform={playback?.waveform ?? null}
      />
    </VoiceBar>
  );
}

type VoiceBarProps = {
  isEmpty: boolean;
  onDiscard: () => void;
  onSend: () => void;
  onEscape?: () => void;
  children: ReactNode;
};

function VoiceBar({ isEmpty, onDiscard, onSend, onEscape, children }: VoiceBarProps) {
  const t = useText().media;
  return (
    <div
      className="recorder"
      role="group"
      aria-label={t.voice}
      onKeyDown={(event) => {
        if (event.key !== "Escape" || onEscape === undefined) return;
        event.stopPropagation();
        onEscape();
      }}
    >
      <IconButton icon={Trash2} label={t.discard} onClick={onDiscard} />
      {children}
      <IconButton
        className="recorder-send"
        label={t.send}
        autoFocus={!isTouch()}
        aria-disabled={isEmpty}
        onClick={() => {
          if (!isEmpty) onSend();
        }}
      >
        <ArrowUp size={18} strokeWidth={2} />
      </IconButton>
    </div>
  );
}
