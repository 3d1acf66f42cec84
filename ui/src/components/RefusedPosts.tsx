// Posts that the node did not take, as madder bubbles above the composer. Their text and files stay.
import { CircleAlert } from "lucide-react";
import { useLanguage, useText } from "../i18n";
import { detailsOf, meaningOf } from "../i18n/errors";
import * as ipc from "../ipc";
import type { Refused } from "../stores/drafts";
import { useToasts } from "../stores/toasts";
import { Button } from "./Button";
import { copyText } from "./clipboard";

type RefusedPostsProps = { refused: Refused; onRetry: () => void; onEdit: () => void };

export function RefusedPosts({ refused: { posts, error }, onRetry, onEdit }: RefusedPostsProps) {
  const t = useText();
  const language = useLanguage();
  const isDiskFull = error.code === "disk_full";
  return (
    <div className="refused">
      {posts.map(({ text, files }, index) => (
        <p key={index} className="refused-text selectable" dir="auto">
          {[files.map(({ name }) => name).join(", "), text].join("\n").trim()}
        </p>
      ))}
      <p className="refused-why" role="alert">
        <CircleAlert size={14} strokeWidth={2} aria-hidden="true" />
        <span>
          {isDiskFull ? t.notPosted.disk_full : t.notPosted.other(meaningOf(error, language))}
        </span>
      </p>
      <div className="refused-actions" data-arrows="3">
        <Button size="small" look="danger" onClick={onRetry}>
          {t.conversation.tryAgain}
        </Button>
        <Button size="small" onClick={onEdit}>
          {t.editPost}
        </Button>
        {(isDiskFull || error.code === "read_only") && ipc.can("open_data_folder") ? (
          <Button size="small" onClick={() => void openFolder()}>
            {t.openDataFolder}
          </Button>
        ) : null}
        <Button size="small" onClick={() => void copyText(detailsOf(error))}>
          {t.copyDetails}
        </Button>
      </div>
    </div>
  );
}

async function openFolder(): Promise<void> {
  try {
    await ipc.openDataFolder();
  } catch (thrown) {
    const error = ipc.errorOf(thrown);
    useToasts.getState().show({ kind: "error", text: (t) => t.folderNotOpened, error });
  }
}
