// The files of a draft as tiles, and below them how the chosen one will be sent.
import { useId, useRef, type KeyboardEvent } from "react";
import { MapPin, Plus, Text as Lines, X } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { FileName, KindIcon } from "../../components/files/FileName";
import { isComposing, moveFocus } from "../../components/focus";
import { Notice } from "../../components/Notice";
import { POST_FILES_MAX, sizeOf } from "../../domain/files";
import { isolated } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import { said } from "../../i18n/errors";
import {
  attachChosen,
  changeAttachment,
  chooseTile,
  needsConsent,
  removeAttachment,
  useAttachments,
  type Attachment,
} from "../../stores/attachments";

/** The most characters of a description. */
const ALT_MAX = 1000;

type TilesProps = {
  draft: string;
  files: readonly Attachment[];
  isAdding: boolean;
  /** Their place in the order of Tab. */
  rank: number;
  /** Gives the focus back to the text. */
  onDone: () => void;
};

export function Tiles({ draft, files, isAdding, rank, onDone }: TilesProps) {
  const t = useText().files;
  const frame = useRef<HTMLDivElement>(null);
  const number = useAttachments((store) => store.chosen[draft]);
  const chosen = files.find(({ n }) => n === number) ?? files[0];
  const stops = () => [...(frame.current?.querySelectorAll<HTMLElement>("[data-tile]") ?? [])];
  const onKeyDown = (event: KeyboardEvent) => {
    const all = stops();
    const at = all.findIndex((stop) => stop === event.target);
    const file = files[at];
    if (event.key === "ArrowLeft") moveFocus(all[at - 1]);
    else if (event.key === "ArrowRight") moveFocus(all[at + 1]);
    else if (event.key === "Escape") onDone();
    else if (file === undefined) return;
    else if (event.key === "Enter") frame.current?.querySelector("input")?.focus();
    else if (event.key === "Delete" || event.key === "Backspace") {
      if (files.length === 1) onDone();
      else moveFocus(all[at + 1 < files.length ? at + 1 : at - 1]);
      removeAttachment(draft, file);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div ref={frame} className="draft-files">
      <ul className="tiles" aria-label={t.attached} data-arrows={rank} onKeyDown={onKeyDown}>
        {files.map((file) => (
          <Tile key={file.n} draft={draft} file={file} isChosen={file === chosen} onGone={onDone} />
        ))}
        {isAdding ? (
          <li className="tile-note">
            <span role="status">{t.reading}</span>
          </li>
        ) : files.length < POST_FILES_MAX ? (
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
      {chosen === undefined ? null : (
        <Details draft={draft} file={chosen} rank={rank} onDone={onDone} />
      )}
    </div>
  );
}

type TileProps = { draft: string; file: Attachment; isChosen: boolean; onGone: () => void };

function Tile({ draft, file, isChosen, onGone }: TileProps) {
  const t = useText().files;
  const choose = () => {
    chooseTile(draft, file.n);
  };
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
        onClick={choose}
      >
        {file.preview === null ? (
          <>
            <KindIcon kind={file.kind} size={20} />
            <FileName name={file.name} />
          </>
        ) : (
          <img src={file.preview} alt="" draggable={false} />
        )}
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
          removeAttachment(draft, file);
          onGone();
        }}
      >
        <X size={14} strokeWidth={2} />
      </IconButton>
    </li>
  );
}

type DetailsProps = Pick<TilesProps, "draft" | "rank" | "onDone"> & { file: Attachment };

function Details({ draft, file, rank, onDone }: DetailsProps) {
  const text = useText();
  const t = text.files;
  const language = useLanguage();
  const id = useId();
  const isShown = file.kind === "picture" && file.no_picture === null;
  const isChangeable = file.cleaning !== "none";
  const change = (to: Partial<Attachment>) => {
    changeAttachment(draft, file.n, to);
  };
  const how = (): string => {
    if (file.with_location) return t.sent.withPlace(sizeOf(file.size));
    if (file.original || !isChangeable) return t.sent.unchanged(sizeOf(file.size));
    if (file.cleaning === "location") return t.sent.withoutPlace;
    return isShown ? t.sent.picture : t.sent.withoutMetadata;
  };
  const question = (): string => {
    if (file.kind === "video") return t.videoHasPlace;
    return isShown || file.no_picture !== null ? t.hasPlace : t.fileHasPlace;
  };
  return (
    <div className="tile-details">
      <p className="tile-label">
        <label htmlFor={id}>{isShown ? t.describePicture : t.describeFile}</label>{" "}
        <span id={`${id}-help`}>{t.describeHelp}</span>
      </p>
      <input
        id={id}
        className="input"
        dir="auto"
        maxLength={ALT_MAX}
        value={file.alt}
        aria-describedby={`${id}-help`}
        data-arrows={rank}
        onChange={(event) => {
          change({ alt: event.target.value });
        }}
        onKeyDown={(event) => {
          if (isComposing(event.nativeEvent) || !["Enter", "Escape"].includes(event.key)) return;
          event.preventDefault();
          event.stopPropagation();
          onDone();
        }}
      />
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
                change({ original: event.target.checked, with_location: false });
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
                  else removeAttachment(draft, file);
                  onDone();
                }}
              >
                {isChangeable ? t.withoutPlace : t.remove}
              </Button>
              <Button
                size="small"
                onClick={() => {
                  change({ with_location: true });
                  onDone();
                }}
              >
                {t.withPlace}
              </Button>
            </div>
          </Notice>
        </div>
      ) : null}
    </div>
  );
}
