// Chooses any emoji: by a word in English or Japanese, with the arrows, or with the pointer.
import { useEffect, useId, useMemo, useRef, useState, type KeyboardEvent } from "react";
import {
  Clock,
  Coffee,
  Flag,
  Hand,
  Heart,
  Lightbulb,
  PawPrint,
  Plane,
  Smile,
  Volleyball,
  type LucideIcon,
} from "lucide-react";
import { GROUPS, searchEmoji, withTone, type Emoji, type Group } from "../domain/emoji";
import { useLanguage, useText } from "../i18n";
import { useEmoji } from "../stores/writing/emoji";
import { IconButton } from "./Button";
import { Popover } from "./Popover";

const COLUMNS = 9;
/** Results drawn at most. One letter matches half of the catalogue. */
const RESULTS_MAX = 20 * COLUMNS;
const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowUp: -COLUMNS,
  ArrowDown: COLUMNS,
};
const HANDS = ["✋", "✋🏻", "✋🏼", "✋🏽", "✋🏾", "✋🏿"];

type Page = Group | "recent";
const PAGES: readonly Page[] = ["recent", ...GROUPS];
const ICONS: Record<Page, LucideIcon> = {
  recent: Clock,
  0: Smile,
  1: Hand,
  3: PawPrint,
  4: Coffee,
  5: Plane,
  6: Volleyball,
  7: Lightbulb,
  8: Heart,
  9: Flag,
};

type PickerProps = {
  anchor: Element;
  align: "start" | "end";
  label: string;
  /** Gets the emoji, or null if the user chose none. */
  onEnd: (sign: string | null) => void;
};

export function EmojiPicker({ anchor, align, label, onEnd }: PickerProps) {
  const t = useText().conversation.emoji;
  const language = useLanguage();
  const id = useId();
  const { catalogue, hasFailed, recent, tone, load, remember, nextTone } = useEmoji();
  const [words, setWords] = useState("");
  const [page, setPage] = useState<Page>("recent");
  const [chosen, setChosen] = useState(0);
  /** Enter was pressed before the catalogue had loaded. */
  const [isEntered, setEntered] = useState(false);
  const list = useRef<HTMLUListElement>(null);
  const isSearching = words.trim() !== "";
  const found = useMemo(() => {
    const all = catalogue ?? [];
    if (isSearching) return searchEmoji(all, words).slice(0, RESULTS_MAX);
    if (page !== "recent") return all.filter((emoji) => emoji.group === page);
    return recent.flatMap((sign) => all.find((emoji) => emoji.sign === sign) ?? []);
  }, [catalogue, isSearching, words, page, recent]);
  const current = found[chosen];

  const take = (emoji: Emoji) => {
    remember(emoji);
    onEnd(withTone(emoji, tone));
  };
  useEffect(() => {
    void load();
  }, [load]);
  useEffect(() => {
    if (!isEntered || catalogue === null) return;
    setEntered(false);
    if (current !== undefined) take(current);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- once, when the catalogue arrives
  }, [isEntered, catalogue]);
  useEffect(() => {
    list.current?.scrollTo({ top: 0 });
  }, [words, page]);

  const turnTo = (next: Page | undefined) => {
    if (next === undefined) return;
    setWords("");
    setPage(next);
    setChosen(0);
  };
  const step = (by: number) => {
    const isInLastRow = Math.floor(chosen / COLUMNS) >= Math.ceil(found.length / COLUMNS) - 1;
    const isPastEnd = by === 1 ? chosen >= found.length - 1 : by > 0 && isInLastRow;
    if (isPastEnd || chosen + by < 0) {
      if (!isSearching) turnTo(PAGES[PAGES.indexOf(page) + Math.sign(by)]);
      return;
    }
    const next = Math.min(chosen + by, found.length - 1);
    setChosen(next);
    list.current?.children[next]?.scrollIntoView({ block: "nearest" });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.target instanceof HTMLInputElement)) return;
    const by = STEPS[event.key];
    if (by !== undefined) step(by);
    else if (event.key === "PageDown") turnTo(PAGES[PAGES.indexOf(page) + 1]);
    else if (event.key === "PageUp") turnTo(PAGES[PAGES.indexOf(page) - 1]);
    else if (event.key !== "Enter") return;
    else if (current !== undefined) take(current);
    else if (catalogue === null) setEntered(true);
    event.preventDefault();
  };

  const status = hasFailed ? t.failed : catalogue !== null && found.length === 0 ? t.none : "";
  return (
    <Popover
      anchor={anchor}
      align={align}
      label={label}
      className="emoji"
      onClose={() => {
        onEnd(null);
      }}
      onKeyDown={onKeyDown}
    >
      <div className="emoji-head">
        <input
          className="input input-small"
          role="combobox"
          aria-expanded={found.length > 0}
          aria-controls={id}
          aria-activedescendant={current === undefined ? undefined : `${id}-${String(chosen)}`}
          aria-label={t.search}
          placeholder={t.search}
          maxLength={64}
          value={words}
          onChange={(event) => {
            setWords(event.target.value);
            setChosen(0);
          }}
          autoComplete="off"
        />
        <IconButton
          label={t.tone(tone, HANDS.length - 1)}
          className="emoji-sign"
          onClick={nextTone}
        >
          {HANDS[tone]}
        </IconButton>
      </div>
      <div className="emoji-pages">
        {PAGES.map((one) => {
          const Icon = ICONS[one];
          return (
            <IconButton
              key={one}
              label={t.pages[one]}
              isOn={!isSearching && one === page}
              tabIndex={-1}
              onClick={() => {
                turnTo(one);
              }}
              icon={Icon}
              isSmall
            />
          );
        })}
      </div>
      <ul
        ref={list}
        id={id}
        className="emoji-list emoji-sign"
        role="listbox"
        aria-label={isSearching ? t.results : t.pages[page]}
        aria-busy={catalogue === null && !hasFailed}
        onMouseDown={(event) => {
          // The search field keeps the focus.
          if (event.target !== event.currentTarget) event.preventDefault();
        }}
      >
        {found.map((emoji, index) => (
          <li
            key={emoji.sign}
            id={`${id}-${String(index)}`}
            role="option"
            aria-selected={index === chosen}
            aria-label={emoji.names[language]}
            title={emoji.names[language]}
            onClick={() => {
              take(emoji);
            }}
          >
            {withTone(emoji, tone)}
          </li>
        ))}
      </ul>
      <p className="emoji-name ellipsis">
        <span aria-hidden="true">{current?.names[language]}</span>
        <span role="status">{status}</span>
      </p>
    </Popover>
  );
}
