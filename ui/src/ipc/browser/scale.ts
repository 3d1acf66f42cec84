// Scales a photo before its upload. The node would scale it anyway, after the line has carried all of it.

/** As in `infra-pictures`. */
const SIDE = 2048;
/** The node encodes it once more. */
const QUALITY = 0.85;
/** A smaller file goes as it is, and so does one that would keep more than this share of its bytes. */
const BYTES_MIN = 512 * 1024;
const SHARE_MAX = 0.75;
/** A colour that the canvas must give back. */
const PROOF = [200, 120, 40] as const;

/** The length to which the node scales the longer side. A long picture keeps more than `SIDE`. */
function fittedLength(long: number, short: number): number {
  const shape = long / short;
  const length = SIDE * Math.min((9 / 16) * shape, Math.sqrt(2.5 * shape));
  return Math.min(long, Math.max(SIDE, Math.floor(length)));
}

/** A picture on a canvas of this size. Null if the browser falsifies what a page reads from there. */
export function drawn(picture: CanvasImageSource, width: number, height: number) {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d");
  if (context === null) return null;
  // Against fingerprinting, Firefox may answer with white or with noise.
  context.fillStyle = `rgb(${PROOF.join()})`;
  context.fillRect(0, 0, 1, 1);
  const { data } = context.getImageData(0, 0, 1, 1);
  if (PROOF.some((value, at) => Math.abs(value - (data[at] ?? 0)) > 4)) return null;
  context.imageSmoothingQuality = "high";
  context.drawImage(picture, 0, 0, width, height);
  return canvas;
}

/** A large JPEG, upright and in the size of a post. Null if the file had better go as it is. */
export async function scaledPhoto(file: File): Promise<File | null> {
  if (file.type !== "image/jpeg" || file.size < BYTES_MIN) return null;
  try {
    const bitmap = await createImageBitmap(file);
    const long = Math.max(bitmap.width, bitmap.height);
    const scale = fittedLength(long, Math.min(bitmap.width, bitmap.height)) / long;
    const side = (length: number) => Math.max(1, Math.round(length * scale));
    const canvas = drawn(bitmap, side(bitmap.width), side(bitmap.height));
    bitmap.close();
    if (canvas === null) return null;
    const bytes = await new Promise<Blob | null>((done) => canvas.toBlob(done, file.type, QUALITY));
    if (bytes === null || bytes.size > SHARE_MAX * file.size) return null;
    return new File([bytes], file.name, { type: file.type });
  } catch {
    // The node says what is wrong with it.
    return null;
  }
}
