// What the window says about exporting a topic, in English.
import { grouped } from "../domain/time";

export const exportEn = {
  do: "Export",
  title: (topic: string) => `Export ${topic}`,
  means:
    "Saves the messages, pictures and files as pages that any browser opens without kukuri. Deleted, hidden and disappearing messages are left out.",
  folder: "New folder",
  notEncrypted: "The folder is not encrypted: whoever has it can read everything in it.",
  cancelled: "The export was cancelled.",
  failed: "Could not export",
  done: (messages: number, files: number) =>
    `Exported ${grouped(messages)} ${messages === 1 ? "message" : "messages"} and ${grouped(files)} ${files === 1 ? "file" : "files"}. Open this page in a browser:`,
  copyPath: "Copy the path",
  incomplete_topics: () => "Some messages may be missing, because they are not on this device.",
  missing_files: (count: string) => `Files left out because they are not on this device: ${count}`,
  expiring_messages: (count: string) => `Disappearing messages left out: ${count}`,
  secrets: (count: string) =>
    `Texts and files from which an invite or a key was left out: ${count}`,
};
