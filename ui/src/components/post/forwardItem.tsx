// The menu item that forwards a post, or one of its files. A post with an end has none.
import { Forward } from "lucide-react";
import { isPicture } from "../../domain/files";
import type { Text } from "../../i18n";
import type { FileView, PostView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import type { MenuItem } from "../Menu";

export function forwardItems(
  topic: string,
  post: PostView,
  file: FileView | null,
  { messages: { forward: f } }: Text,
): MenuItem[] {
  if (post.expires_at !== undefined) return [];
  return [
    {
      key: file === null ? "forward" : "forward-file",
      label: file === null ? f.item : isPicture(file) ? f.photo : f.file,
      icon: <Forward size={16} strokeWidth={1.75} aria-hidden="true" />,
      run: () => {
        useView.getState().setOverlay({ kind: "forward", topic, post, file });
      },
    },
  ];
}
