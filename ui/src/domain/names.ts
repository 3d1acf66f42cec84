// How people, topics and keys are named on screen. Foreign names are made harmless here: no control
// characters, no characters that turn the direction of the text around them, no towers of marks.
import type { AuthorView, TalkView, TopicView } from "../ipc/bindings";

/** Controls, and the marks and overrides of direction. */
const UNSAFE =
  /[\u0000-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]/gu;
const MARKS = /(\p{M}{2})\p{M}+/gu;
const NAME_CHARS_MAX = 64;

let graphemes: Intl.Segmenter | undefined;

/** A foreign name that can stand in a line; empty if nothing of it can be shown. */
export function cleanName(name: string): string {
  const clean = name.replace(UNSAFE, "").replace(MARKS, "$1").replace(/\s+/gu, " ").trim();
  if (clean.length <= NAME_CHARS_MAX) return clean;
  graphemes ??= new Intl.Segmenter();
  const letters = Array.from(graphemes.segment(clean), ({ segment }) => segment);
  if (letters.length <= NAME_CHARS_MAX) return clean;
  return `${letters.slice(0, NAME_CHARS_MAX - 1).join("")}…`;
}

/** "npub1m0…e8wd" */
export function shortNpub(npub: string): string {
  return npub.length <= 12 ? npub : `${npub.slice(0, 7)}…${npub.slice(-4)}`;
}

/** The first eight digits of an id, or of a person's key. */
export function shortId(id: string): string {
  return id.slice(0, 8);
}

/** The name that an author gave themselves, or their short key. Mentions use this one. */
export function profileNameOf(author: AuthorView): string {
  const name = author.name === null ? "" : cleanName(author.name);
  return name === "" ? shortNpub(author.npub) : name;
}

let nicknames: ReadonlyMap<string, string> = new Map();

/** Sets the names that `nameOf` prefers, by public key. Only the store of contacts calls it. */
export function setNicknames(all: ReadonlyMap<string, string>): void {
  nicknames = all;
}

/** What to call an author: the user's nickname for them, or else their own name. */
export function nameOf(author: AuthorView): string {
  return nicknames.get(author.pubkey) ?? profileNameOf(author);
}

type Titled = Pick<TopicView, "name" | "title" | "original_title" | "shared_title" | "talk">;

let notes = { own: "", title: () => "" };

/** Sets whose talk is the notes to oneself, and what to call them. Only the store of notes calls it. */
export function setNotes(own: string, title: () => string): void {
  notes = { own, title };
}

export const isNotes = ({ talk }: { talk?: TalkView | undefined }): boolean =>
  talk?.with.pubkey === notes.own;

/** What to call a topic. A talk has the name of its person. */
export function titleOf({ name, title, talk }: Titled): string {
  if (isNotes({ talk })) return notes.title();
  if (talk !== undefined) return nameOf(talk.with);
  return cleanName(title ?? "") || name;
}

/** The name that others know it by; null if that is its title. */
export function originalTitleOf(topic: Titled): string | null {
  if (isNotes(topic)) return null;
  const { talk, original_title } = topic;
  const original = talk === undefined ? cleanName(original_title ?? "") : profileNameOf(talk.with);
  return original === "" || original === titleOf(topic) ? null : original;
}

/** The name by which a topic is found. An admin's title is none: joining it would lead into a public topic. */
export function nameToCopy(topic: Titled): string {
  return topic.shared_title === undefined ? (originalTitleOf(topic) ?? titleOf(topic)) : topic.name;
}

/** The first letter of a name, as a capital. */
export function initialOf(name: string): string {
  graphemes ??= new Intl.Segmenter();
  return graphemes.segment(name).containing(0)?.segment.toUpperCase() ?? "";
}

/** The name that somebody gave a device or an invite; null if nothing of it can be shown. */
export function givenName(name: string | null | undefined): string | null {
  const clean = cleanName(name ?? "");
  return clean === "" ? null : isolated(clean);
}

/** A name inside a sentence, so that its direction does not spill over. */
export function isolated(name: string): string {
  return `\u2068${name}\u2069`;
}

/** Text of a post: line breaks stay, other controls become visible signs. */
export function cleanText(text: string): string {
  return text
    .replace(/\r\n?/g, "\n")
    .replace(/[\u0000-\u0008\u000b-\u001f\u007f]/g, (c) =>
      String.fromCharCode(c === "\u007f" ? 0x2421 : 0x2400 + c.charCodeAt(0)),
    );
}
