// The files of drafts. Rust holds them by number, and the page never learns a path. They end with the page.
import { create } from "zustand";
import { POST_FILES_MAX } from "../domain/files";
import { isolated } from "../domain/names";
import * as ipc from "../ipc";
import type { Attached, DraftFile, FileChoice } from "../ipc/bindings";
import type { BrowserSide, Upload } from "../ipc/transport";
import { attempt } from "./files";
import { useToasts } from "./toasts";

/** Rust, or in a browser the page itself, fires these events while files are dragged over the window. */
export const DRAG_ENTERED = "kukuri:drag-entered";
export const DRAG_LEFT = "kukuri:drag-left";

/** The most bytes that Rust takes from a paste. */
const PASTE_BYTES_MAX = 32 * 2 ** 20;

/** A file of a draft, and how the user wants it sent. */
export type Attachment = DraftFile & { alt: string; original: boolean; with_location: boolean };

type ByDraft<T> = Readonly<Record<string, T | undefined>>;

type AttachmentStore = {
  files: ByDraft<readonly Attachment[]>;
  /** The number of the tile whose details are shown. */
  chosen: ByDraft<number>;
  /** Ends when Rust has read all files that are being added. */
  adding: ByDraft<Promise<unknown>>;
  /** The file that a browser is uploading. */
  uploads: ByDraft<Upload>;
  /** The drafts whose composers are on screen. The last had the focus last, and takes a drop. */
  composers: readonly string[];
  isDragging: boolean;
};

export const useAttachments = create<AttachmentStore>(() => ({
  files: {},
  chosen: {},
  adding: {},
  uploads: {},
  composers: [],
  isDragging: false,
}));

const { getState: get, setState: set } = useAttachments;

export const NO_ATTACHMENTS: readonly Attachment[] = [];

export const attachmentsOf = (key: string) => get().files[key] ?? NO_ATTACHMENTS;

export function setAttachments(key: string, files: readonly Attachment[]): void {
  set({ files: { ...get().files, [key]: files.length === 0 ? undefined : files } });
}

export function chooseTile(key: string, n: number): void {
  set({ chosen: { ...get().chosen, [key]: n } });
}

export function changeAttachment(key: string, n: number, change: Partial<Attachment>): void {
  setAttachments(
    key,
    attachmentsOf(key).map((file) => (file.n === n ? { ...file, ...change } : file)),
  );
}

/** Frees the files in Rust. A failure costs one of its slots until the window closes. */
export function release(files: readonly Attachment[]): void {
  for (const { n } of files) void ipc.detach(n).catch(() => undefined);
}

export function removeAttachment(key: string, file: Attachment): void {
  setAttachments(
    key,
    attachmentsOf(key).filter(({ n }) => n !== file.n),
  );
  release([file]);
}

/** Whether the file would tell where it was taken, and the user has not agreed to that. */
export const needsConsent = (file: Attachment): boolean =>
  file.has_location && !file.with_location && (file.original || file.cleaning === "none");

export function choiceOf({ n, alt, original, with_location }: Attachment): FileChoice {
  return { n, alt: alt.trim() === "" ? null : alt.trim(), original, with_location };
}

/** Adds the files that `read` gives, after those that are being added. Returns whether it gave any. */
function add(key: string, read: (room: number) => Promise<Attached>): Promise<boolean> {
  const run = async () => {
    let isEmpty = true;
    await attempt(
      (t) => t.files.notAttached,
      async () => {
        const attached = await read(Math.max(0, POST_FILES_MAX - attachmentsOf(key).length));
        isEmpty = attached.added.length + attached.refused.length + attached.left_out === 0;
        take(key, attached);
      },
    );
    if (get().adding[key] === done) set({ adding: { ...get().adding, [key]: undefined } });
    return !isEmpty;
  };
  const done: Promise<boolean> = (get().adding[key] ?? Promise.resolve()).then(run);
  set({ adding: { ...get().adding, [key]: done } });
  return done;
}

function take(key: string, { added, refused, left_out }: Attached): void {
  const { show } = useToasts.getState();
  const files = added.map((file) => ({ ...file, alt: "", original: false, with_location: false }));
  setAttachments(key, [...attachmentsOf(key), ...files]);
  // The reason why a picture goes as a file must be seen.
  const first = files.find((file) => file.no_picture !== null) ?? files[0];
  if (first !== undefined) chooseTile(key, first.n);
  for (const { name, error } of refused) {
    show({ kind: "error", text: (t) => t.files.refused(isolated(name)), error });
  }
  if (left_out > 0) {
    show({
      kind: "error",
      key: "left-out",
      text: (t) => t.files.leftOut(left_out, POST_FILES_MAX),
    });
  }
}

/** Adds files that a browser holds. */
async function upload(key: string, browser: BrowserSide, files: readonly File[]): Promise<boolean> {
  if (files.length === 0) return false;
  const show = (progress?: Upload) => {
    set({ uploads: { ...get().uploads, [key]: progress } });
  };
  return add(key, (room) => browser.attach(files, room, show).finally(show));
}

export async function attachChosen(key: string, title: string): Promise<boolean> {
  const browser = ipc.browser();
  if (browser !== undefined) return upload(key, browser, await browser.chooseFiles());
  return add(key, (room) => ipc.attachChosen(title, room));
}

export function attachDropped(key: string): Promise<boolean> {
  const browser = ipc.browser();
  if (browser !== undefined) return upload(key, browser, browser.droppedFiles());
  return add(key, ipc.attachDropped);
}

/** Adds the files of a paste. Without any, Rust reads the clipboard: WebKitGTK gives the page none. */
export async function attachPasted(key: string, pasted: readonly File[]): Promise<boolean> {
  const browser = ipc.browser();
  if (browser !== undefined) return upload(key, browser, pasted);
  if (pasted.length === 0) return add(key, (room) => ipc.pastePicture(room, null));
  for (const file of pasted) {
    if (file.size > PASTE_BYTES_MAX) {
      useToasts.getState().show({ kind: "error", text: (t) => t.files.tooLargeToPaste });
      continue;
    }
    void add(key, async (room) =>
      ipc.pastePicture(room, [...new Uint8Array(await file.arrayBuffer())]),
    );
  }
  return true;
}

/** Makes a composer the one that takes a drop, or with `isOpen` false strikes it off. */
export function noteComposer(key: string, isOpen: boolean): void {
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
