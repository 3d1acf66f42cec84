// The entries of the topic on screen: a filter, the table, and how much of it was read.
import { useEffect, useMemo, useRef, useState } from "react";
import { Plus, Search, X } from "lucide-react";
import { Button, IconButton, Scope } from "../../components/Button";
import { isComposing, moveFocus } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import {
  beginningsOf,
  isGoneAt,
  visibleKey,
  KEY_BYTES_MAX,
  type EntryRow,
} from "../../domain/entry";
import { nextEnd } from "../../domain/entries";
import { isolated, titleOf } from "../../domain/names";
import { grouped } from "../../domain/time";
import { useText } from "../../i18n";
import type { AuthorView, TopicView } from "../../ipc/bindings";
import { useEntry } from "../../stores/entries/entry";
import { useEntries } from "../../stores/entries/entries";
import { useIsReadOnly } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { LimitNotice } from "../connection/LimitNotice";
import { Placeholders } from "../timeline/Placeholders";
import { EntryTable } from "./EntryTable";

const BEGINNINGS_MAX = 3;
/** The time, as far as it matters: from one end of a value, or of a day, to the next. */
function useNow(rows: readonly EntryRow[]): number {
  const [now, setNow] = useState(() => Date.now());
  const end = useMemo(
    () => Math.min(nextEnd(rows, now) ?? Infinity, new Date(now).setHours(24, 0, 0, 0)),
    [rows, now],
  );
  useEffect(() => {
    const timer = setTimeout(
      () => {
        setNow(Date.now());
      },
      Math.max(end - Date.now(), 0),
    );
    return () => {
      clearTimeout(timer);
    };
  }, [end, now]);
  return now;
}

export function EntriesView({ topic, own }: { topic: TopicView; own: AuthorView }) {
  const t = useText();
  const { id } = topic;
  const store = useEntries();
  const isReadOnly = useIsReadOnly(id);
  const chosen = useEntry((entry) => (entry.topic === id ? entry.key : null));
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    void useEntries.getState().open(id);
  }, [id]);
  const isHere = store.topic === id;
  const { list, filter, isGoneShown, error } = store;
  const isLoaded = isHere && store.isLoaded;
  const now = useNow(list.rows);
  const goneCount = useMemo(
    () => list.rows.reduce((count, row) => count + (isGoneAt(row, now) ? 1 : 0), 0),
    [list.rows, now],
  );
  const rows = useMemo(
    () =>
      isGoneShown || goneCount === 0 ? list.rows : list.rows.filter((row) => !isGoneAt(row, now)),
    [list.rows, isGoneShown, goneCount, now],
  );
  const add = () => {
    useView.getState().setOverlay({ kind: "entry", topic: id, key: filter, base: null });
  };
  const hasMore = list.next !== null;
  return (
    <section className="entries" data-fields aria-label={t.entriesTab}>
      <div className="entries-tools">
        <div className="search-field entries-filter">
          <Search size={16} strokeWidth={1.75} aria-hidden="true" />
          <input
            ref={field}
            value={filter}
            placeholder={t.entries.filter}
            aria-label={t.entries.filter}
            maxLength={KEY_BYTES_MAX}
            spellCheck={false}
            dir="auto"
            onChange={(event) => {
              store.setFilter(event.target.value);
            }}
            onKeyDown={(event) => {
              if (isComposing(event.nativeEvent)) return;
              if (event.key === "Escape" && filter !== "") store.setFilter("");
              else if (event.key === "ArrowDown" || event.key === "Enter") focusTable();
              else return;
              event.preventDefault();
              event.stopPropagation();
            }}
            autoComplete="off"
          />
          {filter === "" ? null : (
            <IconButton
              label={t.entries.clearFilter}
              onClick={() => {
                store.setFilter("");
                field.current?.focus();
              }}
            >
              <X size={14} strokeWidth={2} />
            </IconButton>
          )}
        </div>
        <Beginnings
          rows={rows}
          filter={list.filter}
          isComplete={!hasMore}
          onChoose={(beginning) => {
            store.setFilter(beginning);
            field.current?.focus();
          }}
        />
        {goneCount === 0 ? null : (
          <Scope isOn={isGoneShown} onChoose={() => store.showGone(!isGoneShown)}>
            {" "}
            {t.entries.goneShown(goneCount)}
          </Scope>
        )}
        <span className="grow" />
        {isReadOnly ? null : (
          <Button
            look="main"
            icon={<Plus size={14} strokeWidth={2} aria-hidden="true" />}
            onClick={add}
          >
            {t.entries.add}
          </Button>
        )}
      </div>
      {topic.limits === undefined ? null : (
        <div className="entries-error">
          <LimitNotice topic={topic} />
        </div>
      )}
      {error === null || !isHere ? null : (
        <div className="entries-error">
          <ErrorNotice
            error={error}
            title={t.entries.readFailed}
            actions={
              <Button size="small" onClick={() => void store.retry()}>
                {t.tryAgain}
              </Button>
            }
          />
        </div>
      )}
      {!isLoaded ? (
        <Placeholders isShown={error === null} />
      ) : rows.length === 0 && !hasMore ? (
        <Nothing name={titleOf(topic)} filter={list.filter} onAdd={isReadOnly ? null : add} />
      ) : (
        <EntryTable
          key={`${id}\n${list.filter}`}
          topic={id}
          own={own.pubkey}
          rows={rows}
          hasMore={hasMore}
          now={now}
          isAlone={topic.neighbours === 0}
          chosen={chosen}
          onFilter={() => field.current?.focus()}
        />
      )}
      <footer className="entries-foot">
        <span className="grow" role="status">
          {!isLoaded
            ? ""
            : hasMore
              ? t.entries.keysSoFar(list.rows.length)
              : [t.entries.keys(list.rows.length), goneCount > 0 ? t.entries.gone(goneCount) : ""]
                  .filter((part) => part !== "")
                  .join(t.entries.between)}
        </span>
        {topic.in_step.length === 0 ? null : (
          <span className="entries-same">
            <StatusIcon kind="done" />
            {t.entries.sameAs(topic.in_step.length)}
          </span>
        )}
      </footer>
    </section>
  );
}

/** To the row that is reached by Tab. */
export function focusTable(): void {
  moveFocus(document.querySelector<HTMLElement>('.entry-row[tabindex="0"]'));
}

type BeginningsProps = {
  rows: readonly EntryRow[];
  filter: string;
  isComplete: boolean;
  onChoose: (beginning: string) => void;
};

/** The beginnings that most keys share. How many have one is only known of keys that were read. */
function Beginnings({ rows, filter, isComplete, onChoose }: BeginningsProps) {
  const t = useText();
  const beginnings = useMemo(() => beginningsOf(rows, filter, BEGINNINGS_MAX), [rows, filter]);
  if (beginnings.length === 0) return null;
  return (
    <ul className="entries-beginnings">
      {beginnings.map(({ beginning, count }) => (
        <li key={beginning}>
          <button
            type="button"
            className="chip chip-neutral"
            onClick={() => {
              onChoose(beginning);
            }}
          >
            <bdi className="ellipsis">{visibleKey(beginning)}</bdi>
            {isComplete ? (
              <>
                {" "}
                <span aria-hidden="true">{grouped(count)}</span>
                <span className="hidden-text">{t.entries.keys(count)}</span>
              </>
            ) : null}
          </button>
        </li>
      ))}
    </ul>
  );
}

type NothingProps = { name: string; filter: string; onAdd: (() => void) | null };

function Nothing({ name, filter, onAdd }: NothingProps) {
  const t = useText();
  const isFiltered = filter !== "";
  return (
    <div className="empty">
      <h2 className="heading">
        {isFiltered
          ? t.entries.nothingTitle(isolated(visibleKey(filter)))
          : t.entries.emptyTitle(isolated(name))}
      </h2>
      <p>{isFiltered ? t.entries.nothingText : t.entries.emptyText}</p>
      <div className="empty-actions">
        {isFiltered ? (
          <Button
            onClick={() => {
              useEntries.getState().setFilter("");
            }}
          >
            {t.entries.clearFilter}
          </Button>
        ) : onAdd === null ? null : (
          <Button onClick={onAdd}>{t.entries.addFirst}</Button>
        )}
      </div>
    </div>
  );
}
