// What can be done with a file, for the menus of a card, a picture and the large view.
import {
  ArrowDownToLine,
  Download,
  ExternalLink,
  EyeOff,
  Pin,
  PinOff,
  X,
  type LucideIcon,
} from "lucide-react";
import { isPicture, isWaiting, phaseOf } from "../../domain/files";
import type { Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { FileView } from "../../ipc/bindings";
import {
  availabilityOf,
  fetchFile,
  keepFile,
  openFile,
  saveFile,
  stopFile,
} from "../../stores/files/files";
import { findPostWith, warnOfEnd } from "../../stores/posts/end-warning";
import { leftTopic } from "../../stores/topics/left";
import { useView } from "../../stores/app/view";
import type { MenuItem } from "../Menu";

export type FileItem = MenuItem & { label: string };

function item(key: string, label: string, Icon: LucideIcon, run: () => unknown): FileItem {
  const icon = <Icon size={16} strokeWidth={1.75} aria-hidden="true" />;
  return { key, label, icon, run: () => void run() };
}

/** Fetch, Stop, or Open and Save as: the next steps for the file as it is now. */
export function stepsOf(topic: string, file: FileView, { files: t }: Text): FileItem[] {
  const phase = phaseOf(file, availabilityOf(topic, file), leftTopic(topic) !== undefined);
  if (phase === "forgotten" || phase === "left") return [];
  const stop = item("stop", t.stop, X, () => stopFile(topic, file.id));
  // A download that had no room when it began by itself may still come if the user asks.
  if (phase === "no_room") {
    return [item("fetch", t.fetch, ArrowDownToLine, () => fetchFile(topic, file.id)), stop];
  }
  if (phase === "fetching" || isWaiting(phase)) return [stop];
  if (phase !== "here") {
    const label = isPicture(file) ? t.showPicture : t.fetch;
    return [item("fetch", label, ArrowDownToLine, () => fetchFile(topic, file.id))];
  }
  const open = item("open", t.open, ExternalLink, () => openFile(topic, file));
  const save = item("save", t.saveAs, Download, () => saveFile(topic, file, t.saveAs));
  return file.kind === "other" || !ipc.can("open_file") ? [save] : [open, save];
}

export function fileItemsOf(topic: string, file: FileView, text: Text): FileItem[] {
  const t = text.files;
  const { state, is_kept: isKept } = availabilityOf(topic, file);
  const { setOverlay, openSettings } = useView.getState();
  if (state === "forgotten") {
    return [
      item("forgotten", t.settings.forgotten, EyeOff, () => {
        openSettings("files");
      }),
    ];
  }
  const forget = item("forget", t.forget, EyeOff, () => {
    setOverlay({ kind: "forget-file", topic, file });
  });
  return [
    ...stepsOf(topic, file, text),
    item("keep", isKept ? t.unkeep : t.keep, isKept ? PinOff : Pin, () => {
      if (!isKept) warnOfEnd(findPostWith(topic, file.id));
      return keepFile(topic, file.id, !isKept);
    }),
    { ...forget, isDanger: true },
  ];
}
