// Facts about posts that follow from their events. Pure.
import type { AuthorView, ParentView, PostView, SignedEvent } from "../ipc/bindings";
import { blocksOf } from "./blocks";
import {
  boxOf,
  countOf,
  filesOf,
  inPosts,
  isPicture,
  summaryOf,
  urlsOf,
  withoutUrls,
  type Counted,
} from "./files";
import { isMentioned, oneLine } from "./segments";

/** What was found out about an event is kept as long as the event: sorting asks for it often. */
function remembered<T>(findOut: (event: SignedEvent) => T): (post: PostView) => T {
  const known = new WeakMap<SignedEvent, T>();
  return ({ event }) => {
    let fact = known.get(event);
    if (fact === undefined) {
      fact = findOut(event);
      known.set(event, fact);
    }
    return fact;
  };
}

/** When it was written, in milliseconds: `created_at` refined by the first well-formed `ms` tag. */
export const writtenAt = remembered(({ tags, created_at }) => {
  const tag = tags.find((t) => t[0] === "ms" && /^(0|[1-9]\d{0,2})$/.test(t[1] ?? ""));
  return created_at * 1000 + Number(tag?.[1] ?? 0);
});

/** The order of a timeline: by time, then by id. */
export function compared(a: PostView, b: PostView): number {
  const byTime = writtenAt(a) - writtenAt(b);
  if (byTime !== 0) return byTime;
  return a.event.id < b.event.id ? -1 : a.event.id > b.event.id ? 1 : 0;
}

const GROUP_MS = 5 * 60_000;

/** Whether a post continues the one above it: same author, within 5 minutes. */
export function continues(post: PostView, above: PostView | undefined): boolean {
  if (above === undefined || above.event.pubkey !== post.event.pubkey) return false;
  if (above.deleted_at !== null || above.is_doubtful !== post.is_doubtful) return false;
  return writtenAt(post) - writtenAt(above) < GROUP_MS;
}

/** Whether a post has nothing but files, for which the post directly above it had no room. */
function isOverflow(post: PostView | undefined, above: PostView | undefined): boolean {
  if (post === undefined || above === undefined || !continues(post, above)) return false;
  if (textOf(post) !== "" || post.quote !== null) return false;
  if (post.reply !== null && post.reply.parent !== above.reply?.parent) return false;
  const [first] = filesOf(post);
  return first !== undefined && inPosts([...filesOf(above), first]).length > 1;
}

/**
 * The posts that look like one message together with `post`. A message with too many files is sent as several posts.
 * No tag ties them together, so this goes by what a timeline of `posts` shows.
 */
export function partsOfMessage(post: PostView, posts: readonly PostView[]): PostView[] {
  const byId = new Map([...posts, post].map((one) => [one.event.id, one]));
  const sorted = [...byId.values()].sort(compared);
  let first = sorted.indexOf(post);
  let last = first;
  while (isOverflow(sorted[first], sorted[first - 1])) first -= 1;
  while (isOverflow(sorted[last + 1], sorted[last])) last += 1;
  return sorted.slice(first, last + 1);
}

const DAY_MS = 86_400_000;

/** Whether a deleted post has been shown as such for long enough. */
export function isGone(post: PostView, now: number): boolean {
  if (post.deleted_at === null || post.replies.count > 0) return false;
  return now - Date.parse(post.deleted_at) > DAY_MS;
}

const FOLDED_LINES = 12;
const LINE_CELLS = 84;
/** A text of so many letters has more lines than that, whatever they are. */
const LONG_CHARS = 3000;

/** The lines as they are shown: without the signs around code and the empty lines beside a list. */
const shownLines = (text: string): string[] =>
  blocksOf(text).flatMap((block) => (block.kind === "list" ? block.items : block.text.split("\n")));

/** How many lines of the window these are, counted until there are too many. */
function linesIn(text: string): number {
  let lines = 0;
  for (const line of shownLines(text)) {
    lines += Math.max(1, Math.ceil(cells(line) / LINE_CELLS));
    if (lines > FOLDED_LINES) break;
  }
  return Math.min(lines, FOLDED_LINES + 1);
}

/** Whether a text takes so many lines that it is shown folded at first. */
export function isLong(text: string): boolean {
  if (text.length < FOLDED_LINES * 20 && !text.includes("\n")) return false;
  return text.length > LONG_CHARS || linesIn(text) > FOLDED_LINES;
}

/** A flag, a keycap, or pictographs that are joined, each with its variant, skin tone and tags. */
const EMOJI =
  /\p{RI}{2}|[#*\d]\ufe0f?\u20e3|(?:\p{Extended_Pictographic}[\ufe0f\p{Emoji_Modifier}\u{e0020}-\u{e007f}]*)(?:\u200d\p{Extended_Pictographic}[\ufe0f\p{Emoji_Modifier}]*)*/gu;
/** More large emoji would fill the screen of a phone. */
const LARGE_EMOJI_MAX = 24;

/** Whether a text is a few emoji and nothing else. */
export function isOnlyEmoji(text: string): boolean {
  const count = text.match(EMOJI)?.length ?? 0;
  return count > 0 && count <= LARGE_EMOJI_MAX && text.replace(EMOJI, "").trim() === "";
}

/** How wide a line is: a Chinese or Japanese character takes two cells. */
function cells(line: string): number {
  let wide = 0;
  const upTo = Math.min(line.length, FOLDED_LINES * LINE_CELLS);
  for (let at = 0; at < upTo; at += 1) wide += line.charCodeAt(at) >= 0x2e80 ? 2 : 1;
  return wide;
}

/** How many lines of a post are shown, about; at most one more than when it is folded. */
const linesOf = remembered(({ content }) => linesIn(content.slice(0, 2000)));

/** How high the row of a post will be, before it is measured. */
export function estimatedHeight(post: PostView, isContinued: boolean, isBubble: boolean): number {
  const files = urlsOf(post);
  const pictures = filesOf(post).filter(isPicture);
  // The text has a line with the URL of each file.
  const text = Math.max(0, linesOf(post) - files.length) * 24;
  const extras =
    boxOf(pictures).height +
    // A video with a poster stands for two of the files below.
    filesOf(post).filter(({ poster }) => poster !== undefined).length * 130 +
    (files.length - pictures.length) * (isBubble ? 46 : 60) +
    (post.reactions.length > 0 ? 30 : 0) +
    (post.replies.count > 0 ? 30 : 0) +
    (post.reply === null ? 0 : isBubble ? 38 : 22);
  return text + extras + (isBubble ? (isContinued ? 14 : 42) : isContinued ? 6 : 33);
}

/** What a post said at first, without what it quotes and the URLs of its files. */
export const firstTextOf = (post: PostView): string =>
  withoutUrls(post.quote?.words ?? post.event.content, post);

/** What a post says now, likewise. Empty for a repost, and for files without words. */
export const textOf = (post: PostView): string =>
  post.edited === null ? firstTextOf(post) : withoutUrls(post.edited.text, post);

/** The post itself; of a repost, the one that it shows. */
export const shownOf = (post: PostView): PostView =>
  textOf(post) === "" && urlsOf(post).length === 0 ? (post.quote?.post ?? post) : post;

/** What a post says; of a repost what it shows, and of files without words their descriptions. */
export const shownTextOf = (post: PostView): string =>
  textOf(shownOf(post)) || summaryOf(shownOf(post));

/** A post as the node describes it to its replies. */
export function parentFrom(post: PostView): ParentView {
  const { author } = post;
  if (post.deleted_at !== null) return { state: "deleted", author, line: "" };
  if (post.hidden_by !== undefined) return { state: "here", author, line: "" };
  const shown = shownOf(post);
  const files = textOf(shown) === "" ? filesOf(shown).map(({ kind }) => kind) : [];
  return { state: "here", author, line: shownTextOf(post), files };
}

/** Its start as one line without Markdown, or "4 photos" if it has no words. */
export const lineOf = ({ line, files = [] }: ParentView, counted: Counted): string =>
  countOf(files, counted) ?? oneLine(line);

/** The same of a post. Empty for a deleted one. */
export const oneLineOf = (post: PostView, counted: Counted): string =>
  lineOf(parentFrom(post), counted);

/** Whether a post of somebody else speaks to this person: by name, or as an answer to them. */
export function isMeantFor(post: PostView, own: AuthorView): boolean {
  if (post.event.pubkey === own.pubkey || post.deleted_at !== null) return false;
  const isAddressed = post.event.tags.some(([name, key]) => name === "p" && key === own.pubkey);
  const text = textOf(post);
  return isAddressed || isMentioned(text, own.name) || text.includes(own.npub);
}
