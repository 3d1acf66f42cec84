// The files of drafts and of waiting messages, which are their owners. A file has its place in its owner's
// list from the moment it is chosen, so Send takes it along however far it has come. Rust holds it by number,
// and the page never learns a path.
import { create } from "zustand";
import { isolated } from "../../domain/names";
import * as ipc from "../../ipc";
import type { AppError, Attached, DraftFile, FileChoice, MediaKind } from "../../ipc/bindings";
import { fileGone, isUnreachable, tooLargeToPaste } from "../../ipc/browser/errors";
import { scaledPhoto } from "../../ipc/browser/scale";
import { newId } from "../../ipc/id";
import { dropHeld, held, hold } from "./held";
import { dropPreview, previewOf, setPreview, usePreviews } from "./previews";
import { probe } from "./probe";
import { forget, keepAnyway, keptUnder } from "../app/storage";
import { useToasts } from "../app/toasts";

/** Rust, or in a browser the page itself, fires these events while files are dragged over the window. */
export const DRAG_ENTERED = "kukuri:drag-entered";
export const DRAG_LEFT = "kukuri:drag-left";

/** The keys of waiting messages begin so. Any other owner is a draft. */
export const MESSAGE_PREFIX = "outbox.";
/** As many as Rust holds. */
export const DRAFT_FILES_MAX = 100;
/** The most bytes that Rust takes from the window's page. */
const PASTE_BYTES_MAX = 32 * 2 ** 20;
export const FILES_PREFIX = "files.";

/** A file, and how the user wants it sent. */
export type Attachment = Omit<DraftFile, "n" | "preview"> & {
  id: string;
  /** Null until Rust has the file. Until then the rest is the page's guess. */
  n: number | null;
  alt: string;
  original: boolean;
  with_location: boolean;
  /** What the page knows beyond the bytes. It goes to Rust with the post. */
  extra?: Partial<FileChoice>;
  /** The id of the smaller photo that a browser uploads in its place. */
  scaled?: string | undefined;
  /** Why Rust did not take it. */
  error?: AppError;
};

type By<T> = Readonly<Record<string, T | undefined>>;

type AttachmentStore = {
  files: By<readonly Attachment[]>;
  /** The id of the tile whose details are shown, by draft. */
  chosen: By<string>;
  /** The bytes that the node has of an unfinished upload, by id. */
  uploaded: By<number>;
  /** The drafts whose composers are on screen. The last had the focus last, and takes a drop. */
  composers: readonly string[];
  isDragging: boolean;
};

const isList = (value: unknown): value is Attachment[] => Array.isArray(value);
const keptLists = () => keptUnder(FILES_PREFIX, isList);

export const useAttachments = create<AttachmentStore>(() => ({
  files: keptLists(),
  chosen: {},
  uploaded: {},
  composers: [],
  isDragging: false,
}));

const { getState: get, setState: set } = useAttachments;

/** The files that are on their way to Rust, by id. */
const jobs = new Map<string, { done: Promise<void>; stop: AbortController }>();

export const NO_ATTACHMENTS: readonly Attachment[] = [];

export const attachmentsOf = (owner: string) => get().files[owner] ?? NO_ATTACHMENTS;

/** Whether it stands for files that Rust is still reading from a dialog, a drop or the clipboard. */
export const isUnread = (file: Attachment): boolean => file.name === "";

function find(id: string): { owner: string; file: Attachment } | undefined {
  for (const [owner, files] of Object.entries(get().files)) {
    const file = files?.find((one) => one.id === id);
    if (file !== undefined) return { owner, file };
  }
  return undefined;
}

/** Reads the lists, which another tab may have changed. */
export function readAttachments(): void {
  const files = keptLists();
  if (JSON.stringify(files) !== JSON.stringify(get().files)) set({ files });
  for (const [id, { stop }] of jobs) if (find(id) === undefined) stop.abort();
}

/** Null ends the list. */
export function setAttachments(owner: string, files: readonly Attachment[] | null): void {
  const { [owner]: _before, ...others } = get().files;
  // A message whose list has become empty differs from one whose list was lost.
  if (files === null || (files.length === 0 && !owner.startsWith(MESSAGE_PREFIX))) {
    forget(FILES_PREFIX + owner);
    set({ files: others });
  } else {
    keepAnyway(FILES_PREFIX + owner, files);
    set({ files: { ...others, [owner]: files } });
  }
}

function replace(id: string, by: (file: Attachment) => readonly Attachment[]): void {
  const owner = find(id)?.owner;
  if (owner === undefined) return;
  setAttachments(
    owner,
    attachmentsOf(owner).flatMap((file) => (file.id === id ? by(file) : file)),
  );
}

export function chooseTile(draft: string, id: string): void {
  set({ chosen: { ...get().chosen, [draft]: id } });
}

export function changeAttachment(id: string, change: Partial<Attachment>): void {
  replace(id, (file) => [{ ...file, ...change }]);
}

/** Drops what the page holds of files that have no owner any more. */
export function dropCopies(files: readonly Attachment[]): void {
  for (const { id, scaled } of files) {
    jobs.get(id)?.stop.abort();
    dropHeld(id);
    if (scaled !== undefined) dropHeld(scaled);
    dropPreview(id);
  }
}

/** After a failure, Rust frees the file when it is old. */
const detach = (n: number) => void ipc.detach(n).catch(() => undefined);

/** Frees files that will not be posted, here and in Rust. */
export function release(files: readonly Attachment[]): void {
  dropCopies(files);
  files.forEach(dropUpload);
}

function dropUpload({ id, n, scaled }: Attachment): void {
  if (n === null) ipc.browser()?.dropUpload(scaled ?? id);
  else detach(n);
}

/** Sets whether a file of a draft goes byte for byte. A browser may have to upload it anew. */
export function setOriginal(draft: string, file: Attachment, original: boolean): void {
  const { id, n, scaled, kind } = file;
  changeAttachment(id, { original, with_location: false });
  const fits = n !== null && scaled === undefined;
  if (fits || kind !== "picture" || !ipc.isBrowser()) return;
  jobs.get(id)?.stop.abort();
  if (scaled !== undefined) {
    dropUpload(file);
    dropHeld(scaled);
    changeAttachment(id, { n: null, scaled: undefined });
  }
  void prepareDraft(draft);
}

export function removeAttachment(file: Attachment): void {
  replace(file.id, () => []);
  release([file]);
}

/** Whether the file would tell where it was taken, and the user has not agreed to that. */
export const needsConsent = (file: Attachment): boolean =>
  file.has_location && !file.with_location && (file.original || file.cleaning === "none");

export function choiceOf({ n, alt, original, with_location, extra }: Attachment): FileChoice {
  if (n === null) throw fileGone();
  return { ...extra, n, alt: alt.trim() === "" ? null : alt.trim(), original, with_location };
}

export function kindOf(type: string): MediaKind {
  if (type.startsWith("image/")) return "picture";
  return (["video", "audio"] as const).find((kind) => type.startsWith(`${kind}/`)) ?? "other";
}

/** A file that Rust has not seen. */
const expected = (name = "", size = 0, type = ""): Attachment => ({
  id: newId(),
  n: null,
  name,
  size,
  kind: kindOf(type),
  no_picture: null,
  no_picture_words: null,
  has_location: false,
  cleaning: /^image\/(?:jpeg|png|webp)$/.test(type) ? "metadata" : "none",
  alt: "",
  original: false,
  with_location: false,
});

function tellLeftOut(count: number): void {
  if (count <= 0) return;
  useToasts.getState().show({
    kind: "error",
    key: "left-out",
    text: (t) => t.outbox.leftOut(count, DRAFT_FILES_MAX),
  });
}

/** Puts what Rust has read in the place of an expected file, wherever that is by now. */
function take(id: string, { added, refused, left_out }: Attached): void {
  const found = find(id);
  if (found === undefined) {
    for (const { n } of added) detach(n);
    return;
  }
  const files = added.map(({ preview, ...draft }, at) => {
    const file = { ...(at === 0 ? found.file : expected()), ...draft };
    if (preview !== null) setPreview(file.id, preview);
    return file;
  });
  replace(id, () => [
    ...files,
    ...refused.map(({ name, error }) => ({ ...expected(name), error })),
  ]);
  if (files.length === 0) dropCopies([found.file]);
  void addPlayback(files);
  // A question, or the reason why a picture goes as a file, must be seen.
  const notable = files.find(needsConsent) ?? files.find((file) => file.no_picture !== null);
  if (notable !== undefined) chooseTile(found.owner, notable.id);
  tellLeftOut(left_out);
}

/** The probes so far. One runs at a time: the window holds the whole file for it. */
let probes = Promise.resolve();

/** Gives each video and sound its length and its poster. It goes without them if the page cannot play it. */
export async function addPlayback(files: readonly Attachment[]): Promise<void> {
  const playable = files.filter(({ kind }) => kind === "video" || kind === "audio");
  for (const { id } of playable) probes = probes.then(() => probeFile(id)).catch(() => undefined);
  if (playable.length > 0) await probes;
}

async function probeFile(id: string): Promise<void> {
  const file = find(id)?.file;
  if (file === undefined || file.extra?.playback !== undefined) return;
  const bytes = (await held<File>(id)) ?? (file.n === null ? null : await ipc.playDraft(file.n));
  if (bytes === null || bytes.size === 0) return;
  const playback = await probe(bytes);
  changeAttachment(id, { extra: { ...file.extra, playback } });
  if (playback.poster !== null && find(id) !== undefined) {
    setPreview(id, `data:image/jpeg;base64,${playback.poster}`);
  }
}

function startJob(id: string, read: (signal: AbortSignal) => Promise<Attached>): Promise<void> {
  const stop = new AbortController();
  const done = read(stop.signal)
    .then((attached) => take(id, attached))
    .catch((thrown: unknown) => {
      if (!stop.signal.aborted) throw thrown;
    })
    .finally(() => {
      jobs.delete(id);
      if (find(id)?.file.n === null) return;
      set(({ uploaded: { [id]: _done, ...others } }) => ({ uploaded: others }));
    });
  jobs.set(id, { done, stop });
  return done;
}

/** Gives Rust a file that the page holds. */
async function handOver(id: string, signal: AbortSignal): Promise<Attached> {
  const [file, browser] = [await held<File>(id), ipc.browser()];
  if (file === undefined) throw fileGone();
  if (browser === undefined) {
    if (file.size > PASTE_BYTES_MAX) throw tooLargeToPaste();
    return ipc.pastePicture(DRAFT_FILES_MAX, [...new Uint8Array(await file.arrayBuffer())]);
  }
  const onProgress = (bytes: number) => set({ uploaded: { ...get().uploaded, [id]: bytes } });
  const sent = await bytesToSend(id, file, signal);
  const draft = await browser.upload(sent.file, { id: sent.id, signal, onProgress });
  if (sent.id === id || find(id)?.file.original !== true) {
    return { added: [draft], refused: [], left_out: 0 };
  }
  // The user has chosen the original in another tab.
  detach(draft.n);
  return handOver(id, signal);
}

/**
 * What a browser uploads of a file, and the id of that upload. A scaled photo has its own id and is held:
 * scaling it again after a reload could give other bytes.
 */
async function bytesToSend(id: string, original: File, signal: AbortSignal) {
  const before = find(id)?.file;
  if (before?.scaled !== undefined && !before.original) {
    const file = await held<File>(before.scaled);
    if (file !== undefined) return { id: before.scaled, file };
  }
  const smaller = before?.original === false ? await scaledPhoto(original) : null;
  signal.throwIfAborted();
  const sent = smaller === null ? { id, file: original } : { id: newId(), file: smaller };
  if (smaller !== null) hold(sent.id, smaller);
  changeAttachment(id, { size: sent.file.size, scaled: smaller === null ? undefined : sent.id });
  return sent;
}

/** The first file of an owner that Rust does not have. */
export const nextToPrepare = (owner: string) => attachmentsOf(owner).find(({ n }) => n === null);

/** Waits until Rust has a file, or has read those for which it stands. */
export async function prepare({ id, error }: Attachment): Promise<void> {
  if (error !== undefined) throw new ipc.CommandFailed(error);
  await (jobs.get(id)?.done ?? startJob(id, (signal) => handOver(id, signal)));
}

/** Gives Rust the files of a draft while its caption is written, and removes those that it refuses. */
export async function prepareDraft(draft: string): Promise<void> {
  for (let file = nextToPrepare(draft); file !== undefined; file = nextToPrepare(draft)) {
    try {
      await prepare(file);
    } catch (thrown) {
      if (isUnreachable(thrown)) return;
      if (find(file.id)?.owner !== draft) continue;
      const name = isolated(file.name);
      const isNamed = !isUnread(file);
      removeAttachment(file);
      useToasts.getState().show({
        kind: "error",
        text: (t) => (isNamed ? t.files.refused(name) : t.files.notAttached),
        error: ipc.errorOf(thrown),
      });
    }
  }
}

/** Makes Rust get these files again, which it has lost. False if the page does not hold them all. */
export async function prepareAgain(files: readonly Attachment[]): Promise<boolean> {
  const copies = await Promise.all(files.map(({ id }) => held(id)));
  if (copies.includes(undefined)) return false;
  for (const { id } of files) changeAttachment(id, { n: null });
  return true;
}

const roomOf = (owner: string) => Math.max(0, DRAFT_FILES_MAX - attachmentsOf(owner).length);

/** Adds files that the page holds. `extra` goes with each of them. */
export function attachFiles(owner: string, files: readonly File[], extra?: Attachment["extra"]) {
  const room = roomOf(owner);
  const added = files.slice(0, room).map((file) => {
    const attachment = {
      ...expected(file.name || "file", file.size, file.type),
      ...(extra && { extra }),
    };
    hold(attachment.id, file);
    return { attachment, file };
  });
  setAttachments(owner, [...attachmentsOf(owner), ...added.map((one) => one.attachment)]);
  tellLeftOut(files.length - room);
  void addPlayback(added.map((one) => one.attachment));
  if (!owner.startsWith(MESSAGE_PREFIX)) void prepareDraft(owner);
  void (async () => {
    // One at a time: a decoded photo is large.
    for (const { attachment, file } of added) {
      const { id, kind } = attachment;
      const isWanted = () => find(id) !== undefined && usePreviews.getState()[id] === undefined;
      const url = kind === "picture" && isWanted() ? await previewOf(file) : null;
      if (url !== null && isWanted()) setPreview(id, url);
    }
  })();
}

/** Adds the files that Rust reads. Returns whether there were any. */
async function attachRead(draft: string, read: (room: number) => Promise<Attached>) {
  const [file, room] = [expected(), roomOf(draft)];
  let count = 0;
  const reading = async (): Promise<Attached> => {
    try {
      const attached = await read(room);
      count = attached.added.length + attached.refused.length + attached.left_out;
      return attached;
    } catch (thrown) {
      // This cannot be repeated, so nobody may wait for the node.
      const error = { ...ipc.errorOf(thrown), ...(isUnreachable(thrown) && { code: "refused" }) };
      return { added: [], refused: [{ name: "", error }], left_out: 0 };
    }
  };
  setAttachments(draft, [...attachmentsOf(draft), file]);
  const done = startJob(file.id, reading);
  void prepareDraft(draft);
  await done;
  return count > 0;
}

export async function attachChosen(draft: string, title: string): Promise<void> {
  const browser = ipc.browser();
  if (browser === undefined) await attachRead(draft, (room) => ipc.attachChosen(title, room));
  else attachFiles(draft, await browser.chooseFiles("post"));
}

export async function attachFromCamera(draft: string): Promise<void> {
  attachFiles(draft, (await ipc.browser()?.chooseFiles("camera")) ?? []);
}

export async function attachDropped(draft: string): Promise<void> {
  const browser = ipc.browser();
  if (browser === undefined) await attachRead(draft, ipc.attachDropped);
  else attachFiles(draft, browser.droppedFiles());
}

/**
 * Adds the files of a paste. Without any, Rust reads the clipboard: WebKitGTK gives the page none. Returns
 * whether there were any.
 */
export async function attachPasted(draft: string, pasted: readonly File[]): Promise<boolean> {
  if (pasted.length === 0 && !ipc.isBrowser()) {
    return attachRead(draft, (room) => ipc.pastePicture(room, null));
  }
  attachFiles(draft, pasted);
  return pasted.length > 0;
}

/** Makes a composer the one that takes a drop, or with `isOpen` false strikes it off. */
export function registerComposer(key: string, isOpen: boolean): void {
  const others = get().composers.filter((one) => one !== key);
  set({ composers: isOpen ? [...others, key] : others });
}

export const activeComposer = (): string | undefined => get().composers.at(-1);

window.addEventListener(DRAG_ENTERED, () => {
  set({ isDragging: true });
});
window.addEventListener(DRAG_LEFT, () => {
  set({ isDragging: false });
});
