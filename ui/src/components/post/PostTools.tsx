// What is done most with a post, shown on hover and focus: react, reply, more.
import { useState } from "react";
import { Ellipsis, Reply, SmilePlus } from "lucide-react";
import { QUICK_REACTIONS } from "../../domain/reactions";
import { useText } from "../../i18n";
import { IconButton } from "../Button";
import { EmojiPicker, Floating } from "../deferred";
import { Menu, type MenuItem } from "../Menu";

type PostToolsProps = {
  isReadOnly: boolean;
  /** Offers the commonest reactions without the picker. Only a bubble has room for them. */
  hasQuickReactions: boolean;
  isPicking: boolean;
  items: () => MenuItem[];
  onPick: (isPicking: boolean) => void;
  onReact: (emoji: string) => void;
  onReply: () => void;
};

const ICON = { size: 18, strokeWidth: 1.75, "aria-hidden": true } as const;

export function PostTools(props: PostToolsProps) {
  const { isReadOnly, onPick, onReact } = props;
  const t = useText();
  const [isMenuOpen, setMenuOpen] = useState(false);
  const [bar, setBar] = useState<HTMLElement | null>(null);
  const isPicking = props.isPicking && !isReadOnly;
  const closeMenu = () => {
    setMenuOpen(false);
  };
  return (
    <div
      ref={setBar}
      className={isMenuOpen || isPicking ? "post-tools post-tools-open" : "post-tools"}
    >
      {isReadOnly ? null : (
        <>
          {(props.hasQuickReactions ? QUICK_REACTIONS : []).map((emoji) => (
            <IconButton
              key={emoji}
              label={t.conversation.reactWith(emoji)}
              className="emoji-sign"
              onClick={() => {
                onReact(emoji);
              }}
            >
              {emoji}
            </IconButton>
          ))}
          <IconButton
            label={t.reactTo}
            aria-haspopup="dialog"
            aria-expanded={isPicking}
            onClick={() => {
              onPick(true);
            }}
          >
            <SmilePlus {...ICON} />
          </IconButton>
          {props.hasQuickReactions ? <span className="post-tools-line" /> : null}
          <IconButton label={t.replyTo} onClick={props.onReply}>
            <Reply {...ICON} />
          </IconButton>
        </>
      )}
      <IconButton
        label={t.moreOf}
        aria-haspopup="menu"
        aria-expanded={isMenuOpen}
        onClick={() => {
          setMenuOpen(true);
        }}
      >
        <Ellipsis {...ICON} />
      </IconButton>
      {isMenuOpen && bar !== null ? (
        <Floating anchor={bar} align="end" onClose={closeMenu}>
          <Menu label={t.moreOf} items={props.items()} onClose={closeMenu} />
        </Floating>
      ) : null}
      {isPicking && bar !== null ? (
        <EmojiPicker
          anchor={bar}
          align="end"
          label={t.reactTo}
          onEnd={(emoji) => {
            onPick(false);
            if (emoji !== null) onReact(emoji);
          }}
        />
      ) : null}
    </div>
  );
}
