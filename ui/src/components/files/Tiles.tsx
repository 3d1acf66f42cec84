// The files of a draft as tiles, and below them how the chosen one will be sent. A press on a tile
// opens its description.
import { useId, useRef, useState, type KeyboardEvent } from "react";
import { MapPin, Plus, Text as Lines, X } from "lucide-react";
import { Button, IconButton } from "../Button";
import { isComposing, moveFocus } from "../focus";
import { Notice } from "../Notice";
import { TileFace } from "../TileFace";
import { inPosts, sizeOf } from "../../domain/files";
import { isolated } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import { said } from "../../i18n/errors";
import {
  attachChosen,
  changeAttachment,
  chooseTile,
  DRAFT_FILES_MAX,
  isUnread,
  needsConsent,
  removeAttachment,
  setOriginal,
  useAttachments,
  type Attachment,
} from "../../stores/files/attachments";
import { isTouch } from "../../stores/app/device";

/** The most characters of a description. */
const ALT_MAX = 1000;

type TilesProps = {
  draft: string;
  files: readonly Attachment[];
  /** Their place in the order of Tab. */
  rank: number;
  /** Gives the focus back to the text. */
  onDone: () => void;
};

export function Tiles({ draft, files: all, rank, onDone }: TilesProps) {
  const { files: t, outbox } = useText();
  const files = all.filter((file) => !isUnread(file));
  const isAdding = files.length < all.length;
  const posts = inPosts(files).length;
  /** The id of the file whose description is open. */
  const [described, setDescribed] = useState<string | null>(null);
  const frame = useRef<HTMLDivElement>(null);
  const chosenId = useAttachments((store) => store.chosen[draft]);
  const chosen = files.find(({ id }) => id === chosenId) ?? files[0];
  const stops = () => [...(frame.current?.querySelectorAll<HTMLElement>("[data-tile]") ?? [])];
  const onKeyDown = (event: KeyboardEvent) => {
    const tiles = stops();
    const at = tiles.findIndex((stop) => stop === event.target);
    const file = files[at];
    if (event.key === "ArrowLeft") moveFocus(tiles[at - 1]);
    else if (event.key === "ArrowRight") moveFocus(tiles[at + 1]);
    else if (event.key === "Escape") onDone();
    else if (file === undefined) return;
    else if (event.key === "Delete" || event.key === "Backspace") {
      if (files.length === 1) onDone();
      else moveFocus(tiles[at + 1 < files.length ? at + 1 : at - 1]);
      removeAttachment(file);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div ref={frame} className="draft-files">
      <ul className="tiles" aria-label={t.attached} data-arrows={rank} onKeyDown={onKeyDown}>
        {files.map((file) => (
          <Tile
            key={file.id}
            draft={draft}
            file={file}
            isChosen={file === chosen}
            onPress={() => setDescribed(described === file.id ? null : file.id)}
            onGone={onDone}
          />
        ))}
        {isAdding ? (
          <li className="tile-remark">
            <span role="status">{t.reading}</span>
          </li>
        ) : files.length < DRAFT_FILES_MAX ? (
          <li>
            <IconButton
              className="tile-add"
              label={t.attachMore}
              data-tile
              onClick={() => void attachChosen(draft, t.attach)}
            >
              <Plus size={18} strokeWidth={1.75} />
            </IconButton>
          </li>
        ) : null}
      </ul>
      {posts > 1 ? <p className="tile-details tile-label">{outbox.asPosts(posts)}</p> : null}
      {chosen === undefined ? null : (
        <Details
          draft={draft}
          file={chosen}
          isOpen={chosen.id === described}
          rank={rank}
          onDone={() => {
            setDescribed(null);
            onDone();
          }}
        />
      )}
    </div>
  );
}

type TileProps = {
  draft: string;
  file: Attachment;
  isChosen: boolean;
  onPress: () => void;
  onGone: () => void;
};

function Tile({ draft, file, isChosen, onPress, onGone }: TileProps) {
  const t = useText().files;
  const choose = () => {
    chooseTile(draft, file.id);
  };
  const sent = useAttachments((store) => store.uploaded[file.id] ?? 0);
  const isDescribed = file.alt.trim() !== "";
  const name = isolated(file.name);
  return (
    <li className="tile">
      <button
        type="button"
        className="tile-face"
        aria-label={isDescribed ? t.described(name) : name}
        aria-pressed={isChosen}
        title={file.name}
        data-tile
        onFocus={choose}
        onClick={() => {
          choose();
          onPress();
        }}
      >
        <TileFace file={file} />
        {file.n === null ? (
          <progress className="meter" aria-hidden="true" value={sent} max={file.size} />
        ) : null}
        <span className="tile-signs">
          {isDescribed ? <Lines size={14} strokeWidth={2} aria-hidden="true" /> : null}
          {file.with_location ? <MapPin size={14} strokeWidth={2} aria-hidden="true" /> : null}
        </span>
      </button>
      <IconButton
        className="tile-remove"
        label={t.of(t.remove, name)}
        title={t.remove}
        tabIndex={-1}
        onClick={() => {
          removeAttachment(file);
          onGone();
        }}
      >
        <X size={14} strokeWidth={2} />
      </IconButton>
    </li>
  );
}

type DetailsProps = Pick<TilesProps, "draft" | "rank" | "onDone"> & {
  file: Attachment;
  isOpen: boolean;
};

function Details({ draft, file, isOpen, rank, onDone }: DetailsProps) {
  const text = useText();
  const t = text.files;
  const language = useLanguage();
  const id = useId();
  const isShown = file.kind === "picture" && file.no_picture === null;
  const isChangeable = file.cleaning !== "none";
  const change = (to: Partial<Attachment>) => {
    changeAttachment(file.id, to);
  };
  const how = (): string => {
    // Only Rust can tell what the file will lose.
    if (file.n === null) return sizeOf(file.size);
    if (file.with_location) return t.sent.withLocation(sizeOf(file.size));
    if (file.original || !isChangeable) return t.sent.unchanged(sizeOf(file.size));
    if (file.cleaning === "location") return t.sent.withoutLocation;
    return isShown ? t.sent.picture : t.sent.withoutMetadata;
  };
  const question = (): string => {
    if (file.kind === "video") return t.videoHasLocation;
    return isShown || file.no_picture !== null ? t.hasLocation : t.fileHasLocation;
  };
  return (
    <div className="tile-details">
      {isOpen ? (
        <>
          <p className="tile-label">
            <label htmlFor={id}>{isShown ? t.describePicture : t.describeFile}</label>{" "}
            <span id={`${id}-help`}>{t.describeHelp}</span>
          </p>
          <input
            id={id}
            className="input"
            dir="auto"
            autoFocus={!isTouch()}
            maxLength={ALT_MAX}
            value={file.alt}
            aria-describedby={`${id}-help`}
            data-arrows={rank}
            onChange={(event) => {
              change({ alt: event.target.value });
            }}
            onKeyDown={(event) => {
              if (isComposing(event.nativeEvent) || !["Enter", "Escape"].includes(event.key))
                return;
              event.preventDefault();
              event.stopPropagation();
              onDone();
            }}
            autoComplete="off"
          />
        </>
      ) : null}
      <div className="tile-how">
        <span className="grow" role="status">
          {file.no_picture_words === null ? null : `${said(file.no_picture_words, language)} `}
          {how()}
        </span>
        {isChangeable ? (
          <label className="tile-original">
            <input
              type="checkbox"
              className="checkbox"
              checked={file.original}
              data-arrows={rank}
              onChange={(event) => {
                setOriginal(draft, file, event.target.checked);
              }}
            />
            {t.unchanged}
          </label>
        ) : null}
      </div>
      {needsConsent(file) ? (
        <div className="tile-question" data-arrows={rank}>
          <Notice kind="warn" isAlert>
            {question()}
            <div className="notice-actions">
              <Button
                size="small"
                onClick={() => {
                  if (isChangeable) change({ original: false });
                  else removeAttachment(file);
                  onDone();
                }}
              >
                {isChangeable ? t.withoutLocation : t.remove}
              </Button>
              <Button
                size="small"
                onClick={() => {
                  change({ with_location: true });
                  onDone();
                }}
              >
                {t.withLocation}
              </Button>
            </div>
          </Notice>
        </div>
      ) : null}
    </div>
  );
}
