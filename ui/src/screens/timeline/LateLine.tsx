// "2 earlier messages arrived", over the top of the timeline. Each press leads to the next of them.
import { useRef } from "react";
import { History, X } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { attempt } from "../../stores/files/files";
import { useLatePosts } from "./useLatePosts";

type LateLineProps = {
  topic: TopicView;
  onScreen: () => ReadonlySet<string>;
  onJump: (id: string) => void;
  onDismiss: () => void;
};

export function LateLine({ topic, onScreen, onJump, onDismiss }: LateLineProps) {
  const r = useText().reading;
  const { posts, outOfSight, reload } = useLatePosts(topic, onScreen);
  const visited = useRef(new Set<string>());
  const isShown = posts.length > 0 && outOfSight.length > 0;
  const words = r.late(topic.late ?? 0);
  const showNext = () => {
    // A quick reader presses again before the last post counts as seen.
    if (outOfSight.every((id) => visited.current.has(id))) visited.current.clear();
    const next = outOfSight.find((id) => !visited.current.has(id));
    if (next === undefined) return;
    visited.current.add(next);
    onJump(next);
  };
  const dismiss = async () => {
    const newest = posts.at(-1);
    if (newest === undefined) return;
    onDismiss();
    await attempt(
      (t) => t.reading.notMarked,
      () => ipc.markAllRead(topic.id, newest.event.id),
    );
    await reload();
  };
  return (
    <div className="late-line">
      <p className="hidden-text" aria-live="polite">
        {isShown ? words : null}
      </p>
      {isShown ? (
        <div className="beyond">
          <Button
            size="small"
            icon={<History size={14} strokeWidth={2} aria-hidden="true" />}
            onClick={showNext}
          >
            {words}
          </Button>
          <IconButton label={r.dismissLate} onClick={() => void dismiss()}>
            <X size={16} strokeWidth={2} />
          </IconButton>
        </div>
      ) : null}
    </div>
  );
}
