// Whichever dialog is open. One at a time.
import { useTopic } from "../../stores/topics/topics";
import { useView, type Overlay } from "../../stores/app/view";
import { BrowsersDialog } from "../browsers/BrowsersDialog";
import { CommunityOverlay } from "../community/CommunityOverlay";
import { JoinLinkDialog } from "../community/JoinLinkDialog";
import { DeleteEntryDialog, EntryDialog } from "../entries/EntryDialog";
import { ForgetDialog } from "../files/ForgetDialog";
import { PhotoDialog } from "../files/PhotoDialog";
import { Viewer } from "../files/Viewer";
import { MailboxDialog } from "../mailbox/MailboxDialog";
import { TimerDialog } from "../timer/TimerDialog";
import { PersonCard } from "../person/PersonCard";
import { ChangesDialog } from "../private/ChangesDialog";
import { CheckInvite } from "../private/CheckInvite";
import { WordsDialog } from "../private/WordsDialog";
import { ConfirmKeyDialog } from "../private/ConfirmKey";
import { EraseDialog } from "../private/EraseDialog";
import { FirstMessageDialog } from "../private/FirstMessageDialog";
import { InviteDialog } from "../private/InviteDialog";
import { MoveDialog, UndoMoveDialog } from "../private/MoveDialog";
import { RemovedDialog } from "../private/RemovedDialog";
import { RemoveDialog } from "../private/RemoveDialog";
import {
  AdminDialog,
  NewKeyDialog,
  RemoveLeftDialog,
  ReturnAloneDialog,
  ReturnDialog,
} from "../private/StepDialog";
import { ThroughPublicDialog } from "../private/ThroughPublicDialog";
import { ClosingDialog } from "../settings/ClosingDialog";
import { RemoveDeviceDialog, RenameDeviceDialog } from "../settings/DeviceDialogs";
import { EraseProfileDialog, PairAgainDialog } from "../settings/ThisDevice";
import { DiscardDialog } from "./DiscardDialog";
import { ExportDialog } from "./ExportDialog";
import { ForwardDialog } from "./ForwardDialog";
import { JoinDialog } from "./JoinDialog";
import { LeaveDialog } from "./LeaveDialog";
import { LinkDialog } from "./LinkDialog";
import { Palette } from "./Palette";
import { PencilDialog } from "./PencilDialog";
import { PostDetails } from "./PostDetails";
import { QuoteDialog } from "./QuoteDialog";
import { RenamePersonDialog, RenameTopicDialog } from "./RenameDialog";
import { Shortcuts } from "./Shortcuts";
import { TitleDialog } from "./TitleDialog";

export function Overlays() {
  const { overlay, setOverlay } = useView();
  const close = () => {
    setOverlay(null);
  };
  switch (overlay?.kind) {
    case undefined:
      return null;
    case "discard":
      return <DiscardDialog leave={overlay.leave} onClose={close} />;
    case "pencil":
      return <PencilDialog onClose={close} />;
    case "first-message":
      return <FirstMessageDialog person={overlay.person} onClose={close} />;
    case "join":
      return <JoinDialog key={overlay.as} opened={overlay} onClose={close} />;
    case "join-link":
      return (
        <JoinLinkDialog
          key={overlay.link}
          link={overlay.link}
          preview={overlay.preview}
          onClose={close}
        />
      );
    case "topic-code":
    case "found":
    case "about":
    case "founder":
    case "add-moderator":
    case "dismiss":
    case "community":
      return <CommunityOverlay overlay={overlay} onClose={close} />;
    case "check-invite":
      return <CheckInvite ticket={overlay.ticket} claims={overlay.claims} onClose={close} />;
    case "changes":
      return <ChangesDialog topic={overlay.topic} onClose={close} />;
    case "words":
      return <WordsDialog topic={overlay.topic} onClose={close} />;
    case "new-key":
      return <NewKeyDialog topic={overlay.topic} onClose={close} />;
    case "return":
      return <ReturnDialog topic={overlay.topic} onClose={close} />;
    case "return-alone":
      return <ReturnAloneDialog topic={overlay.topic} onClose={close} />;
    case "move":
      return <MoveDialog key={overlay.topic} topic={overlay.topic} onClose={close} />;
    case "through-public":
      return <ThroughPublicDialog person={overlay.person} text={overlay.text} onClose={close} />;
    case "undo-move":
      return <UndoMoveDialog topic={overlay.topic} onClose={close} />;
    case "confirm-key":
      return <ConfirmKeyDialog request={overlay.request} onClose={close} />;
    case "remove-left":
      return <RemoveLeftDialog topic={overlay.topic} author={overlay.author} onClose={close} />;
    case "rename-device":
      return <RenameDeviceDialog peer={overlay.peer} onClose={close} />;
    case "remove-device":
      return <RemoveDeviceDialog peer={overlay.peer} onClose={close} />;
    case "pair-again":
      return <PairAgainDialog onClose={close} />;
    case "browsers":
      return <BrowsersDialog onClose={close} />;
    case "closing":
      return <ClosingDialog onClose={close} />;
    case "erase-profile":
      return <EraseProfileDialog onClose={close} />;
    case "leave":
    case "erase":
    case "export":
    case "rename":
    case "title":
    case "invite":
    case "remove":
    case "removed":
    case "admin":
    case "mailbox":
    case "timer":
      return <TopicOverlay overlay={overlay} onClose={close} />;
    case "palette":
      return <Palette onClose={close} />;
    case "shortcuts":
      return <Shortcuts onClose={close} />;
    case "quote":
      return (
        <QuoteDialog
          topic={overlay.topic}
          post={overlay.post}
          unsent={overlay.unsent}
          onClose={close}
        />
      );
    case "forward":
      return (
        <ForwardDialog
          topic={overlay.topic}
          post={overlay.post}
          file={overlay.file}
          onClose={close}
        />
      );
    case "post-details":
      return <PostDetails post={overlay.post} onClose={close} />;
    case "picture":
      return (
        <Viewer topic={overlay.topic} first={overlay.first} walks={overlay.walks} onClose={close} />
      );
    case "forget-file":
      return <ForgetDialog topic={overlay.topic} file={overlay.file} onClose={close} />;
    case "photo":
      return (
        <PhotoDialog
          key={overlay.chosen.n}
          topic={overlay.topic}
          chosen={overlay.chosen}
          onClose={close}
        />
      );
    case "person":
      return <PersonCard author={overlay.author} onClose={close} />;
    case "rename-person":
      return <RenamePersonDialog author={overlay.author} onClose={close} />;
    case "link":
      return <LinkDialog address={overlay.address} onClose={close} />;
    case "entry":
      return (
        <EntryDialog
          topic={overlay.topic}
          entryKey={overlay.key}
          base={overlay.base}
          onClose={close}
        />
      );
    case "delete-entry":
      return <DeleteEntryDialog topic={overlay.topic} base={overlay.base} onClose={close} />;
  }
}

type TopicOverlayProps = {
  overlay: Extract<
    Overlay,
    {
      kind:
        | "leave"
        | "erase"
        | "export"
        | "rename"
        | "title"
        | "invite"
        | "remove"
        | "removed"
        | "admin"
        | "mailbox"
        | "timer";
    }
  >;
  onClose: () => void;
};

/** The dialogs that need more of the topic than its id. */
function TopicOverlay({ overlay, onClose }: TopicOverlayProps) {
  const topic = useTopic(overlay.topic);
  if (topic === undefined) return null;
  switch (overlay.kind) {
    case "leave":
      return <LeaveDialog topic={topic} onClose={onClose} />;
    case "erase":
      return <EraseDialog topic={topic} onClose={onClose} />;
    case "export":
      return <ExportDialog topic={topic} onClose={onClose} />;
    case "rename":
      return <RenameTopicDialog topic={topic} taken={overlay.taken} onClose={onClose} />;
    case "title":
      return <TitleDialog key={topic.id} topic={topic} onClose={onClose} />;
    case "invite":
      return <InviteDialog topic={topic} onClose={onClose} />;
    case "remove":
      return <RemoveDialog topic={topic} pubkey={overlay.pubkey} onClose={onClose} />;
    case "removed":
      return (
        <RemovedDialog topic={topic} id={overlay.id} ended={overlay.invites} onClose={onClose} />
      );
    case "admin":
      return <AdminDialog topic={topic} pubkey={overlay.pubkey} onClose={onClose} />;
    case "timer":
      return <TimerDialog key={topic.id} topic={topic} onClose={onClose} />;
    case "mailbox":
      return <MailboxDialog key={topic.id} topic={topic} onClose={onClose} />;
  }
}
