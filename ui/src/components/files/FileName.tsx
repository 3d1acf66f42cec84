// The icon of a kind of file, and a name whose ending stays in sight however long it is.
import { File, FileText, Film, Image, Music } from "lucide-react";
import { nameParts } from "../../domain/files";
import type { MediaKind } from "../../ipc/bindings";

const ICONS = {
  picture: Image,
  video: Film,
  audio: Music,
  pdf: FileText,
  text: FileText,
  other: File,
};

export function KindIcon({ kind, size }: { kind: MediaKind; size: number }) {
  const Icon = ICONS[kind];
  return <Icon size={size} strokeWidth={1.75} aria-hidden="true" />;
}

export function FileName({ name }: { name: string }) {
  const [stem, ending] = nameParts(name);
  return (
    <bdi className="file-name" title={name} dir="ltr">
      <span className="ellipsis">{stem}</span>
      <span>{ending}</span>
    </bdi>
  );
}
