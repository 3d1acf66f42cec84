//! The port `EventStore`: its queries, and its changes as handed to the writer.
//!
//! Owns the SQL that reads events. Each method goes to a reader's thread once, whatever it asks for
//! there: the way takes longer than most statements.

use std::{
    collections::BTreeSet,
    ops::{Range, RangeInclusive},
};

use kukuri_application::{
    ports::{
        BookmarkNote, COMPLETE_SHOWN_MAX, Commit, EntryPage, EventStore, Found, InboxItem, Origin,
        Page, PostState, ReconcileError, StoreError, StoredBookmark, StoredEntry, StoredEvent,
        StoredPost, StoredProfile, TopicSummary,
    },
    sync_set::{Step, SyncSet},
};
use kukuri_domain::{
    AuthorId, EntryKey, EventId, EventOrder, Hlc, PeerId, SignedEvent, TopicId, UnixMs,
    VerifiedEvent, event::Profile, search::SearchQuery, wire::SetSummary,
};
use rusqlite::{Connection, Row, params};
use tokio::sync::watch;

use crate::{
    bookmarks,
    convert::{author_id, event_id, event_order, ids_column, number, place_of, stored_event},
    database::Database,
    edits, entries,
    expiry::{self, is_there},
    inbox,
    posts::{self, View},
    sql,
    writer::{Write, Written},
};

// The joins are written as CROSS JOIN where the order matters: SQLite then keeps it. Without
// statistics it might walk a whole topic to find two ids.

/// Whether the event in `e`, `t` and `o` is live at a time. See `EventStore::get_live`.
macro_rules! is_live {
    ($now:literal) => {
        concat!(
            "(t.until IS NULL OR (t.until > ",
            $now,
            " AND NOT (o.id IS NOT NULL AND NOT t.keyed AND e.kind <> 5 AND EXISTS (
                SELECT 1 FROM taken_back b
                WHERE b.topic = t.topic AND b.target = t.id AND b.author = e.author
                    AND b.at >= t.created_at * 1000 + t.ms))))"
        )
    };
}

const NEWEST: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    LEFT JOIN own_events o ON o.topic = t.topic AND o.id = t.id
    WHERE t.topic = ?1 AND ",
    is_live!("?3"),
    "
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC
    LIMIT ?2"
);

const NEWEST_BEFORE: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    LEFT JOIN own_events o ON o.topic = t.topic AND o.id = t.id
    WHERE t.topic = ?1 AND (t.created_at, t.ms, t.id) < (?4, ?5, ?6) AND ",
    is_live!("?3"),
    "
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC
    LIMIT ?2"
);

/// The events of a topic with the ids in a list.
macro_rules! by_ids {
    () => {
        "
    SELECT e.*, o.sent_to, o.held_by
    FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    LEFT JOIN own_events o ON o.topic = t.topic AND o.id = t.id"
    };
}

const GET: &str = by_ids!();

const GET_LIVE: &str = concat!(by_ids!(), " WHERE ", is_live!("?3"));

const HELD: &str = "
    SELECT e.id
    FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id";

// Muted authors are left out of the two that follow.

const LAST_POST: &str = concat!(
    "
    SELECT t.created_at, t.ms, t.id
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.is_post AND e.author NOT IN (SELECT author FROM muted) AND ",
    is_there!("e.", "t.", "?2"),
    "
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC
    LIMIT 1"
);

// The counter knows no authors: the reader's and the muted ones' are subtracted.
const TOTALS: &str = "
    SELECT s.events, s.posts, s.bytes, s.horizon, s.unread
        - (SELECT COUNT(*) FROM author_posts p
            WHERE p.topic = s.topic AND p.author = ?2
                AND (p.created_at, p.ms, p.id) > (s.read_at, s.read_ms, s.read_id))
        - (SELECT COUNT(*) FROM muted m CROSS JOIN author_posts p
            ON p.topic = s.topic AND p.author = m.author
                AND (p.created_at, p.ms, p.id) > (s.read_at, s.read_ms, s.read_id)
            WHERE m.author <> ?2)
    FROM topic_totals s
    WHERE s.topic = ?1";

const COUNT: &str = "SELECT events FROM topic_totals WHERE topic = ?1";

const READ_MARKS: &str =
    "SELECT read_at, read_ms, read_id, topic FROM topic_totals WHERE read_at >= 0";

const MUTED: &str = "SELECT author FROM muted ORDER BY author";

const AUTHORS_WITHIN: &str = "
    SELECT DISTINCT author FROM author_posts
    WHERE topic = ?1 AND author BETWEEN ?2 AND ?3
    ORDER BY author
    LIMIT ?4";

const UNSENT: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by
    FROM own_events o INDEXED BY own_events_unsent
    CROSS JOIN events e ON e.id = o.id
    CROSS JOIN topic_events t
        ON t.topic = o.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE o.topic = ?1 AND o.sent_to = 0 AND ",
    is_live!("?3"),
    "
    ORDER BY e.created_at, e.ms, e.id
    LIMIT ?2"
);

#[async_trait::async_trait]
impl EventStore for Database {
    async fn commit(
        &self,
        topic: TopicId,
        events: Vec<VerifiedEvent>,
        origin: Origin,
    ) -> Result<Vec<Commit>, StoreError> {
        let received_at = self.clock.now().unix;
        match self
            .write(Write::Commit {
                topic,
                events,
                origin,
                received_at,
            })
            .await?
        {
            Written::Commits(commits) => Ok(commits),
            _ => unreachable!("a commit is answered by commits"),
        }
    }

    async fn newest(
        &self,
        topic: TopicId,
        limit: u32,
        before: Option<EventOrder>,
    ) -> Result<Vec<StoredEvent>, StoreError> {
        let now = self.now();
        self.read(move |conn| match before.map(place_of) {
            None => sql::rows(conn, NEWEST, params![topic.0, limit, now], stored_event),
            Some((created_at, ms, id)) => {
                let values = params![topic.0, limit, now, created_at, ms, id];
                sql::rows(conn, NEWEST_BEFORE, values, stored_event)
            }
        })
        .await
    }

    async fn get(&self, topic: TopicId, ids: Vec<EventId>) -> Result<Vec<StoredEvent>, StoreError> {
        let ids: BTreeSet<EventId> = ids.into_iter().collect();
        self.read(move |conn| {
            let values = params![topic.0, ids_column(&ids)];
            sql::rows(conn, GET, values, stored_event)
        })
        .await
    }

    async fn get_live(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<StoredEvent>, StoreError> {
        let ids: BTreeSet<EventId> = ids.into_iter().collect();
        let now = self.now();
        self.read(move |conn| {
            let values = params![topic.0, ids_column(&ids), now];
            sql::rows(conn, GET_LIVE, values, stored_event)
        })
        .await
    }

    async fn missing(
        &self,
        topic: TopicId,
        mut ids: Vec<EventId>,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(move |conn| {
            let held = sql::rows(conn, HELD, params![topic.0, ids_column(&ids)], event_id)?;
            let held: BTreeSet<EventId> = held.into_iter().collect();
            ids.retain(|id| !held.contains(id));
            Ok(ids)
        })
        .await
    }

    async fn count(&self, topic: TopicId) -> Result<u64, StoreError> {
        let count =
            move |conn: &Connection| sql::first(conn, COUNT, [topic.0], |row| number(row, 0));
        Ok(self.read(count).await?.unwrap_or(0))
    }

    async fn note_sent(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        neighbours: u32,
    ) -> Result<(), StoreError> {
        // A broadcast that reached nobody tells nothing about an earlier one.
        if neighbours == 0 || ids.is_empty() {
            return Ok(());
        }
        self.write(Write::Sent {
            topic,
            ids,
            neighbours,
        })
        .await
        .map(drop)
    }

    async fn note_held(
        &self,
        topic: TopicId,
        peer: PeerId,
        ids: Vec<EventId>,
    ) -> Result<Vec<(EventId, PostState)>, StoreError> {
        match self.write(Write::Held { topic, peer, ids }).await? {
            Written::Grown(grown) => Ok(grown),
            _ => unreachable!("holders are answered by what grew"),
        }
    }

    async fn unsent(&self, topic: TopicId, limit: u32) -> Result<Vec<StoredEvent>, StoreError> {
        let now = self.now();
        self.read(move |conn| sql::rows(conn, UNSENT, params![topic.0, limit, now], stored_event))
            .await
    }

    async fn posts(
        &self,
        topic: TopicId,
        page: Page,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.page(conn, &page)).await
    }

    async fn thread(
        &self,
        topic: TopicId,
        root: EventId,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.thread(conn, root, limit)).await
    }

    async fn posts_by_id(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        let ids = ids.into_iter().collect();
        self.read(move |conn| view.of_ids(conn, &ids)).await
    }

    async fn posts_within(
        &self,
        topic: TopicId,
        ids: RangeInclusive<EventId>,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.within(conn, &ids, limit)).await
    }

    async fn targets_of(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(move |conn| posts::targets(conn, topic, &ids))
            .await
    }

    async fn edits_of(&self, topic: TopicId, post: EventId) -> Result<Vec<EventId>, StoreError> {
        let now = self.now();
        self.read(move |conn| edits::edits_of(conn, topic, post, now))
            .await
    }

    async fn profile(&self, author: AuthorId) -> Result<Option<StoredProfile>, StoreError> {
        self.read(move |conn| sql::first(conn, posts::PROFILE, [author.0], posts::profile))
            .await
    }

    async fn profile_in(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<StoredProfile>, StoreError> {
        let told = [author.0, topic.0];
        self.read(move |conn| sql::first(conn, posts::PROFILE_IN, told, posts::profile))
            .await
    }

    async fn note_profile(
        &self,
        author: AuthorId,
        profile: Profile,
        at: UnixMs,
    ) -> Result<(), StoreError> {
        let told = Write::Profile {
            author,
            profile,
            at,
        };
        self.write(told).await.map(drop)
    }

    async fn names(&self, limit: u32) -> Result<Vec<(AuthorId, String)>, StoreError> {
        self.read(move |conn| posts::all_names(conn, limit)).await
    }

    async fn authors_within(
        &self,
        topic: TopicId,
        keys: RangeInclusive<AuthorId>,
        limit: u32,
    ) -> Result<Vec<AuthorId>, StoreError> {
        self.read(move |conn| {
            let values = params![topic.0, keys.start().0, keys.end().0, limit];
            sql::rows(conn, AUTHORS_WITHIN, values, author_id)
        })
        .await
    }

    async fn search(
        &self,
        topics: Vec<TopicId>,
        query: SearchQuery,
        limit: u32,
        before: Option<EventOrder>,
        reader: AuthorId,
    ) -> Result<Vec<Found>, StoreError> {
        self.find(topics, query, limit, before, reader).await
    }

    async fn inbox(
        &self,
        topics: Vec<TopicId>,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<InboxItem>, StoreError> {
        let topics = BTreeSet::from_iter(topics);
        let wanted = inbox::Wanted {
            reader,
            limit,
            before,
            now: self.now(),
        };
        self.read(move |conn| inbox::inbox(conn, &topics, wanted))
            .await
    }

    async fn summary(&self, topic: TopicId, reader: AuthorId) -> Result<TopicSummary, StoreError> {
        let (bytes_max, now) = (self.topic_bytes_max, self.now());
        let mut summary = self
            .read(move |conn| summary(conn, topic, reader, now))
            .await?;
        summary.bytes_max = bytes_max;
        Ok(summary)
    }

    async fn mark_read(&self, topic: TopicId, up_to: EventOrder) -> Result<(), StoreError> {
        self.write(Write::Read { topic, up_to }).await.map(drop)
    }

    async fn read_marks(&self) -> Result<Vec<(TopicId, EventOrder)>, StoreError> {
        let mark = |row: &Row<'_>| Ok((TopicId(row.get(3)?), event_order(row)?));
        self.read(move |conn| sql::rows(conn, READ_MARKS, [], mark))
            .await
    }

    async fn note_bookmark(&self, note: BookmarkNote) -> Result<bool, StoreError> {
        match self.write(Write::Bookmark(note)).await? {
            Written::Changed(changed) => Ok(changed),
            _ => unreachable!("a bookmark is answered by whether it changed anything"),
        }
    }

    async fn bookmark_notes(&self) -> Result<Vec<BookmarkNote>, StoreError> {
        self.read(bookmarks::notes).await
    }

    async fn bookmarks(
        &self,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<StoredBookmark>, StoreError> {
        let now = self.now();
        self.read(move |conn| bookmarks::page(conn, reader, limit, before, now))
            .await
    }

    async fn mute(&self, author: AuthorId) -> Result<bool, StoreError> {
        self.set_muted(author, true).await
    }

    async fn unmute(&self, author: AuthorId) -> Result<bool, StoreError> {
        self.set_muted(author, false).await
    }

    async fn muted(&self) -> Result<Vec<AuthorId>, StoreError> {
        self.read(|conn| sql::rows(conn, MUTED, [], author_id))
            .await
    }

    async fn horizon(&self, topic: TopicId) -> Result<watch::Receiver<UnixMs>, StoreError> {
        self.check_open()?;
        Ok(self.sets.watch_horizon(topic))
    }

    async fn set_summary(
        &self,
        topic: TopicId,
        cut: UnixMs,
        since: UnixMs,
    ) -> Result<SetSummary, StoreError> {
        let look = move |set: &SyncSet| set.summary(cut, since);
        match self.sets.look_at_once(topic, look) {
            Some(summary) => Ok(summary),
            None => self.with_set(topic, look).await,
        }
    }

    async fn reconcile(
        &self,
        topic: TopicId,
        since: UnixMs,
        answer: Option<Vec<u8>>,
    ) -> Result<Step, ReconcileError> {
        let step = move |set: &SyncSet| set.step(since, answer.as_deref());
        Ok(self.with_set(topic, step).await??)
    }

    async fn reconcile_answer(
        &self,
        topic: TopicId,
        since: UnixMs,
        message: Vec<u8>,
    ) -> Result<Vec<u8>, ReconcileError> {
        let answer = move |set: &SyncSet| set.respond(since, &message);
        Ok(self.with_set(topic, answer).await??)
    }

    async fn note_complete(
        &self,
        topic: TopicId,
        peer: PeerId,
        written: Range<UnixMs>,
    ) -> Result<Vec<(EventId, PostState)>, StoreError> {
        let complete = Write::Complete {
            topic,
            peer,
            written,
        };
        match self.write(complete).await? {
            Written::Grown(mut grown) => {
                grown.truncate(COMPLETE_SHOWN_MAX);
                Ok(grown)
            }
            _ => unreachable!("holders are answered by what grew"),
        }
    }

    async fn entries(
        &self,
        topic: TopicId,
        page: EntryPage,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        let now = self.now();
        self.read(move |conn| entries::page(conn, topic, &page, now))
            .await
    }

    async fn entries_of(
        &self,
        topic: TopicId,
        keys: Vec<EntryKey>,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read(move |conn| entries::of_keys(conn, topic, &keys))
            .await
    }

    async fn entry_writes(
        &self,
        topic: TopicId,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read(move |conn| entries::writes(conn, topic, &key, limit))
            .await
    }

    async fn entry_clock(&self, topic: TopicId) -> Result<Hlc, StoreError> {
        match self.entry_clocks.get(&topic) {
            Some(clock) => Ok(clock),
            None => self.read(move |conn| entries::clock(conn, topic)).await,
        }
    }

    async fn withdraw_entries(
        &self,
        topic: TopicId,
        after: UnixMs,
    ) -> Result<Vec<(SignedEvent, bool)>, StoreError> {
        match self.write(Write::Withdraw { topic, after }).await? {
            Written::Withdrawn(events) => Ok(events),
            _ => unreachable!("a withdrawal is answered by what went"),
        }
    }

    async fn close(&self) -> Result<(), StoreError> {
        self.shut().await
    }
}

/// See `EventStore::summary`. The ceiling is not in the file.
fn summary(
    conn: &Connection,
    topic: TopicId,
    reader: AuthorId,
    now: i64,
) -> rusqlite::Result<TopicSummary> {
    let totals = |row: &Row<'_>| {
        Ok(TopicSummary {
            events: number(row, 0)?,
            posts: number(row, 1)?,
            unread: number(row, 4)?,
            bytes: number(row, 2)?,
            bytes_max: None,
            horizon: UnixMs(number(row, 3)?),
            last_post_at: None,
        })
    };
    let Some(mut summary) = sql::first(conn, TOTALS, params![topic.0, reader.0], totals)? else {
        return Ok(TopicSummary::default());
    };
    let last = sql::first(conn, LAST_POST, params![topic.0, now], event_order)?;
    summary.last_post_at = last.map(|order| order.at());
    let expired = |row: &Row<'_>| Ok((number(row, 0)?, number(row, 1)?));
    let values = params![topic.0, now, reader.0];
    let (posts, unread) = sql::first(conn, expiry::COUNTED, values, expired)?.unwrap_or((0, 0));
    // Each is as of another moment.
    summary.posts = summary.posts.saturating_sub(posts);
    summary.unread = summary.unread.saturating_sub(unread);
    Ok(summary)
}

impl Database {
    fn view(&self, topic: TopicId, reader: AuthorId) -> View {
        View {
            topic,
            reader,
            now: self.now(),
        }
    }

    async fn set_muted(&self, author: AuthorId, is_muted: bool) -> Result<bool, StoreError> {
        match self.write(Write::Mute { author, is_muted }).await? {
            Written::Changed(changed) => Ok(changed),
            _ => unreachable!("muting is answered by whether it changed anything"),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use kukuri_application::testing::clock::ManualClock;

    use super::*;
    use crate::{database::OpenOptions, quotes, search, sets, writer};

    /// No statement may walk through a table: with a million events that takes a second.
    #[tokio::test]
    async fn every_query_is_answered_by_an_index() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let clock = Arc::new(ManualClock::default());
        let path = home.path().join("kukuri.db");
        let db = Database::open(&path, OpenOptions::default(), clock)
            .await
            .expect("opens");
        let queries = [
            NEWEST,
            NEWEST_BEFORE,
            sets::MEMBERS,
            GET,
            GET_LIVE,
            HELD,
            COUNT,
            expiry::COUNTED,
            UNSENT,
            posts::POSTS,
            posts::POSTS_OF_AUTHOR,
            posts::THREAD,
            posts::BY_ID,
            posts::WITHIN,
            posts::NAMES,
            posts::ANSWERS,
            posts::REACTIONS,
            posts::REACTED,
            posts::TARGETS,
            edits::EDITED,
            edits::EDITS_OF,
            posts::PROFILE,
            posts::PROFILE_IN,
            posts::ALL_NAMES,
            entries::PAGE,
            entries::OF_KEYS,
            entries::WRITES,
            entries::CLOCK,
            LAST_POST,
            TOTALS,
            MUTED,
            bookmarks::KEPT,
            bookmarks::SINCE,
            quotes::TOPICS,
            quotes::IS_MUTED,
            quotes::DELETED,
            inbox::QUOTES,
            inbox::ANSWERS,
            inbox::REACTIONS,
            inbox::OWN,
            search::TAIL,
            search::INDEXED,
            search::EDITED,
            search::WAITING,
        ];
        for sql in queries.into_iter().chain(writer::queries()) {
            let plan = format!("EXPLAIN QUERY PLAN {sql}");
            let steps = db.read(move |conn| {
                let mut statement = conn.prepare(&plan)?;
                // Its parameters have no values.
                let steps = statement.raw_query().mapped(|row| row.get("detail"));
                steps.collect::<rusqlite::Result<Vec<String>>>()
            });
            let steps = steps.await.expect("a plan");
            // The totals of topics are as few as topics are.
            // `wanted` is a list given by the caller; the index of terms is asked by terms (M).
            // The few authors that are muted are gone through as a whole.
            let walks = |step: &&String| {
                step.starts_with("SCAN")
                    && !step.contains("wanted")
                    && !step.contains(":M1<")
                    && !step.contains("muted")
                    && !step.contains("SCAN m")
                    && !step.contains("SCAN totals")
                    // Answers of one thread, counted up to a limit.
                    && !step.contains("(subquery")
                    && *step != "SCAN CONSTANT ROW"
                    // What one author wrote, up to a limit, and a page of answers to that.
                    && !["SCAN threads", "SCAN w", "SCAN n"].contains(&step.as_str())
            };
            assert_eq!(steps.iter().find(walks), None, "{sql}\n{steps:#?}");
            // All of a topic is as much as a scan, unless a page of it is asked for; totals have one
            // row for each, and the index of what is unsent has little.
            let walks_topic = |step: &&String| {
                step.ends_with("(topic=?)")
                    && !sql.contains("LIMIT")
                    && !sql.contains("topic_totals")
                    && !step.contains("own_events_unsent")
            };
            assert_eq!(steps.iter().find(walks_topic), None, "{sql}\n{steps:#?}");
            let sorts = steps.iter().any(|step| step.contains("TEMP B-TREE"));
            let may_sort = [UNSENT, inbox::ANSWERS, inbox::REACTIONS].contains(&sql);
            assert_eq!(sorts, may_sort, "{sql}\n{steps:#?}");
        }
    }
}
