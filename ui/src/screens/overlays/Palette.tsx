// "Go to…": a topic by a part of its name, a new topic, a link, or a search for the words.
import { useEffect, useRef, useState } from "react";
import { Hash, Link, Lock, Plus, Search, UserRound } from "lucide-react";
import { holdFocus, isComposing, trapTab } from "../../components/focus";
import { onPastedSecret } from "../../components/onPastedSecret";
import { useBack } from "../../components/useBack";
import { folded } from "../../domain/folded";
import { isTopicLink } from "../../domain/link";
import { isolated, originalTitleOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import { openByName } from "../../stores/topics/joining";
import { useSearch } from "../../stores/posts/search";
import { receiveSecret } from "../../stores/private/secrets";
import { openTopicLink } from "../../stores/topics/topic-links";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

type Entry = { key: string; icon: typeof Hash; label: string; run: () => void };

export function Palette({ onClose }: { onClose: () => void }) {
  const t = useText();
  const topics = useTopics((store) => store.topics);
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState(0);
  const box = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const giveBack = holdFocus(box.current);
    field.current?.focus();
    return giveBack;
  }, []);
  useBack(onClose);
  const words = text.trim();
  const view = useView.getState();
  const entries: Entry[] = topics
    .filter((topic) =>
      [titleOf(topic), originalTitleOf(topic) ?? ""].some((name) =>
        folded(name).includes(folded(words)),
      ),
    )
    .map((topic) => ({
      key: `topic ${topic.id}`,
      icon: topic.talk !== undefined ? UserRound : topic.visibility === "private" ? Lock : Hash,
      label: titleOf(topic),
      run: () => {
        view.openTopic(topic.id);
      },
    }));
  if (isTopicLink(words)) {
    entries.push({
      key: "link",
      icon: Link,
      label: t.community.link.open,
      run: () => void openTopicLink(words),
    });
  } else if (words !== "") {
    entries.push({
      key: "search",
      icon: Search,
      label: t.paletteSearch(isolated(words)),
      run: () => {
        useSearch.getState().setTopic(null);
        useSearch.getState().setText(words);
        view.openSearch();
      },
    });
    if (!topics.some((topic) => folded(titleOf(topic)) === folded(words))) {
      entries.push({
        key: "join",
        icon: Plus,
        label: t.start.joinPublic(isolated(words)),
        run: () => void join(words),
      });
    }
  }
  const at = Math.min(chosen, Math.max(0, entries.length - 1));
  const run = (entry: Entry | undefined) => {
    if (entry === undefined) return;
    onClose();
    entry.run();
  };
  return (
    <div
      className="scrim scrim-top"
      onMouseDown={(event) => {
        if (event.target === event.currentTarget) onClose();
      }}
    >
      <div
        ref={box}
        className="palette"
        role="dialog"
        aria-modal="true"
        aria-label={t.paletteLabel}
        onKeyDown={(event) => {
          if (isComposing(event.nativeEvent)) return;
          if (box.current !== null) trapTab(event, box.current);
          if (event.key === "Escape") onClose();
          else if (event.key === "ArrowDown") setChosen((at + 1) % entries.length);
          else if (event.key === "ArrowUp") setChosen((at - 1 + entries.length) % entries.length);
          else if (event.key === "Enter") run(entries[at]);
          else return;
          event.preventDefault();
          event.stopPropagation();
        }}
      >
        <div className="palette-field">
          <Search size={18} strokeWidth={1.75} aria-hidden="true" />
          <input
            ref={field}
            role="combobox"
            aria-expanded="true"
            aria-controls="palette-list"
            aria-activedescendant={entries.length > 0 ? `palette-${String(at)}` : undefined}
            aria-label={t.paletteLabel}
            placeholder={t.palettePlaceholder}
            value={text}
            onPaste={onPastedSecret((secret, pasted) => {
              setText("");
              void receiveSecret(secret, pasted);
            })}
            onChange={(event) => {
              setText(event.target.value);
              setChosen(0);
            }}
            autoComplete="off"
          />
        </div>
        <ul id="palette-list" role="listbox" aria-label={t.paletteLabel}>
          {entries.map((entry, index) => (
            <li
              key={entry.key}
              id={`palette-${String(index)}`}
              role="option"
              aria-selected={index === at}
              className="row"
              onMouseDown={(event) => {
                event.preventDefault();
                run(entry);
              }}
            >
              <entry.icon size={16} strokeWidth={1.75} aria-hidden="true" />
              <bdi className="ellipsis grow">{entry.label}</bdi>
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}

async function join(words: string): Promise<void> {
  // After a failure here, Rust still refuses a secret as a name.
  const secret = await ipc.findSecret(words).catch(() => null);
  await (secret === null ? openByName(words, true) : receiveSecret(secret, words));
}
