// What is done most with a post, shown on hover and focus: react, reply, more.
import { useState } from "react";
import { Ellipsis, Reply, SmilePlus } from "lucide-react";
import { useText } from "../../i18n";
import { react } from "../../stores/actions";
import { IconButton } from "../Button";
import { Menu } from "../Menu";
import { itemsOf, NOTHING_UNDER, type Subject } from "./postMenu";
import { ReactionPicker } from "./ReactionPicker";

type PostToolsProps = Subject & {
  isPicking: boolean;
  onPick: (isPicking: boolean) => void;
  onReply: () => void;
  onOpen: (() => void) | null;
};

export function PostTools(props: PostToolsProps) {
  const { topic, post, isPicking, onPick, onReply } = props;
  const t = useText();
  const [isMenuOpen, setMenuOpen] = useState(false);
  const icon = { size: 18, strokeWidth: 1.75, "aria-hidden": true } as const;
  const wishes = {
    onReply,
    onReact: () => {
      onPick(true);
    },
    onOpen: props.onOpen,
  };
  return (
    <div className={isMenuOpen || isPicking ? "post-tools post-tools-open" : "post-tools"}>
      {props.isReadOnly ? null : (
        <>
          <IconButton
            label={t.reactTo}
            aria-expanded={isPicking}
            onClick={() => {
              setMenuOpen(false);
              onPick(!isPicking);
            }}
          >
            <SmilePlus {...icon} />
          </IconButton>
          <IconButton label={t.replyTo} onClick={onReply}>
            <Reply {...icon} />
          </IconButton>
        </>
      )}
      <IconButton
        label={t.moreOf}
        aria-haspopup="menu"
        aria-expanded={isMenuOpen}
        onClick={() => {
          onPick(false);
          setMenuOpen(!isMenuOpen);
        }}
      >
        <Ellipsis {...icon} />
      </IconButton>
      {isMenuOpen ? (
        <Menu
          label={t.moreOf}
          items={itemsOf(props, wishes, NOTHING_UNDER, t)}
          onClose={() => {
            setMenuOpen(false);
          }}
        />
      ) : null}
      {isPicking ? (
        <ReactionPicker
          onReact={(reaction) => void react(topic, post.event.id, reaction)}
          onClose={() => {
            onPick(false);
          }}
        />
      ) : null}
    </div>
  );
}
