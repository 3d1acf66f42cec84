// What a long press on a post offers: reactions, who has it, and its menu. The post stays in sight above.
import { useLayoutEffect, useRef, useState } from "react";
import { ChevronRight, Ellipsis, SmilePlus } from "lucide-react";
import { leavesFilesBehind, markOf } from "../../domain/delivery";
import { isolated, nameOf } from "../../domain/names";
import { writtenAt } from "../../domain/post";
import { tallied } from "../../domain/reactions";
import { fullTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { whyFilesStay } from "../../i18n/mailboxFiles";
import type { DeliveryView, PostView } from "../../ipc/bindings";
import { IconButton } from "../Button";
import { MenuItems, type MenuItem } from "../Menu";
import { Sheet } from "../Sheet";
import { deliveryWords, ReachSign } from "../signs/DeliveryMark";
import { peopleOf } from "./Reactions";
import { useRecipients } from "./Receipts";

const REACTIONS = ["👍", "❤️", "😂", "😮", "😢", "🙏"];
/** The sheet has controls of its own for these. */
const APART = ["react", "receipts"];
const NAMED_MAX = 3;
/** The room between the post and the sheet. */
const GAP_PX = 12;

type PostSheetProps = {
  topic: string;
  post: PostView;
  own: string;
  /** The post's element in the page. */
  article: HTMLElement;
  items: readonly MenuItem[];
  onReact: (emoji: string) => void;
  onClose: () => void;
};

export function PostSheet({ topic, post, own, article, items, onReact, onClose }: PostSheetProps) {
  const t = useText();
  const language = useLanguage();
  const above = useRef<HTMLDivElement>(null);
  const [isMoreShown, setMoreShown] = useState(false);
  useLayoutEffect(
    () => (above.current === null ? undefined : lift(article, above.current)),
    [article],
  );
  const item = (key: string) => items.find((one) => one.key === key);
  const [react, receipts] = APART.map(item);
  const closeAnd = (run: () => void) => () => {
    onClose();
    run();
  };
  const listed = items.filter(({ key }) => !APART.includes(key));
  const tallies = tallied(post.reactions);
  return (
    <Sheet label={t.moreOf} aboveRef={above} onClose={onClose}>
      {isMoreShown ? (
        <>
          <div className="sheet-facts">
            <p>{fullTime(writtenAt(post), language)}</p>
            {tallies.map((tally) => (
              <p key={tally.shown}>
                <bdi className="emoji-sign">{tally.shown}</bdi> {peopleOf(tally, own, t)}
              </p>
            ))}
          </div>
          <MenuItems
            label={t.more}
            items={listed.filter(({ isRare }) => isRare)}
            onClose={onClose}
          />
        </>
      ) : (
        <>
          {react === undefined ? null : (
            <div className="sheet-reactions">
              {REACTIONS.map((emoji) => (
                <IconButton
                  key={emoji}
                  className="emoji-sign"
                  label={t.conversation.reactWith(emoji)}
                  isOn={tallies.some(({ shown, isOwn }) => isOwn && shown === emoji)}
                  onClick={closeAnd(() => {
                    onReact(emoji);
                  })}
                >
                  {emoji}
                </IconButton>
              ))}
              <IconButton label={t.reactTo} onClick={closeAnd(react.run)}>
                <SmilePlus size={22} strokeWidth={1.75} />
              </IconButton>
            </div>
          )}
          {receipts === undefined || post.delivery === undefined ? null : (
            <Delivery
              topic={topic}
              post={post}
              delivery={post.delivery}
              onOpen={closeAnd(receipts.run)}
            />
          )}
          <MenuItems
            label={t.moreOf}
            items={listed.filter(({ isRare = false }) => !isRare)}
            onClose={onClose}
          />
          <button
            type="button"
            className="menu-item"
            onClick={({ currentTarget }) => {
              // The button leaves the page.
              currentTarget.closest<HTMLElement>(".sheet")?.focus();
              setMoreShown(true);
            }}
          >
            <Ellipsis size={16} strokeWidth={1.75} aria-hidden="true" />
            {t.more}
          </button>
        </>
      )}
    </Sheet>
  );
}

type DeliveryProps = { topic: string; post: PostView; delivery: DeliveryView; onOpen: () => void };

function Delivery({ topic, post, delivery, onOpen }: DeliveryProps) {
  const t = useText();
  const language = useLanguage();
  const recipients = useRecipients(topic, post.event.id, delivery);
  const lacking = recipients === "failed" ? [] : recipients.filter((one) => !one.has_it);
  const names = lacking.slice(0, NAMED_MAX).map((one) => isolated(nameOf(one.author)));
  const words = deliveryWords(delivery, t, language);
  return (
    <button type="button" className="menu-item sheet-delivery" onClick={onOpen}>
      <span aria-hidden="true">
        <ReachSign reach={markOf(delivery)} label={words} />
      </span>
      <span className="grow">
        {words}{" "}
        {leavesFilesBehind(post) ? <span className="help">{whyFilesStay(post, t)} </span> : null}
        {names.length === 0 ? null : (
          <span className="help ellipsis">
            {t.phone.waitsFor(t.conversation.among(names, lacking.length - names.length))}
          </span>
        )}
      </span>
      <ChevronRight size={16} strokeWidth={1.75} aria-hidden="true" />
    </button>
  );
}

/**
 * Draws a copy of the post over the scrim, and moves its list up until the post is above the sheet.
 * The returned function undoes both.
 */
function lift(article: HTMLElement, room: HTMLElement): () => void {
  const list = article.closest<HTMLElement>(".feed, .tree");
  const copy = article.cloneNode(true) as HTMLElement;
  const frame = document.createElement("div");
  frame.className = "sheet-post conversation";
  frame.inert = true;
  frame.append(copy);
  room.append(frame);
  article.style.opacity = "0";
  const reposition = () => {
    list?.style.removeProperty("translate");
    const post = article.getBoundingClientRect();
    const { top, left, height } = room.getBoundingClientRect();
    const y = Math.max(Math.min(post.top - top, height - GAP_PX - post.height), 0);
    frame.style.inset = `${String(y)}px auto auto ${String(post.left - left)}px`;
    frame.style.width = `${String(post.width)}px`;
    list?.style.setProperty("translate", `0 ${String(y + top - post.top)}px`);
  };
  reposition();
  const observer = new ResizeObserver(reposition);
  observer.observe(room);
  return () => {
    observer.disconnect();
    frame.remove();
    article.style.removeProperty("opacity");
    list?.style.removeProperty("translate");
  };
}
