// What can be done with a post, for the menu at its tools and for the one under the pointer.
import {
  Bookmark,
  BookmarkX,
  CircleCheck,
  Copy,
  Info,
  Link,
  ListEnd,
  MessagesSquare,
  Pencil,
  Pin,
  PinOff,
  Quote,
  Reply,
  SmilePlus,
  Trash2,
  UserRound,
  VolumeX,
} from "lucide-react";
import { filesOf } from "../../domain/files";
import { hasEnded } from "../../domain/groups";
import { linkTo } from "../../domain/link";
import { isEarlier } from "../../domain/moves";
import { shownOf, textOf } from "../../domain/post";
import { isolated, nameOf } from "../../domain/names";
import type { Text } from "../../i18n";
import type { FileView, PostView } from "../../ipc/bindings";
import { muteAuthor, showPerson } from "../../stores/posts/actions";
import { toggleBookmark } from "../../stores/posts/bookmarks";
import { deleteSoon } from "../../stores/writing/deletions";
import { useEdits } from "../../stores/writing/edits";
import { warnOfEnd } from "../../stores/posts/end-warning";
import { isPinned, setPin } from "../../stores/posts/pins";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { copyText } from "../clipboard";
import { fileItemsOf, stepsOf } from "../files/fileMenu";
import { saveAllItems } from "../files/saveAll";
import type { MenuItem } from "../Menu";
import { forwardItems } from "./forwardItem";
import { followsOther, hostItems } from "./hostItems";

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;

/** What of the post lies under the pointer: a part that was marked, a web address, a file; or nothing. */
export type Under = { marked: string; address: string; file: FileView | null };

export const NOTHING_UNDER: Under = { marked: "", address: "", file: null };

/** The items that write to the topic. */
const WRITING = ["reply", "edit", "react", "quote", "pin", "delete"];

/** The items that every menu has behind "More". */
const RARE = ["quote", "pin", "bookmark", "person", "link", "details", "moderator", "mute"];

export type Subject = { topic: string; post: PostView; isOwn: boolean; isTopicReadOnly: boolean };

type Wishes = {
  onReply: () => void;
  onReact: () => void;
  onOpen: (() => void) | null;
  onReceipts: () => void;
};

export function itemsOf(
  { topic, post, isOwn, isTopicReadOnly }: Subject,
  wishes: Wishes,
  { marked, address, file }: Under,
  t: Text,
): MenuItem[] {
  const { id } = post.event;
  const of = (key: string, label: string, icon: React.ReactNode, run: () => void): MenuItem => ({
    key,
    label,
    icon,
    run,
  });
  const copy = (text: string) => () => void copyText(text);
  // The text of a hidden post is not on screen, so nothing copies or quotes it.
  if (post.hidden_by !== undefined && !isOwn) {
    const all = of("all", t.community.lists.all, <ListEnd {...ICON} />, () => {
      useView.getState().setOverlay({ kind: "community", topic, list: "all" });
    });
    return [...hostItems(topic, post, t), all];
  }
  const pinned = followsOther(topic) ? null : isPinned(topic, id);
  const { topics } = useTopics.getState();
  const linked = topics.find((one) => one.id === topic && one.visibility === "public");
  const files = filesOf(post);
  const text = textOf(shownOf(post));
  const isEnded = hasEnded(topics.find((one) => one.id === topic)?.talk);
  // Pins come along with a move, and can still be taken away. So can the messages of a talk that has ended.
  const mayWrite = (key: string) =>
    !isTopicReadOnly &&
    (!isEnded || key === "delete") &&
    (!isEarlier(post) || (key === "pin" && pinned === true));
  return [
    ...(file === null ? [] : fileItemsOf(topic, file, t)),
    ...(file === null && files.length === 1 ? files.flatMap((one) => stepsOf(topic, one, t)) : []),
    ...saveAllItems(topic, post, t),
    ...(address === "" ? [] : [of("address", t.link.copy, <Link {...ICON} />, copy(address))]),
    ...(marked === "" ? [] : [of("marked", t.copyMarked, <Copy {...ICON} />, copy(marked))]),
    of("reply", t.replyTo, <Reply {...ICON} />, wishes.onReply),
    ...(text === "" ? [] : [of("text", t.copyText, <Copy {...ICON} />, copy(text))]),
    ...(isOwn
      ? [
          of("edit", t.editPost, <Pencil {...ICON} />, () => {
            useEdits.getState().begin(topic, post);
          }),
        ]
      : []),
    of("react", t.reactTo, <SmilePlus {...ICON} />, wishes.onReact),
    ...forwardItems(topic, post, null, t),
    ...(file === null ? [] : forwardItems(topic, post, file, t)),
    ...(pinned === null
      ? []
      : [
          of(
            "pin",
            pinned ? t.messages.pins.unpin : t.messages.pins.pin,
            pinned ? <PinOff {...ICON} /> : <Pin {...ICON} />,
            () => {
              if (!pinned) warnOfEnd(post);
              void setPin(topic, id, !pinned);
            },
          ),
        ]),
    of("quote", t.quote.item, <Quote {...ICON} />, () => {
      useView.getState().setOverlay({ kind: "quote", topic, post });
    }),
    ...(wishes.onOpen === null
      ? []
      : [of("thread", t.openThread, <MessagesSquare {...ICON} />, wishes.onOpen)]),
    ...(post.delivery === undefined
      ? []
      : [of("receipts", t.conversation.whoHasIt, <CircleCheck {...ICON} />, wishes.onReceipts)]),
    of(
      "bookmark",
      post.bookmarked_at === null ? t.bookmarks.add : t.bookmarks.remove,
      post.bookmarked_at === null ? <Bookmark {...ICON} /> : <BookmarkX {...ICON} />,
      () => void toggleBookmark(topic, post),
    ),
    ...(isOwn
      ? []
      : [
          of(
            "person",
            t.person.open(isolated(nameOf(post.author))),
            <UserRound {...ICON} />,
            () => {
              showPerson(post.author);
            },
          ),
        ]),
    ...(linked === undefined
      ? []
      : [of("link", t.copyLink, <Link {...ICON} />, copy(linkTo(linked, id)))]),
    of("details", t.messages.details.title, <Info {...ICON} />, () => {
      useView.getState().setOverlay({ kind: "post-details", topic, post });
    }),
    ...(isOwn && post.hidden_by === undefined ? [] : hostItems(topic, post, t)),
    isOwn
      ? {
          ...of("delete", t.deletePost, <Trash2 {...ICON} />, () => {
            deleteSoon(topic, post);
          }),
          isDanger: true,
        }
      : of("mute", t.muteAuthor(isolated(nameOf(post.author))), <VolumeX {...ICON} />, () => {
          void muteAuthor(post.author);
        }),
  ]
    .filter(({ key }) => !WRITING.includes(key) || mayWrite(key))
    .filter(({ key }) => key !== "quote" || post.expires_at === undefined)
    .map((item) => ({ ...item, isRare: RARE.includes(item.key) }));
}
