// What a tile shows of a file that is not posted yet: its preview, or else its kind and its name.
import { Play } from "lucide-react";
import type { Attachment } from "../stores/files/attachments";
import { usePreview } from "../stores/files/previews";
import { FileName, KindIcon } from "./files/FileName";

export function TileFace({ file }: { file: Attachment }) {
  const preview = usePreview(file.id, file.n !== null);
  if (preview !== undefined) {
    return (
      <>
        <img src={preview} alt="" draggable={false} />
        {file.kind === "video" ? (
          <span className="media-sign">
            <Play size={14} fill="currentColor" aria-hidden="true" />
          </span>
        ) : null}
      </>
    );
  }
  return (
    <>
      <KindIcon kind={file.kind} size={20} />
      <FileName name={file.name} />
    </>
  );
}
