// Finds the length and a poster of the user's own video or sound by playing it: the node decodes neither.
import type { Playback } from "../../ipc/bindings";

const POSTER_SIDE = 640;
/** Ten posters must fit into one request. */
const POSTER_CHARS_MAX = 90_000;
/** Many videos begin in black. */
const POSTER_AT_S = 0.5;
/** A message waits no longer for its poster. */
const PATIENCE_MS = 8000;

/** As a JPEG in base64. Null while the engine has no frame to draw. */
function frameOf(video: HTMLVideoElement): string | null {
  const scale = Math.min(1, POSTER_SIDE / Math.max(video.videoWidth, video.videoHeight));
  const canvas = document.createElement("canvas");
  canvas.width = Math.max(1, Math.round(video.videoWidth * scale));
  canvas.height = Math.max(1, Math.round(video.videoHeight * scale));
  const context = canvas.getContext("2d", { willReadFrequently: true });
  context?.drawImage(video, 0, 0, canvas.width, canvas.height);
  if (!context?.getImageData(canvas.width >> 1, canvas.height >> 1, 1, 1).data[3]) return null;
  const frames = [0.8, 0.5, 0.2].map((quality) => canvas.toDataURL("image/jpeg", quality));
  return frames.find(({ length }) => length <= POSTER_CHARS_MAX)?.split(",")[1] ?? null;
}

/** What the engine cannot find stays null. */
export async function probe(file: Blob): Promise<Playback> {
  const found: Playback = { duration_ms: null, waveform: null, poster: null };
  const video = document.createElement("video");
  const address = URL.createObjectURL(file);
  let timer: ReturnType<typeof setTimeout> | undefined;
  await new Promise<unknown>((done) => {
    timer = setTimeout(done, PATIENCE_MS);
    video.onerror = done;
    video.onloadedmetadata = () => {
      const ms = Math.round(video.duration * 1000);
      if (ms > 0 && ms < 2 ** 32) found.duration_ms = ms;
      video.currentTime = Math.min(POSTER_AT_S, video.duration / 2 || 0);
    };
    video.onseeked = video.ontimeupdate = () => {
      if (video.seeking) return;
      if (video.videoWidth > 0) found.poster = frameOf(video);
      if (video.videoWidth === 0 || found.poster !== null || video.ended) done(null);
      // WebKit may have a frame only once it plays.
      else video.play().catch(done);
    };
    Object.assign(video, { muted: true, playsInline: true, preload: "auto", src: address });
  });
  clearTimeout(timer);
  video.onseeked = video.ontimeupdate = null;
  video.removeAttribute("src");
  video.load();
  URL.revokeObjectURL(address);
  return found;
}
