// Above a private topic or a community: one pinned post. A press goes there, and shows the next older one.
import { useEffect, useState } from "react";
import { List, Pin } from "lucide-react";
import { IconButton } from "../../components/Button";
import { Menu } from "../../components/Menu";
import { PlainText } from "../../components/PlainText";
import { langOf } from "../../domain/language";
import { oneLineOf } from "../../domain/post";
import { useLanguage, useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { usePins, watchPins } from "../../stores/posts/pins";
import { showInContext } from "../../stores/posts/navigation";

export function PinnedBar({ topic }: { topic: string }) {
  const p = useText().messages.pins;
  const posts = usePins((store) => store.posts);
  const [shownId, setShownId] = useState<string | undefined>(undefined);
  const [isListOpen, setListOpen] = useState(false);
  useEffect(() => watchPins(topic), [topic]);
  const at = Math.max(
    0,
    posts.findIndex((one) => one.event.id === shownId),
  );
  const post = posts[at];
  if (post === undefined) return null;
  return (
    <div className="pinned">
      <button
        type="button"
        className="pinned-post grow"
        onClick={() => {
          showInContext(topic, post);
          setShownId(posts[at + 1]?.event.id);
        }}
      >
        <Pin size={16} strokeWidth={1.75} aria-hidden="true" />
        <span className="grow">
          <span className="pinned-title ellipsis">{p.title(at + 1, posts.length)}</span>{" "}
          <PinnedLine post={post} />
        </span>
      </button>
      {posts.length === 1 ? null : (
        <div className="anchor">
          <IconButton
            icon={List}
            label={p.all}
            aria-haspopup="menu"
            aria-expanded={isListOpen}
            onClick={() => {
              setListOpen(!isListOpen);
            }}
          />
          {isListOpen ? (
            <Menu
              label={p.all}
              items={posts.map((one) => ({
                key: one.event.id,
                label: <PinnedLine post={one} />,
                run: () => {
                  showInContext(topic, one);
                  setShownId(one.event.id);
                },
              }))}
              onClose={() => {
                setListOpen(false);
              }}
            />
          ) : null}
        </div>
      )}
    </div>
  );
}

export function PinnedLine({ post }: { post: PostView }) {
  const language = useLanguage();
  const line = oneLineOf(post, useText().files.counted);
  return (
    <bdi className="ellipsis" lang={langOf(line, language)}>
      <PlainText text={line} />
    </bdi>
  );
}
