// The large view: one picture at a time, of a conversation or of the gallery. It is dark in both themes.
import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
} from "react";
import {
  ChevronLeft,
  ChevronRight,
  Download,
  Ellipsis,
  MessageSquare,
  Reply,
  X,
  ZoomIn,
  ZoomOut,
} from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { IconButton } from "../../components/Button";
import { forwardItems } from "../../components/post/forwardItem";
import { fileItemsOf } from "../../components/files/fileMenu";
import { Picture } from "../../components/files/Picture";
import { saveAllItems } from "../../components/files/saveAll";
import { holdFocus, moveFocus, trapTab } from "../../components/focus";
import { Menu, type MenuItem } from "../../components/Menu";
import { Name } from "../../components/Name";
import { AuthorKey } from "../../components/post/AuthorKey";
import { useBack } from "../../components/useBack";
import { isPicture, phaseOf, postFilesOf, shapeOf, type PostFile } from "../../domain/files";
import { isEarlier } from "../../domain/moves";
import { zoomMaxOf } from "../../domain/gesture";
import { cleanText } from "../../domain/names";
import { writtenAt } from "../../domain/post";
import { moment } from "../../domain/time";
import { useLanguage, useText, type Text } from "../../i18n";
import { capitalised } from "../../i18n/sentence";
import type { PostView } from "../../ipc/bindings";
import { useIsTouch } from "../../stores/app/device";
import { useDrafts } from "../../stores/writing/drafts";
import { saveFile, useAvailability } from "../../stores/files/files";
import { useGallery } from "../../stores/files/gallery";
import { showInContext } from "../../stores/posts/navigation";
import { useIsReadOnly } from "../../stores/topics/topics";
import { ARROWS } from "./arrows";
import { TouchStage } from "./TouchStage";
import { useEnded } from "./useEnded";
import { useNearbyPictures } from "./useNearbyPictures";

const ICON = { size: 18, strokeWidth: 1.75 } as const;
/** The most thumbnails below the picture. */
const STRIP = 10;
/** How far an arrow moves an enlarged picture. */
const PAN_PX = 80;

export const keyOf = ({ post, file }: PostFile) => `${post.event.id}/${String(file.n)}`;

/** The menu item that leads from a file to its post. */
export const showPostItem = (topic: string, post: PostView, t: Text): MenuItem => ({
  key: "post",
  label: t.showInTimeline,
  icon: <MessageSquare size={16} strokeWidth={1.75} aria-hidden="true" />,
  run: () => {
    showInContext(topic, post);
  },
});

type ViewerProps = {
  topic: string;
  first: PostFile;
  walks: "post" | "gallery";
  onClose: () => void;
};

export function Viewer({ topic, first, walks, onClose }: ViewerProps) {
  const text = useText();
  const t = text.files;
  const language = useLanguage();
  const box = useRef<HTMLDivElement>(null);
  const stage = useRef<HTMLDivElement>(null);
  const [current, setCurrent] = useState(first);
  const [zoom, setZoom] = useState(1);
  const [isMenuOpen, setMenuOpen] = useState(false);
  const isReadOnly = useIsReadOnly(topic);
  const gallery = useGallery((store) => (walks === "gallery" ? store.posts : null));
  const hasMore = useGallery((store) => walks === "gallery" && store.hasMore);
  const { post, file } = current;
  const isEnded = useEnded(topic, [post])(post);
  useEffect(() => {
    if (isEnded) onClose();
  }, [isEnded, onClose]);
  const nearby = useNearbyPictures(topic, post, walks === "post");
  const all = useMemo(
    () => (gallery === null ? nearby : postFilesOf(gallery).filter(({ file }) => isPicture(file))),
    [gallery, nearby],
  );
  const isCurrent = (one: PostFile) => keyOf(one) === keyOf(current);
  const at = all.findIndex(isCurrent);
  // In a conversation, the count and the thumbnails are those of one post.
  const counted = gallery === null ? all.filter((one) => one.post.event.id === post.event.id) : all;
  const nth = counted.findIndex(isCurrent);
  const isHere = phaseOf(file, useAvailability(topic, file.id) ?? file) === "here";

  useEffect(() => {
    const giveBack = holdFocus(box.current);
    moveFocus(box.current);
    return giveBack;
  }, []);
  useBack(onClose);
  const isTouch = useIsTouch();
  const isNearEnd = hasMore && at >= all.length - STRIP;
  useEffect(() => {
    if (isNearEnd) void useGallery.getState().more();
  }, [isNearEnd, at]);

  const show = (next: PostFile | undefined) => {
    if (next === undefined) return;
    setCurrent(next);
    setZoom(1);
  };
  const zoomMax = zoomMaxOf(shapeOf(file));
  const zoomBy = (factor: number) => {
    if (isHere) setZoom(Math.min(Math.max(zoom * factor, 1), zoomMax));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (box.current !== null) trapTab(event, box.current);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const arrow = ARROWS[event.key];
    if (event.key === "Escape") onClose();
    else if (event.key === "+" || event.key === "=") zoomBy(2);
    else if (event.key === "-") zoomBy(1 / 2);
    else if (arrow === undefined) return;
    else if (zoom > 1) stage.current?.scrollBy(arrow[0] * PAN_PX, arrow[1] * PAN_PX);
    else {
      // The focused thumbnail or button may leave the page.
      box.current?.focus();
      show(all[at + arrow[0]]);
    }
    event.preventDefault();
    event.stopPropagation();
  };

  const when = moment(writtenAt(post), Date.now(), language);
  const time = when.isToday
    ? capitalised(text.todayAt(when.clock), language)
    : `${when.date} ${when.clock}`;
  const position =
    nth < 0 || counted.length < 2
      ? ""
      : text.between + t.position(nth + 1, counted.length, hasMore);
  const from = Math.max(0, Math.min(nth - STRIP / 2, counted.length - STRIP));
  const picture = (
    <Picture key={file.id} topic={topic} file={file} author={post.author} look="large" />
  );
  const step = (by: 1 | -1, label: string, icon: ReactNode) => (
    <IconButton
      className="viewer-step"
      label={label}
      disabled={all[at + by] === undefined}
      onClick={() => {
        // A disabled button takes no keys.
        if (all[at + 2 * by] === undefined) box.current?.focus();
        show(all[at + by]);
      }}
    >
      {icon}
    </IconButton>
  );
  return (
    <div
      ref={box}
      className="viewer"
      role="dialog"
      aria-modal="true"
      aria-label={t.viewer}
      tabIndex={-1}
      onKeyDown={onKeyDown}
    >
      <div className="viewer-head">
        <Avatar pubkey={post.event.pubkey} size={32} />
        <div className="grow">
          <p className="viewer-author">
            <Name author={post.author} />
            <AuthorKey author={post.author} topic={topic} />
          </p>
          <p className="viewer-when" role="status">
            {time}
            {position}
          </p>
        </div>
        {isReadOnly || isEarlier(post) ? null : (
          <IconButton
            label={text.replyTo}
            onClick={() => {
              useDrafts.getState().setTarget({ topic, root: null }, post);
              showInContext(topic, post);
            }}
          >
            <Reply {...ICON} />
          </IconButton>
        )}
        {isHere ? (
          <>
            <IconButton
              className="viewer-zoom"
              label={zoom < zoomMax ? t.zoomIn : t.zoomOut}
              onClick={() => {
                zoomBy(zoom < zoomMax ? 2 : 1 / zoomMax);
              }}
            >
              {zoom < zoomMax ? <ZoomIn {...ICON} /> : <ZoomOut {...ICON} />}
            </IconButton>
            <IconButton label={t.saveAs} onClick={() => void saveFile(topic, file, t.saveAs)}>
              <Download {...ICON} />
            </IconButton>
          </>
        ) : null}
        <div className="viewer-menu">
          <IconButton
            label={t.more}
            aria-haspopup="menu"
            aria-expanded={isMenuOpen}
            onClick={() => {
              setMenuOpen(!isMenuOpen);
            }}
          >
            <Ellipsis {...ICON} />
          </IconButton>
          {isMenuOpen ? (
            <Menu
              label={t.more}
              items={[
                showPostItem(topic, post, text),
                ...forwardItems(topic, post, file, text),
                ...saveAllItems(topic, post, text),
                ...fileItemsOf(topic, file, text),
              ]}
              onClose={() => {
                setMenuOpen(false);
              }}
            />
          ) : null}
        </div>
        <IconButton label={text.close} onClick={onClose}>
          <X {...ICON} />
        </IconButton>
      </div>
      <div className="viewer-middle">
        {step(-1, t.previous, <ChevronLeft {...ICON} />)}
        {isTouch ? (
          <TouchStage
            key={keyOf(current)}
            onStep={(by) => {
              show(all[at + by]);
            }}
            onClose={onClose}
          >
            {picture}
          </TouchStage>
        ) : (
          <Stage
            ref={stage}
            zoom={zoom}
            onToggle={() => {
              zoomBy(zoom > 1 ? 1 / zoom : 2);
            }}
          >
            {picture}
          </Stage>
        )}
        {step(1, t.next, <ChevronRight {...ICON} />)}
      </div>
      <p className="viewer-alt selectable" dir="auto" aria-live="polite">
        {cleanText(file.alt ?? "")}
      </p>
      {counted.length < 2 ? null : (
        <div className="viewer-strip">
          {counted.slice(from, from + STRIP).map((one) => (
            <Picture
              key={keyOf(one)}
              topic={topic}
              file={one.file}
              author={one.post.author}
              look="thumb"
              isCurrent={isCurrent(one)}
              onOpen={() => {
                show(one);
              }}
            />
          ))}
        </div>
      )}
    </div>
  );
}

type StageProps = {
  ref: RefObject<HTMLDivElement | null>;
  zoom: number;
  onToggle: () => void;
  children: ReactNode;
};

/** Enlarges its content around the middle of what is in view. The pointer drags it. */
function Stage({ ref, zoom, onToggle, children }: StageProps) {
  const middle = useRef({ x: 0.5, y: 0.5 });
  useLayoutEffect(() => {
    const stage = ref.current;
    if (stage === null) return;
    if (zoom === 1) middle.current = { x: 0.5, y: 0.5 };
    stage.scrollLeft = middle.current.x * stage.scrollWidth - stage.clientWidth / 2;
    stage.scrollTop = middle.current.y * stage.scrollHeight - stage.clientHeight / 2;
  }, [ref, zoom]);
  const side = `${String(zoom * 100)}%`;
  return (
    <div
      ref={ref}
      className="viewer-stage"
      data-zoom={zoom}
      onDoubleClick={onToggle}
      onMouseMove={(event) => {
        if (event.buttons === 1) event.currentTarget.scrollBy(-event.movementX, -event.movementY);
      }}
      onScroll={({ currentTarget: stage }) => {
        middle.current = {
          x: (stage.scrollLeft + stage.clientWidth / 2) / stage.scrollWidth,
          y: (stage.scrollTop + stage.clientHeight / 2) / stage.scrollHeight,
        };
      }}
    >
      <div style={{ width: side, height: side }}>{children}</div>
    </div>
  );
}
