// Files in a browser: its dialog, drops, uploads to the node, and downloads.
import { textOfFile } from "../../domain/file-text";
import type { ChosenPhoto, DraftFile, DroppedFile } from "../bindings";
import { newId } from "../id";
import type { Upload } from "../transport";
import { ticketAddress } from "./addresses";
import { secretInFile } from "./errors";
import { request } from "./http";
import { isTunnel } from "./node";
import { scaledPhoto } from "./scale";
import { fetchAsFile, saveBySheet, savesBySheet } from "./share-sheet";
import { navigateToDownload } from "./tunnel";
import { upload } from "./upload";
import type { IdRef } from "../transport";

/** A larger file holds no secret of kukuri. */
const SECRET_BYTES_MAX = 16 * 1024;
/** How long the browser has to read a file that the page made. */
const DOWNLOAD_MS = 60_000;

let dropped: File[] = [];

export function chooseFiles(purpose: "post" | "photo" | "camera"): Promise<File[]> {
  // Older browsers do not tell that their dialog was cancelled.
  document.querySelector("body > input[type=file]")?.remove();
  const input = document.createElement("input");
  input.type = "file";
  input.hidden = true;
  if (purpose === "post") input.multiple = true;
  else input.accept = "image/*";
  if (purpose === "camera") input.setAttribute("capture", "environment");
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

export async function choosePhoto(): Promise<ChosenPhoto | null> {
  const [file] = await chooseFiles("photo");
  if (file === undefined) return null;
  return (await upload((await scaledPhoto(file)) ?? file, "photo", { id: newId() })) as ChosenPhoto;
}

async function secretOf(file: File): Promise<DroppedFile> {
  const text = file.size > SECRET_BYTES_MAX ? "" : await textOfFile(file);
  const secret = text === "" ? null : await request("find_secret", { text });
  return { secret, ticket: secret === "ticket" ? text : null };
}

export async function uploadForPost(file: File, how: Upload): Promise<DraftFile> {
  const { secret } = await secretOf(file);
  if (secret !== null && secret !== "ticket") throw secretInFile();
  return (await upload(file, "post", how)) as DraftFile;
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

/** Chromium starts ten downloads in a second, and drops further ones without a word. */
const DOWNLOAD_PAUSE_MS = 150;

/** Has the browser save files of the node. Without a name, each gets the one that its post gives it. */
export async function download(topic: IdRef, ids: string[], name: string | null): Promise<void> {
  const addressOf = async (file: string) =>
    ticketAddress(await request("download", { topic, file, name }));
  if (savesBySheet()) {
    return saveBySheet(() => Promise.all(ids.map((id) => addressOf(id).then(fetchAsFile))));
  }
  for (const [index, id] of ids.entries()) {
    if (index > 0) await new Promise((done) => setTimeout(done, DOWNLOAD_PAUSE_MS));
    const address = await addressOf(id);
    if (isTunnel) await navigateToDownload(address);
    else saveLink(address);
  }
}

/** Without a name, the browser takes the one that the node sends. */
function saveLink(address: string, name = ""): void {
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
}

/** Returns the name of the file. */
export async function saveInvite(ticket: string): Promise<string> {
  const { topic } = await request("ticket.preview", { ticket });
  const name = `kukuri-${topic.replace(/[^\p{L}\p{N}]/gu, "-")}.invite`;
  const file = new File([ticket, "\n"], name, { type: "application/octet-stream" });
  if (savesBySheet()) {
    await saveBySheet(() => Promise.resolve([file]));
    return name;
  }
  const address = URL.createObjectURL(file);
  saveLink(address, name);
  setTimeout(() => URL.revokeObjectURL(address), DOWNLOAD_MS);
  return name;
}
