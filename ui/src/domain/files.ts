// Facts about the files of posts: their sizes in words, the boxes of pictures, and what to offer. Pure.
import type { FileProgress, FileView, MediaKind, PostView } from "../ipc/bindings";

/** What this device has of a file. */
export type Availability = Omit<FileProgress, "id">;

/** The most files that a post may have. */
export const POST_FILES_MAX = 10;

/** Splits the files of a message into posts. A video leaves room for its poster. */
export function inPosts<T extends { kind: MediaKind }>(files: readonly T[]): T[][] {
  const posts: T[][] = [];
  let room = 0;
  for (const file of files) {
    const slots = file.kind === "video" ? 2 : 1;
    if (slots > room) {
      posts.push([]);
      room = POST_FILES_MAX;
    }
    posts.at(-1)?.push(file);
    room -= slots;
  }
  return posts;
}

const NONE: readonly never[] = [];

const withPosters = (post: PostView): readonly FileView[] =>
  post.deleted_at === null ? (post.files ?? NONE) : NONE;

export const posterOf = (post: PostView, video: FileView): FileView | undefined =>
  withPosters(post).find(({ n }) => n === video.poster);

/** The files of a post, without the pictures that only stand for its videos. */
export function filesOf(post: PostView): readonly FileView[] {
  const all = withPosters(post);
  const posters = all.flatMap((file) => posterOf(post, file)?.id ?? []);
  return posters.length === 0 ? all : all.filter(({ id }) => !posters.includes(id));
}

/** The URLs of a post's files on other servers. */
export const externalFilesOf = (post: PostView): readonly string[] =>
  post.deleted_at === null ? (post.external_files ?? NONE) : NONE;

/** The URLs of all files of a post. */
export const urlsOf = (post: PostView): string[] => [
  ...withPosters(post).map(({ url }) => url),
  ...externalFilesOf(post),
];

export const isPicture = (file: FileView): boolean => file.kind === "picture";

/** A file with the post that names it. */
export type PostFile = { post: PostView; file: FileView };

export const postFilesOf = (posts: readonly PostView[]): PostFile[] =>
  posts.flatMap((post) => filesOf(post).map((file) => ({ post, file })));

/** The text without the lines at its end that are the URL of one of the post's files. */
export function withoutUrls(text: string, post: PostView): string {
  const urls = urlsOf(post);
  let rest = text;
  while (rest !== "" && urls.length > 0) {
    const at = rest.lastIndexOf("\n");
    const last = rest.slice(at + 1);
    if (!urls.includes(last)) break;
    rest = rest.slice(0, Math.max(at, 0));
  }
  return rest;
}

/** The descriptions of the files, or else their names; of those on other servers the URLs. */
export const summaryOf = (post: PostView): string =>
  [...filesOf(post).map(({ alt, name }) => alt ?? name), ...externalFilesOf(post)].join(", ");

/** Words for a number of files of one kind, or of any. */
export type Counted = Record<"picture" | "video" | "audio" | "other", (n: number) => string>;

/** "4 photos", "Video", "3 files". Null for no file, and for one document: its name says more. */
export function countOf(kinds: readonly MediaKind[], counted: Counted): string | null {
  const kind = (["picture", "video", "audio"] as const).find((one) => kinds.includes(one));
  if (kind !== undefined && kinds.every((one) => one === kind)) return counted[kind](kinds.length);
  return kinds.length < 2 ? null : counted.other(kinds.length);
}

const UNITS = [
  [1e9, "GB"],
  [1e6, "MB"],
  [1e3, "kB"],
] as const;

/** A part and its whole in the unit of the whole: ["240", "403 kB"]. */
export function sizesOf(part: number, whole: number): [part: string, whole: string] {
  const [per, unit] = UNITS.find(([least]) => whole >= least) ?? [1, "B"];
  // From 4 GB on there are no tenths, as in the terminal, so that a quota of 5 GiB reads "5 GB".
  const steps = whole < Math.min(10 * per, 4e9) ? 10 : 1;
  const number = (bytes: number) => String(Math.floor((bytes * steps) / per) / steps);
  return [number(part), `${number(whole)}\u00a0${unit}`];
}

/** "403 kB", "2.1 GB" */
export const sizeOf = (bytes: number): string => sizesOf(0, bytes)[1];

/** A name split before its ending, which is never cut off on screen. */
export function nameParts(name: string): [stem: string, ending: string] {
  // A dot in front begins no ending.
  const at = name.slice(1).search(/(?:\.[^.\s]{1,10}){1,2}$/u) + 1;
  return at === 0 ? [name, ""] : [name.slice(0, at), name.slice(at)];
}

/** The pictures that a post shows; the last of them counts the rest. */
export const PICTURES_SHOWN = 5;

const BOX = { width: 360, height: 320, leastWidth: 160 };
const GAP_PX = 2;

/** How many pictures stand in each row. */
export function rowsOf(count: number): number[] {
  if (count <= 3) return [count];
  return count === 4 ? [2, 2] : [2, 3];
}

/** The height of a row of two or three pictures. */
export const rowHeight = (count: number): number => (count === 2 ? 160 : 120);

/** Width by height, as the author claims them. */
export const shapeOf = ({ width, height }: FileView): number =>
  width && height ? width / height : 4 / 3;

/** The box of a post's pictures. It follows from what the author claims, so it never changes. */
export function boxOf(pictures: readonly FileView[]): { width: number; height: number } {
  const [only] = pictures;
  if (only === undefined) return { width: 0, height: 0 };
  if (pictures.length > 1) {
    const height = rowsOf(pictures.length).reduce((sum, row) => sum + rowHeight(row) + GAP_PX, 0);
    return { width: BOX.width, height: height - GAP_PX };
  }
  const ratio = Math.min(Math.max(shapeOf(only), 0.5), 2);
  const natural = Math.max(only.width ?? BOX.width, BOX.leastWidth);
  const width = Math.min(BOX.width, BOX.height * ratio, natural);
  return { width: Math.round(width), height: Math.round(width / ratio) };
}

/** The box of a video: that of its poster, and wide enough for a player's controls. */
export function videoBoxOf(post: PostView, video: FileView): { width: number; height: number } {
  const poster = posterOf(post, video);
  const { width, height } = poster === undefined ? { width: 320, height: 180 } : boxOf([poster]);
  return { width: Math.max(width, 240), height: Math.max(height, 135) };
}

/** What the window shows of a file. It is `offered` if it comes or shows only after a click, and `left` if
 * it cannot come because the user has left its topic. */
export type Phase =
  | "here"
  | "fetching"
  | "nobody"
  | "relayed"
  | "no_room"
  | "not_stored"
  | "evicted"
  | "forgotten"
  | "left"
  | "offered";

export function phaseOf(file: FileView, availability: Availability, isLeft = false): Phase {
  const { state, is_wanted, is_hidden } = availability;
  if (isLeft && state !== "here" && state !== "forgotten") return "left";
  if (is_hidden && isPicture(file)) return "offered";
  if (state === "absent" || state === "partly") return is_wanted ? "fetching" : "offered";
  return state === "evicted" && is_wanted ? "fetching" : state;
}

/** Whether the file is wanted but cannot come now. */
export const isWaiting = (phase: Phase): phase is "nobody" | "relayed" | "no_room" | "not_stored" =>
  phase === "nobody" || phase === "relayed" || phase === "no_room" || phase === "not_stored";
