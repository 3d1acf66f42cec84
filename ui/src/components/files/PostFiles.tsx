// The files of a post: its pictures in one box, then a player or a card for each other file.
import { Image, Paperclip } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import {
  boxOf,
  externalFilesOf,
  countOf,
  filesOf,
  isPicture,
  PICTURES_SHOWN,
  rowHeight,
  rowsOf,
  summaryOf,
  urlsOf,
} from "../../domain/files";
import { cleanText } from "../../domain/names";
import { useText } from "../../i18n";
import type { FileView, PostView } from "../../ipc/bindings";
import { availabilityOf, useFiles } from "../../stores/files/files";
import { useTopic } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { Gif } from "../media/Gif";
import { Sound } from "../media/Sound";
import { Video } from "../media/Video";
import { ExternalFile } from "./ExternalFile";
import { FileCard } from "./FileCard";
import { Picture } from "./Picture";

export function openPicture(topic: string, post: PostView, file: FileView): void {
  useView.getState().setOverlay({ kind: "picture", topic, first: { post, file }, walks: "post" });
}

/** Whether files play in this topic. The node refuses it in a public one. */
function usePlays(topic: string): boolean {
  return useTopic(topic)?.visibility === "private";
}

type PostFilesProps = { topic: string; post: PostView; isOwn: boolean };

export function PostFiles({ topic, post, isOwn }: PostFilesProps) {
  const files = filesOf(post);
  const pictures = files.filter(isPicture);
  const plays = usePlays(topic);
  return (
    <>
      {pictures.length === 0 ? null : <Pictures topic={topic} post={post} pictures={pictures} />}
      {files.map((file) =>
        isPicture(file) ? null : plays && file.kind === "video" ? (
          <Video key={file.n} topic={topic} post={post} file={file} />
        ) : plays && file.kind === "audio" ? (
          <Sound key={file.n} topic={topic} file={file} />
        ) : (
          <FileCard key={file.n} topic={topic} file={file} isOwn={isOwn} />
        ),
      )}
      {externalFilesOf(post).map((url, index) => (
        <ExternalFile key={index} url={url} />
      ))}
    </>
  );
}

type PicturesProps = { topic: string; post: PostView; pictures: readonly FileView[] };

function Pictures({ topic, post, pictures }: PicturesProps) {
  const t = useText().files;
  const { width, height } = boxOf(pictures);
  const rows = rowsOf(pictures.length);
  const plays = usePlays(topic);
  const gifs = useFiles(
    useShallow(() =>
      pictures.filter(
        (file) =>
          plays && file.type === "image/gif" && availabilityOf(topic, file).state === "here",
      ),
    ),
  );
  const rest = pictures.length - PICTURES_SHOWN;
  const more = (
    <span className="picture-more" role="img" aria-label={t.morePictures(rest)}>
      +{rest}
    </span>
  );
  return (
    <div
      className="pictures"
      style={{ width, aspectRatio: `${String(width)} / ${String(height)}` }}
    >
      {rows.map((count, row) => {
        const from = row === 0 ? 0 : (rows[0] ?? 0);
        return (
          <div key={row} className="pictures-row" style={{ flexGrow: rowHeight(count) }}>
            {pictures.slice(from, from + count).map((file, index) => (
              <Picture
                key={file.n}
                topic={topic}
                file={file}
                author={post.author}
                cover={
                  rest > 0 && from + index === PICTURES_SHOWN - 1 ? (
                    more
                  ) : gifs.includes(file) ? (
                    <Gif topic={topic} file={file} />
                  ) : undefined
                }
                onOpen={() => {
                  openPicture(topic, post, file);
                }}
              />
            ))}
          </div>
        );
      })}
    </div>
  );
}

/** The files of a post in one line: "4 photos", or the names that a search may have matched. */
export function FilesLine({ post, hasNames = false }: { post: PostView; hasNames?: boolean }) {
  const { counted } = useText().files;
  const kinds = hasNames ? [] : filesOf(post).map(({ kind }) => kind);
  const count = urlsOf(post).length;
  if (count === 0) return null;
  const Icon = filesOf(post).filter(isPicture).length === count ? Image : Paperclip;
  return (
    <span className="files-line">
      <Icon size={14} strokeWidth={2} aria-hidden="true" />
      <bdi className="ellipsis">{countOf(kinds, counted) ?? cleanText(summaryOf(post))}</bdi>
    </span>
  );
}
