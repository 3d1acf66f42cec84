// Records the microphone: as Opus in WebM where the engine can, and else as WAV. Chromium and WebKit play both.
import { isWebKitGtk } from "../../domain/agent";
import { waveformOf, wavOf } from "../../domain/sound";
import type { Playback } from "../../ipc/bindings";

const OPUS = { mimeType: "audio/webm;codecs=opus", audioBitsPerSecond: 32_000 };
/** Enough for speech. A minute takes 1.9 MB. */
const WAV_RATE = 16_000;
const BLOCK_SAMPLES = 2048;

export type Voice = { file: File; playback: Playback };

export type Recording = {
  /** Frees the microphone. Each call gives the same result, which is null if nothing was heard yet. */
  stop: () => Promise<Voice | null>;
};

/**
 * Reports the loudness of each block so far, and their length. Calls `onCut` when the microphone ends by
 * itself, as when a headset is pulled out. Fails without a microphone.
 */
export async function record(
  onProgress: (levels: readonly number[], ms: number) => void,
  onCut: () => void,
): Promise<Recording> {
  // The times in WebKitGTK's recordings begin at the machine's uptime.
  const hasOpus =
    !isWebKitGtk(navigator) &&
    "MediaRecorder" in window &&
    MediaRecorder.isTypeSupported(OPUS.mimeType);
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true });
  const free = () => stream.getTracks().forEach((track) => track.stop());
  try {
    const context = new AudioContext(hasOpus ? {} : { sampleRate: WAV_RATE });
    const levels: number[] = [];
    const blocks: Float32Array[] = [];
    const startedAt = performance.now();
    // A busy page misses blocks, and the engine's recorder does not.
    const length = () =>
      Math.round(
        hasOpus
          ? performance.now() - startedAt
          : (1000 * blocks.length * BLOCK_SAMPLES) / context.sampleRate,
      );
    // A worklet would need a script of its own, to do the same.
    const tap = context.createScriptProcessor(BLOCK_SAMPLES, 1, 1);
    tap.onaudioprocess = ({ inputBuffer }) => {
      const block = inputBuffer.getChannelData(0);
      if (!hasOpus) blocks.push(block.slice());
      levels.push(Math.sqrt(block.reduce((sum, one) => sum + one * one, 0) / block.length));
      onProgress(levels, length());
    };
    const source = context.createMediaStreamSource(stream);
    source.connect(tap).connect(context.destination);
    const recorder = hasOpus ? new MediaRecorder(stream, OPUS) : null;
    const encoded = new Promise<Blob>((resolve) => {
      recorder?.addEventListener("dataavailable", ({ data }) => resolve(data));
    });
    recorder?.start();
    recorder?.addEventListener("error", onCut);
    for (const track of stream.getTracks()) track.addEventListener("ended", onCut);

    const finish = async (): Promise<Voice | null> => {
      const playback = { duration_ms: length(), waveform: waveformOf(levels), poster: null };
      tap.onaudioprocess = null;
      source.disconnect();
      if (recorder?.state === "recording") recorder.stop();
      free();
      void context.close();
      if (levels.length === 0) return null;
      const file = hasOpus
        ? new File([await encoded], "voice.webm", { type: "audio/webm" })
        : new File([wavOf(blocks, context.sampleRate)], "voice.wav", { type: "audio/wav" });
      return { file, playback };
    };
    let voice: Promise<Voice | null> | undefined;
    return { stop: () => (voice ??= finish()) };
  } catch (thrown) {
    free();
    throw thrown;
  }
}
