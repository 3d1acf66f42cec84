// Turns a BlurHash, the placeholder of a picture, into a tiny bitmap. Pure. Anybody may have written it.

const DIGITS =
  "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz#$%*+,-.:;=?@[]^_{|}~";

/** Pixels on each side. The engine smooths them when it scales the bitmap. */
export const SIDE = 16;

function toLinear(byte: number): number {
  const value = byte / 255;
  return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
}

const toByte = (linear: number): number =>
  255 * (linear <= 0.0031308 ? linear * 12.92 : 1.055 * linear ** (1 / 2.4) - 0.055);

/** Red, green and blue of each pixel, row by row from the top. Null for a malformed hash. */
export function pixelsOf(hash: string): Uint8ClampedArray | null {
  const digits = [...hash].map((letter) => DIGITS.indexOf(letter));
  const number = (from: number, length: number) =>
    digits.slice(from, from + length).reduce((sum, digit) => sum * 83 + digit, 0);
  const across = (number(0, 1) % 9) + 1;
  const count = across * (Math.floor(number(0, 1) / 9) + 1);
  if (digits.includes(-1) || digits.length !== 4 + 2 * count) return null;

  const mean = number(2, 4);
  const scale = (number(1, 1) + 1) / 166;
  const components = [[16, 8, 0].map((shift) => toLinear((mean >> shift) & 255))];
  for (let at = 1; at < count; at += 1) {
    const packed = number(4 + 2 * at, 2);
    const roots = [361, 19, 1].map((divisor) => ((Math.floor(packed / divisor) % 19) - 9) / 9);
    components.push(roots.map((root) => root * Math.abs(root) * scale));
  }

  const wave = (frequency: number, at: number) => Math.cos((Math.PI * frequency * at) / SIDE);
  const linear = new Float32Array(SIDE * SIDE * 3);
  components.forEach((colour, index) => {
    for (let pixel = 0; pixel < SIDE * SIDE; pixel += 1) {
      const weight =
        wave(index % across, pixel % SIDE) *
        wave(Math.floor(index / across), Math.floor(pixel / SIDE));
      colour.forEach((value, channel) => {
        const at = pixel * 3 + channel;
        linear[at] = (linear[at] ?? 0) + value * weight;
      });
    }
  });
  return Uint8ClampedArray.from(linear, toByte);
}

/** The placeholder as the `data:` URL of a BMP. Null for a malformed hash. */
export function placeholderOf(hash: string): string | null {
  const pixels = pixelsOf(hash);
  if (pixels === null) return null;
  const word = (value: number) => [0, 8, 16, 24].map((shift) => (value >> shift) & 255);
  // A negative height puts the top row first. One plane of 24 bits, without compression.
  const header = [54 + pixels.length, 0, 54, 40, SIDE, -SIDE, 1 | (24 << 16), 0, 0, 0, 0, 0, 0];
  const blueFirst = pixels.map((_, at) => pixels[at + 2 - 2 * (at % 3)] ?? 0);
  const bytes = String.fromCharCode(...header.flatMap(word), ...blueFirst);
  return `data:image/bmp;base64,${btoa(`BM${bytes}`)}`;
}
