// The pictures and files of a topic by month, in the panel. Each item leads to its post.
import { useEffect, useMemo, useRef, useState } from "react";
import { ArrowLeft } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import { FileCard } from "../../components/files/FileCard";
import { forwardItems } from "../../components/post/forwardItem";
import { fileItemsOf } from "../../components/files/fileMenu";
import { Picture } from "../../components/files/Picture";
import { isChosenByKeys, moveFocus } from "../../components/focus";
import { ReadFailed } from "../../components/Notice";
import { useBack } from "../../components/useBack";
import { useInView } from "../../components/useInView";
import { isPicture, postFilesOf, type PostFile } from "../../domain/files";
import { writtenAt } from "../../domain/post";
import { dayOf, grouped, monthName } from "../../domain/time";
import { isOwnPost } from "../../domain/moves";
import { useLanguage, useText } from "../../i18n";
import { useGallery } from "../../stores/files/gallery";
import { useView } from "../../stores/app/view";
import { keyOf, showPostItem } from "./Viewer";

const TABS = ["pictures", "files"] as const;

/** The items by month, in their order. */
function monthsOf(items: readonly PostFile[]): { at: number; items: PostFile[] }[] {
  const months = new Map<number, { at: number; items: PostFile[] }>();
  for (const item of items) {
    const at = writtenAt(item.post);
    const key = Math.floor(dayOf(at) / 100);
    const month = months.get(key) ?? { at, items: [] };
    month.items.push(item);
    months.set(key, month);
  }
  return [...months.values()];
}

type GalleryProps = { topic: string; own: string; onBack: () => void };

export function Gallery({ topic, own, onBack }: GalleryProps) {
  const text = useText();
  const t = text.files;
  const language = useLanguage();
  const { posts, hasMore, isLoading, error, more } = useGallery();
  const [tab, setTab] = useState<(typeof TABS)[number]>("pictures");
  const back = useRef<HTMLButtonElement>(null);
  useBack(onBack);
  useEffect(() => {
    const { open } = useGallery.getState();
    open(topic);
    if (isChosenByKeys()) moveFocus(back.current);
    return () => {
      open(null);
    };
  }, [topic]);
  const items = useMemo(() => {
    const all = postFilesOf(posts);
    return {
      pictures: all.filter(({ file }) => isPicture(file)),
      files: all.filter(({ file }) => !isPicture(file)),
    };
  }, [posts]);
  return (
    <>
      <header className="head gallery-head">
        <IconButton ref={back} label={text.back} onClick={onBack}>
          <ArrowLeft size={18} strokeWidth={1.75} />
        </IconButton>
        <h2 className="hidden-text">{t.title}</h2>
        {TABS.map((one) => (
          <button
            key={one}
            type="button"
            className="gallery-tab"
            aria-pressed={one === tab}
            onClick={() => {
              setTab(one);
            }}
          >
            {t.tabs[one]}
            {items[one].length === 0 ? "" : ` ${grouped(items[one].length)}${hasMore ? "+" : ""}`}
          </button>
        ))}
      </header>
      <div key={tab} className="panel-scroll gallery" aria-busy={isLoading}>
        {monthsOf(items[tab]).map((month) => (
          <section key={Math.floor(dayOf(month.at) / 100)}>
            <h3 className="section-title">{monthName(month.at, Date.now(), language)}</h3>
            <ul className={`gallery-${tab}`}>
              {month.items.map((item) =>
                tab === "pictures" ? (
                  <GalleryPicture key={keyOf(item)} topic={topic} item={item} />
                ) : (
                  <li key={keyOf(item)}>
                    <FileCard
                      topic={topic}
                      file={item.file}
                      isOwn={isOwnPost(item.post, own)}
                      items={[showPostItem(topic, item.post, text)]}
                    />
                  </li>
                ),
              )}
            </ul>
          </section>
        ))}
        {error !== null ? (
          <ReadFailed error={error} onAgain={() => void more()} />
        ) : hasMore ? (
          posts.length > 0 && <Older />
        ) : (
          items[tab].length === 0 && <p className="panel-remark">{t.none}</p>
        )}
      </div>
    </>
  );
}

function GalleryPicture({ topic, item }: { topic: string; item: PostFile }) {
  const text = useText();
  const [menu, setMenu] = useState<Point | null>(null);
  const { post, file } = item;
  return (
    <li
      onContextMenu={(event) => {
        event.preventDefault();
        setMenu(menu ?? pointOf(event));
      }}
    >
      <Picture
        topic={topic}
        file={file}
        author={post.author}
        look="tile"
        onOpen={() => {
          useView.getState().setOverlay({ kind: "picture", topic, first: item, walks: "gallery" });
        }}
      />
      {menu === null ? null : (
        <ContextMenu
          at={menu}
          label={text.files.more}
          items={[
            showPostItem(topic, post, text),
            ...forwardItems(topic, post, file, text),
            ...fileItemsOf(topic, file, text),
          ]}
          onClose={() => {
            setMenu(null);
          }}
        />
      )}
    </li>
  );
}

/** Reads one page when it comes into view, and one for each press: a page may add nothing to this tab. */
function Older() {
  const t = useText().files;
  const frame = useRef<HTMLDivElement>(null);
  const isInView = useInView(frame);
  const { more } = useGallery.getState();
  useEffect(() => {
    if (isInView) void more();
  }, [isInView, more]);
  return (
    <div ref={frame} className="gallery-older">
      <Button size="small" look="quiet" onClick={() => void more()}>
        {t.older}
      </Button>
    </div>
  );
}
