// The search: in the topic on screen or everywhere, with what matched marked. Nothing of it leaves
// this device.
import { memo, useEffect, useRef } from "react";
import { Search, X } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button, IconButton, Scope } from "../../components/Button";
import { isComposing } from "../../components/focus";
import { Name } from "../../components/Name";
import { ErrorNotice } from "../../components/Notice";
import { PlainText } from "../../components/PlainText";
import { FilesLine } from "../../components/files/PostFiles";
import { AuthorKey } from "../../components/post/AuthorKey";
import { Doubtful } from "../../components/post/Doubtful";
import { TopicIcon } from "../../components/signs/TopicIcon";
import { TopicName } from "../../components/TopicName";
import { excerptOf } from "../../domain/excerpt";
import { langOf } from "../../domain/language";
import { isolated } from "../../domain/names";
import { textOf, writtenAt } from "../../domain/post";
import { clock, dayOf, shortDay } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { FoundView } from "../../ipc/bindings";
import { useIsPhone } from "../../stores/app/device";
import { goBack } from "../../stores/app/history";
import { showInContext } from "../../stores/posts/navigation";
import { useSearch } from "../../stores/posts/search";
import { useTopics, useTopicName } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import { BackButton } from "../shell/ListButton";

/** Opens the conversation at the post. It stays chosen for a return to the results. */
function open(found: FoundView): void {
  useSearch.getState().choose(found.event.id);
  showInContext(found.topic_id, found);
}

/** Opens the chosen result or the first, once the results are those of the text that was typed. */
async function openChosen(): Promise<void> {
  const { text, settle } = useSearch.getState();
  await settle();
  const { found, chosen, text: now } = useSearch.getState();
  const first = found.find((one) => one.event.id === chosen) ?? found[0];
  if (first !== undefined && now === text && useView.getState().screen === "search") open(first);
}

export function SearchView() {
  const t = useText();
  const search = useSearch();
  const here = useView((store) => store.topic);
  const hereName = useTopicName(here);
  const topics = useTopics((store) => store.topics);
  const hereTopic = topics.find((topic) => topic.id === here);
  const isPhone = useIsPhone();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  const { total } = search;
  const isAsked = search.text.trim() !== "";
  return (
    <section className="search" data-fields role="search" aria-label={t.search}>
      <h1 className="hidden-text">{t.search}</h1>
      <div className="search-head">
        {isPhone ? <BackButton onBack={goBack} /> : null}
        <div className="search-field">
          <Search size={16} strokeWidth={1.75} aria-hidden="true" />
          <input
            ref={field}
            value={search.text}
            placeholder={t.searchPlaceholder}
            aria-label={t.searchPlaceholder}
            maxLength={256}
            onChange={(event) => {
              search.setText(event.target.value, (event.nativeEvent as InputEvent).isComposing);
            }}
            onCompositionEnd={(event) => search.setText(event.currentTarget.value)}
            onKeyDown={(event) => {
              if (isComposing(event.nativeEvent)) return;
              if (event.key === "Escape") useView.getState().backToTopic();
              else if (event.key === "ArrowDown") search.step(1);
              else if (event.key === "ArrowUp") search.step(-1);
              else if (event.key === "Enter") void openChosen();
              else return;
              event.preventDefault();
              event.stopPropagation();
            }}
            autoComplete="off"
          />
          {search.text === "" ? null : (
            <IconButton
              icon={X}
              isSmall
              label={t.clear}
              onClick={() => {
                search.setText("");
                field.current?.focus();
              }}
            />
          )}
        </div>
        {isPhone ? null : (
          <IconButton
            icon={X}
            label={t.close}
            onClick={() => {
              useView.getState().backToTopic();
            }}
          />
        )}
      </div>
      <NodeNotice />
      <div className="search-scopes" role="group" aria-label={t.search}>
        <Scope isOn={search.topic === null} onChoose={() => search.setTopic(null)}>
          {t.allTopics}
        </Scope>
        {here === null ? null : (
          <Scope isOn={search.topic === here} onChoose={() => search.setTopic(here)}>
            {hereTopic === undefined ? null : <TopicIcon topic={hereTopic} size={14} />}
            <bdi>{hereName}</bdi>
          </Scope>
        )}
      </div>
      {search.error === null ? null : <ErrorNotice error={search.error} />}
      <p className="search-count" role="status">
        {isAsked && search.isAnswered && search.error === null
          ? total === null
            ? t.matches(search.found.length, false)
            : t.matches(total.count, total.isAll)
          : null}
      </p>
      {search.found.length > 0 ? (
        <div className="search-list">
          <ul>
            {search.found.map((found) => (
              <Found
                key={`${found.topic_id} ${found.event.id}`}
                found={found}
                isChosen={search.chosen === found.event.id}
              />
            ))}
          </ul>
          {search.hasMore ? (
            <div className="search-more">
              <Button onClick={() => void search.more()}>{t.showMore}</Button>
            </div>
          ) : null}
        </div>
      ) : search.isSearching || search.error !== null ? null : (
        <div className="empty">
          <h2 className="heading">
            {isAsked && search.isAnswered ? t.searchNothing(isolated(search.text)) : t.searchStart}
          </h2>
          <p>{isAsked && search.isAnswered ? t.searchNothingText : t.searchStartText}</p>
        </div>
      )}
    </section>
  );
}

type FoundProps = { found: FoundView; isChosen: boolean };

/** Not drawn anew for each letter that is typed above it. */
const Found = memo(function Found({ found, isChosen }: FoundProps) {
  const t = useText();
  const language = useLanguage();
  const at = writtenAt(found);
  const now = Date.now();
  const time = clock(at, language);
  const when =
    dayOf(at) === dayOf(now) ? t.todayAt(time) : `${shortDay(at, now, language)} ${time}`;
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isChosen) row.current?.scrollIntoView({ block: "nearest" });
  }, [isChosen]);
  return (
    <li ref={row}>
      <button
        type="button"
        className="found"
        aria-current={isChosen}
        onClick={() => {
          open(found);
        }}
      >
        <Avatar pubkey={found.event.pubkey} size={24} />
        <span className="found-body">
          <span className="found-head">
            <Name author={found.author} />
            <AuthorKey author={found.author} topic={found.topic_id} />
            <TopicName id={found.topic_id} name={found.topic} />
            <time dateTime={new Date(at).toISOString()}>{when}</time>
          </span>
          <Doubtful post={found} />
          <span className="found-text" dir="auto" lang={langOf(textOf(found), language)}>
            {excerptOf(textOf(found), found.matches).map((part, index) =>
              part.isMatch ? (
                <mark key={index}>{part.text}</mark>
              ) : (
                <span key={index}>
                  <PlainText text={part.text} />
                </span>
              ),
            )}
          </span>
          <FilesLine post={found} hasNames />
        </span>
      </button>
    </li>
  );
});
