// Files in a browser: its dialog, drops, uploads to the node, and downloads.
import { errorOf } from "..";
import type { Attached, ChosenPhoto, DraftFile, DroppedFile } from "../bindings";
import type { Upload } from "../transport";
import { cancelled, secretInFile } from "./errors";
import { request, sessionResultOf } from "./http";
import { authorization } from "./token";

/** A larger file holds no secret of kukuri. */
const SECRET_BYTES_MAX = 16 * 1024;
/** An upload that moves no byte and gets no answer for so long has lost its connection. */
const STALLED_MS = 60_000;
/** How long the browser has to read a file that the page made. */
const DOWNLOAD_MS = 60_000;

/** The files of drafts by their numbers. A node that has restarted needs them again. */
const uploaded = new Map<number, File>();
let dropped: File[] = [];

export function chooseFiles(purpose: "post" | "photo"): Promise<File[]> {
  // Older browsers do not tell that their dialog was cancelled.
  document.querySelector("body > input[type=file]")?.remove();
  const input = document.createElement("input");
  input.type = "file";
  input.hidden = true;
  if (purpose === "post") input.multiple = true;
  else input.accept = "image/*";
  // Safari fires no event at an input outside the page.
  document.body.append(input);
  return new Promise((resolve) => {
    input.onchange = input.oncancel = () => {
      input.remove();
      resolve([...(input.files ?? [])]);
    };
    input.click();
  });
}

/** Uses `XMLHttpRequest`, because `fetch` tells nothing of an upload's progress. */
async function put(file: File, purpose: "post" | "photo", onProgress?: (upload: Upload) => void) {
  const exchange = new XMLHttpRequest();
  let isCancelled = false;
  let watchdog: ReturnType<typeof setTimeout> | undefined;
  const cancel = () => {
    isCancelled = true;
    exchange.abort();
  };
  const report = (sent: number) => {
    clearTimeout(watchdog);
    watchdog = setTimeout(() => exchange.abort(), STALLED_MS);
    onProgress?.({ name: file.name, sent, total: file.size, cancel });
  };
  exchange.upload.onprogress = ({ loaded }) => report(loaded);
  exchange.open("PUT", `/api/files?name=${encodeURIComponent(file.name)}&purpose=${purpose}`);
  exchange.setRequestHeader("Authorization", authorization());
  await new Promise((ended) => {
    exchange.onloadend = ended;
    exchange.send(file);
    report(0);
  });
  clearTimeout(watchdog);
  if (isCancelled) throw cancelled();
  return sessionResultOf(exchange.status, exchange.responseText);
}

export async function uploadForPost(file: File, onProgress?: (upload: Upload) => void) {
  const draft = (await put(file, "post", onProgress)) as DraftFile;
  uploaded.set(draft.n, file);
  return draft;
}

export const uploadedFile = (n: number): File | undefined => uploaded.get(n);

export function forgetUploaded(n: number): void {
  uploaded.delete(n);
}

export async function choosePhoto(): Promise<ChosenPhoto | null> {
  const [file] = await chooseFiles("photo");
  return file === undefined ? null : ((await put(file, "photo")) as ChosenPhoto);
}

async function secretOf(file: File): Promise<DroppedFile> {
  const text = file.size > SECRET_BYTES_MAX ? "" : await file.text();
  const secret = text === "" ? null : await request("find_secret", { text });
  return { secret, ticket: secret === "ticket" ? text : null };
}

export async function attach(
  files: readonly File[],
  room: number,
  onProgress: (upload: Upload) => void,
): Promise<Attached> {
  const attached: Attached = { added: [], refused: [], left_out: 0 };
  for (const file of files) {
    if (attached.added.length >= room) {
      attached.left_out += 1;
      continue;
    }
    try {
      const { secret } = await secretOf(file);
      if (secret !== null && secret !== "ticket") throw secretInFile();
      attached.added.push(await uploadForPost(file, onProgress));
    } catch (thrown) {
      const error = errorOf(thrown);
      if (error.code === "interrupted") break;
      attached.refused.push({ name: file.name, error });
    }
  }
  return attached;
}

export function setDropped(files: File[]): void {
  dropped = files;
}

export const droppedFiles = (): File[] => dropped.splice(0);

/** The first secret in the dropped files; null if nothing was dropped. */
export async function droppedSecret(): Promise<DroppedFile | null> {
  const found = await Promise.all(dropped.map(secretOf));
  return found.find(({ secret }) => secret !== null) ?? found[0] ?? null;
}

/** Without a name, the browser takes the one that the node sends. */
export function download(address: string, name = ""): void {
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
}

/** Returns the name of the file. */
export async function saveInvite(ticket: string): Promise<string> {
  const { topic } = await request("ticket.preview", { ticket });
  const name = `kukuri-${topic.replace(/[^\p{L}\p{N}]/gu, "-")}.invite`;
  const file = new Blob([ticket, "\n"], { type: "application/octet-stream" });
  const address = URL.createObjectURL(file);
  download(address, name);
  setTimeout(() => URL.revokeObjectURL(address), DOWNLOAD_MS);
  return name;
}
