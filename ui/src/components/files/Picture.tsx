// A picture in a box whose size others decide: first its placeholder, then the copy that Rust has made.
import { useEffect, useMemo, useRef, useState, type CSSProperties, type ReactNode } from "react";
import { Circle, EyeOff, Image, ImageOff, RotateCw, X } from "lucide-react";
import { placeholderOf } from "../../domain/blurhash";
import { isWaiting, shapeOf, sizeOf, sizesOf, type Phase } from "../../domain/files";
import { cleanText, isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, FileView } from "../../ipc/bindings";
import { ownAuthor, useApp } from "../../stores/app/app";
import { useContacts } from "../../stores/people/contacts";
import { fetchFile, showFilesOf, stopFile } from "../../stores/files/files";
import { useSeen } from "../../stores/files/seen";
import { useLink } from "../../stores/app/link";
import { useTopics } from "../../stores/topics/topics";
import { moveFocus } from "../focus";
import { SmallCopy } from "./SmallCopy";
import { useFile } from "./useFile";
import { useRetry } from "./useRetry";

/** A picture that comes within this time shows no progress. */
const PROGRESS_AFTER_MS = 1000;

const ICON = { size: 14, strokeWidth: 2, "aria-hidden": true } as const;

type PictureProps = {
  topic: string;
  file: FileView;
  author: AuthorView;
  /**
   * A `tile` is one of very many, and drops its image while it is out of view. A `thumb` has no
   * controls of its own. A `large` one has more pixels.
   */
  look?: "post" | "tile" | "thumb" | "large";
  isCurrent?: boolean;
  onOpen?: () => void;
  /** Lies over the picture, in place of its controls. */
  cover?: ReactNode;
};

export function Picture(props: PictureProps) {
  const { topic, file, look = "post", onOpen, cover } = props;
  const t = useText().files;
  const box = useRef<HTMLDivElement>(null);
  const { availability, phase, isKnown, isInView } = useFile(topic, file, box);
  const [isLoaded, setLoaded] = useState(false);
  const { isBroken, onError, retry } = useRetry(isInView);
  const preview = ipc.pictureUrl(topic, file.id, 640);
  const seen = useSeen(preview);
  // Without the node, the kept preview stands in for the large picture.
  const isLarge = useLink(({ isLost }) => look === "large" && !(isLost && seen !== preview));
  const hasImage = phase === "here" && (look !== "tile" || isInView);
  if (!hasImage && isLoaded) setLoaded(false);
  const outcome = !hasImage ? null : isBroken ? "broken" : isLoaded ? "loaded" : null;
  const needsPlaceholder = phase !== "forgotten" && (look !== "tile" || isInView);
  const placeholder = useMemo(
    () => (needsPlaceholder ? placeholderOf(file.blurhash ?? "") : null),
    [needsPlaceholder, file.blurhash],
  );
  // A picture that needs a click shows nothing before it. The copy stays while the real one loads.
  const showsCopy = needsPlaceholder && phase !== "offered" && outcome !== "loaded";
  const copy = showsCopy ? file.small_copy : undefined;
  const label = cleanText(file.alt ?? file.name);
  const image =
    hasImage && outcome !== "broken" ? (
      <img
        src={isLarge ? ipc.pictureUrl(topic, file.id, 2048) : seen}
        alt={onOpen === undefined ? label : ""}
        loading={look === "post" ? "lazy" : "eager"}
        decoding="async"
        draggable={false}
        onLoad={() => {
          setLoaded(true);
        }}
        onError={onError}
      />
    ) : null;
  const hasControls = look !== "thumb" && cover === undefined;
  return (
    <div
      ref={box}
      className={isWaiting(phase) ? "picture picture-waiting" : "picture"}
      data-state={outcome ?? phase}
      data-file={file.n}
      title={isWaiting(phase) ? t.why[phase] : undefined}
    >
      {placeholder === null || outcome === "loaded" ? null : (
        <span
          className="picture-blur"
          style={
            { backgroundImage: `url(${placeholder})`, "--shape": shapeOf(file) } as CSSProperties
          }
        />
      )}
      {copy === undefined ? null : (
        <SmallCopy key={copy} topic={topic} id={copy} isInView={isInView} />
      )}
      {onOpen === undefined ? (
        image
      ) : (
        <button
          type="button"
          className="picture-open"
          aria-label={label}
          aria-haspopup={look === "thumb" ? undefined : "dialog"}
          aria-current={props.isCurrent}
          onClick={onOpen}
        >
          {image}
        </button>
      )}
      {cover}
      {!hasControls ? null : outcome === "broken" ? (
        <Broken onRetry={retry} />
      ) : phase === "here" || !isKnown ? null : (
        <div className="picture-state">
          <State {...props} phase={phase} have={availability.have} />
        </div>
      )}
    </div>
  );
}

/** A button leaves the page when it has done its work, and the focus must stay near. */
function passFocus(button: HTMLElement): void {
  if (button !== document.activeElement) return;
  const open = button.closest(".picture")?.querySelector<HTMLElement>(".picture-open");
  moveFocus(open ?? button.closest<HTMLElement>("[role=dialog]"));
}

function Broken({ onRetry }: { onRetry: () => void }) {
  const t = useText();
  return (
    <div className="picture-state">
      <button
        type="button"
        className="picture-pill"
        title={t.tryAgain}
        onClick={(event) => {
          passFocus(event.currentTarget);
          onRetry();
        }}
      >
        <RotateCw {...ICON} />
        <span className="picture-words">{t.tryAgain}</span>
      </button>
    </div>
  );
}

function Pill({ icon, words }: { icon: ReactNode; words: string }) {
  return (
    <span className="picture-pill">
      {icon}
      <span className="picture-words">{words}</span>
    </span>
  );
}

function State(props: PictureProps & { phase: Phase; have: number }) {
  const { topic, file, author, phase } = props;
  const { files: t, between, conversation } = useText();
  const isOwn = useApp(({ state }) => ownAuthor(state)?.pubkey === author.pubkey);
  if (phase === "fetching") return <Progress topic={topic} file={file} have={props.have} />;
  if (phase === "forgotten") return <Pill icon={<EyeOff {...ICON} />} words={t.why.forgotten} />;
  if (phase === "left") return <Pill icon={<ImageOff {...ICON} />} words={t.why.left} />;
  if (isWaiting(phase) && phase !== "no_room") {
    const waitsForAuthor = phase === "nobody" && !isOwn;
    return (
      <>
        <Pill
          icon={<Circle {...ICON} />}
          words={waitsForAuthor ? t.waitsFor(isolated(nameOf(author))) : conversation.waiting}
        />
        <span className="picture-remark">{t.why[phase]}</span>
      </>
    );
  }
  const words = `${t.showPicture}${between}${sizeOf(file.size)}`;
  return (
    <>
      <button
        type="button"
        className="picture-pill"
        title={words}
        onClick={(event) => {
          passFocus(event.currentTarget);
          void fetchFile(topic, file.id);
        }}
      >
        <Image {...ICON} />
        <span className="picture-words">{words}</span>
      </button>
      {phase === "evicted" || phase === "no_room" ? (
        <span className="picture-remark">{t.why[phase]}</span>
      ) : null}
      {phase === "offered" && !isOwn ? <ShowAlways topic={topic} author={author} /> : null}
    </>
  );
}

/** Offered for a stranger in a public topic. The pictures of others wait only for their size. */
function ShowAlways({ topic, author }: { topic: string; author: AuthorView }) {
  const t = useText().files;
  const isPublic = useTopics(({ topics }) =>
    topics.some(({ id, visibility }) => id === topic && visibility === "public"),
  );
  const isContact = useContacts(({ contacts }) => contacts?.get(author.pubkey)?.is_known === true);
  if (!isPublic || isContact) return null;
  return (
    <button
      type="button"
      className="picture-remark picture-always"
      onClick={(event) => {
        passFocus(event.currentTarget);
        void showFilesOf(author, true);
      }}
    >
      {t.showAlways}
    </button>
  );
}

function Progress({ topic, file, have }: { topic: string; file: FileView; have: number }) {
  const t = useText().files;
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => {
      setSlow(true);
    }, PROGRESS_AFTER_MS);
    return () => {
      clearTimeout(timer);
    };
  }, []);
  if (!isSlow) return null;
  const percent = Math.floor((100 * have) / file.size);
  const words = t.progress(...sizesOf(have, file.size));
  return (
    <span className="picture-pill picture-progress">
      <svg
        width="16"
        height="16"
        viewBox="0 0 16 16"
        role="progressbar"
        aria-label={file.name}
        aria-valuenow={percent}
        aria-valuetext={words}
      >
        <circle cx="8" cy="8" r="6.5" />
        <circle cx="8" cy="8" r="6.5" pathLength="100" strokeDasharray={`${String(percent)} 100`} />
      </svg>
      <span className="picture-words" aria-hidden="true">
        {words}
      </span>
      <button
        type="button"
        aria-label={t.of(t.stop, isolated(file.name))}
        title={t.stop}
        onClick={(event) => {
          passFocus(event.currentTarget);
          void stopFile(topic, file.id);
        }}
      >
        <X {...ICON} />
      </button>
    </span>
  );
}
