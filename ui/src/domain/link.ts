// Addresses: what is shown of a web address before it is opened, links to topics and posts, and
// keys as NIP-19 writes them. Pure.
import type { TopicView } from "../ipc/bindings";

export type WebAddress = { host: string; href: string; isForeign: boolean };

/** A web address as the browser will understand it; null if it is none. */
export function webAddress(text: string): WebAddress | null {
  let url: URL;
  try {
    url = new URL(text);
  } catch {
    return null;
  }
  if (!["http:", "https:"].includes(url.protocol) || url.hostname === "") return null;
  return {
    host: url.host,
    href: url.href,
    // Letters of other alphabets can look like Latin ones; a name before an `@` like a host.
    isForeign: /(?:^|\.)xn--/.test(url.hostname) || url.username !== "" || url.password !== "",
  };
}

const LETTERS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];

function checksum(values: readonly number[]): number {
  let sum = 1;
  for (const value of values) {
    const top = sum >>> 25;
    sum = ((sum & 0x1ffffff) << 5) ^ value;
    GENERATOR.forEach((part, bit) => {
      if ((top >>> bit) & 1) sum ^= part;
    });
  }
  return sum;
}

/** Bech32 (BIP-173), without its limit of 90 letters, as NIP-19 has it. */
export function bech32(prefix: string, bytes: readonly number[]): string {
  const fives: number[] = [];
  let bits = 0;
  let held = 0;
  for (const byte of bytes) {
    held = ((held << 8) | byte) & 0xfff;
    bits += 8;
    while (bits >= 5) {
      bits -= 5;
      fives.push((held >>> bits) & 31);
    }
  }
  if (bits > 0) fives.push((held << (5 - bits)) & 31);
  const codes = [...prefix].map((letter) => letter.charCodeAt(0));
  const spread = [...codes.map((code) => code >>> 5), 0, ...codes.map((code) => code & 31)];
  const sum = checksum([...spread, ...fives, 0, 0, 0, 0, 0, 0]) ^ 1;
  const end = [0, 1, 2, 3, 4, 5].map((at) => (sum >>> (5 * (5 - at))) & 31);
  return `${prefix}1${[...fives, ...end].map((five) => LETTERS.charAt(five)).join("")}`;
}

const bytesOf = (hex: string) => (hex.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16));

/** The public key that an `npub1…` stands for, in hex; null if it is none. */
export function keyOfNpub(npub: string): string | null {
  const bits = [...npub.slice("npub1".length)]
    .map((letter) => LETTERS.indexOf(letter).toString(2).padStart(5, "0"))
    .join("");
  const bytes = (bits.match(/.{8}/g) ?? []).slice(0, 32).map((byte) => Number.parseInt(byte, 2));
  if (bytes.length !== 32 || bech32("npub", bytes) !== npub) return null;
  return bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** The link to a public topic or to one of its posts, as Rust's `TopicLink` writes it. */
export function linkTo(topic: Pick<TopicView, "id" | "name" | "founder">, post?: string): string {
  const name = encodeURIComponent(topic.name).replace(
    /[_.!~*'()]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  const link = `kukuri:topic/${name}/${topic.founder?.npub ?? topic.id}`;
  return post === undefined ? link : `${link}/${bech32("note", bytesOf(post))}`;
}

/** Whether a text is meant as a link to a topic, or has one in a sentence. Only Rust reads it. */
export const isTopicLink = (text: string): boolean =>
  /^\s*<?kukuri:(?!kukuri)\S|kukuri:topic\//i.test(text);
