// The text of a post as elements that this window makes: nothing in it is markup, and nothing is
// loaded, followed or run. Long ones are folded.
import { memo, useMemo, useState } from "react";
import { blocksOf, type Block } from "../../domain/blocks";
import { hasRightToLeft } from "../../domain/direction";
import { cleanText } from "../../domain/names";
import { langOf } from "../../domain/language";
import { isTopicLink, webAddress } from "../../domain/link";
import { numberOf } from "../../domain/phone";
import { isLong, isOnlyEmoji } from "../../domain/post";
import { segments, type Segment } from "../../domain/segments";
import { useLanguage, useText } from "../../i18n";
import { openHashtag, openTopicLink } from "../../stores/topics/topic-links";
import { useView } from "../../stores/app/view";
import { FoldButton } from "../Button";
import { PlainText } from "../PlainText";

/** What is drawn of a folded text at all, however long it is. */
const FOLDED_CHARS = 3000;

type PostTextProps = { text: string; names: readonly string[]; own: string | null };

export const PostText = memo(function PostText({ text, names, own }: PostTextProps) {
  const t = useText();
  const language = useLanguage();
  const [isOpen, setOpen] = useState(false);
  const clean = cleanText(text);
  const isFoldable = isLong(clean);
  const isFolded = isFoldable && !isOpen;
  const shown = isFolded ? clean.slice(0, FOLDED_CHARS) : clean;
  const blocks = useMemo(() => blocksOf(shown), [shown]);
  const size = isFolded ? " post-folded" : isOnlyEmoji(clean) ? " post-emoji emoji-sign" : "";
  const look = {
    className: `post-text selectable${size}${hasRightToLeft(clean) ? " post-rtl" : ""}`,
    dir: "auto",
    lang: langOf(clean, language),
  };
  const [only] = blocks;
  const line = (part: string) => <Line text={part} names={names} own={own} />;
  return (
    <>
      {blocks.length <= 1 && (only === undefined || only.kind === "text") ? (
        <p {...look}>{only === undefined ? null : line(only.text)}</p>
      ) : (
        <div {...look}>
          {blocks.map((block, index) => (
            <OneBlock key={index} block={block} line={line} />
          ))}
        </div>
      )}
      {isFoldable ? (
        <FoldButton
          isOpen={isOpen}
          onToggle={setOpen}
          words={[t.showAll, t.showLess]}
          className="post-fold"
        />
      ) : null}
    </>
  );
});

type OneBlockProps = { block: Block; line: (text: string) => React.ReactNode };

function OneBlock({ block, line }: OneBlockProps) {
  switch (block.kind) {
    case "text":
      return <p dir="auto">{line(block.text)}</p>;
    case "quote":
      return <blockquote dir="auto">{line(block.text)}</blockquote>;
    case "code":
      return (
        <pre>
          <code>{block.text}</code>
        </pre>
      );
    case "list": {
      const items = block.items.map((item, index) => (
        <li key={index} dir="auto">
          {line(item)}
        </li>
      ));
      return block.isNumbered ? <ol start={block.start}>{items}</ol> : <ul>{items}</ul>;
    }
  }
}

function Line({ text, names, own }: PostTextProps) {
  return segments(text, names, own).map((segment, index) => <Part key={index} segment={segment} />);
}

function Part({ segment }: { segment: Segment }) {
  switch (segment.kind) {
    case "text":
      return <PlainText text={segment.text} />;
    case "code":
      return <code>{segment.text}</code>;
    case "address":
      return <Address text={segment.text} address={segment.text} />;
    case "link":
      return <Address text={segment.text} address={segment.address} />;
    case "topic":
      return <TopicAddress text={segment.text} />;
    case "strike":
      return (
        <s>
          {segment.parts.map((part, index) => (
            <Part key={index} segment={part} />
          ))}
        </s>
      );
    case "mention":
      return <bdi className="mention">{segment.text}</bdi>;
    case "own-mention":
      return <bdi className="mention mention-own">{segment.text}</bdi>;
    case "strong":
      return (
        <strong>
          {segment.parts.map((part, index) => (
            <Part key={index} segment={part} />
          ))}
        </strong>
      );
    case "em":
      return (
        <em className={/[\u3040-\u30ff\u3400-\u9fff]/u.test(segment.text) ? "em-dots" : undefined}>
          {segment.parts.map((part, index) => (
            <Part key={index} segment={part} />
          ))}
        </em>
      );
  }
}

/** No anchor: the page has nowhere to go. A press shows the address, and only then it is opened. */
function Address({ text, address }: { text: string; address: string }) {
  const number = numberOf(address);
  if (number === null && !/^https?:\/\//i.test(address))
    return <span className="address">{text}</span>;
  const look = () => {
    useView.getState().setOverlay({ kind: "link", address });
  };
  return (
    <span
      className={number === null ? "address address-link" : "address address-link address-phone"}
      data-address={number ?? address}
      title={text === address ? undefined : webAddress(address)?.href}
      {...asLink(look)}
    >
      {text}
    </span>
  );
}

/** A link to a topic, or `#name`. A press asks before it joins. */
function TopicAddress({ text }: { text: string }) {
  const isLink = isTopicLink(text);
  const open = () => {
    // The post may stand in a dialog.
    useView.getState().setOverlay(null);
    if (isLink) void openTopicLink(text);
    else openHashtag(text);
  };
  return (
    <span
      className="address address-link"
      data-address={isLink ? text : undefined}
      {...asLink(open)}
    >
      {text}
    </span>
  );
}

const asLink = (follow: () => void) => ({
  role: "link",
  tabIndex: 0,
  onClick: follow,
  onKeyDown: (event: React.KeyboardEvent) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    event.stopPropagation();
    follow();
  },
});
