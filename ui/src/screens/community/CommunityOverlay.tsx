// The dialogs about a public topic that is joined.
import { useTopic } from "../../stores/topics/topics";
import type { CommunityOverlay as Opened } from "../../stores/app/view";
import { AboutDialog, FoundDialog } from "./FoundDialog";
import { FounderDialog } from "./FounderDialog";
import { ListsDialog } from "./ListsDialog";
import { AddModeratorDialog, DismissDialog } from "./Moderators";
import { ShareDialog } from "./ShareDialog";

export function CommunityOverlay({ overlay, onClose }: { overlay: Opened; onClose: () => void }) {
  const topic = useTopic(overlay.topic);
  if (topic === undefined) return null;
  switch (overlay.kind) {
    case "topic-code":
      return <ShareDialog topic={topic} onClose={onClose} />;
    case "found":
      return <FoundDialog topic={topic} onClose={onClose} />;
    case "about":
      return <AboutDialog topic={topic} onClose={onClose} />;
    case "founder":
      return <FounderDialog topic={topic} onClose={onClose} />;
    case "add-moderator":
      return <AddModeratorDialog topic={topic.id} onClose={onClose} />;
    case "dismiss":
      return <DismissDialog topic={topic.id} person={overlay.person} onClose={onClose} />;
    case "community":
      return <ListsDialog topic={topic} first={overlay.list} onClose={onClose} />;
  }
}
