//! Removes events from a topic.
//!
//! Owns the list of all rows that belong to an event, in every table. Must never decide which
//! events are removed.

use std::collections::BTreeSet;

use kukuri_domain::{
    EventId, SignedEvent, TopicId,
    event::{Meaning, has_words, is_post},
};
use rusqlite::{Connection, Params, params};

use super::{entries, index, late, marks::read_mark, reading::bytes_of, sizes};
use crate::{
    convert::{event_id, ids_column, position_of, tags_column, to_column},
    first_seen, sql,
};

/// Removes these events from a topic, with all rows that derive from them.
pub(super) fn remove(
    conn: &Connection,
    topic: TopicId,
    events: &[SignedEvent],
) -> rusqlite::Result<()> {
    let ids: Vec<EventId> = events.iter().map(SignedEvent::id).collect();
    let removal = Removal {
        conn,
        topic,
        ids: ids_column(&ids),
        events,
    };
    removal.forget()
}

/// Removes the rows that derive from an event's content. Its position in the topic and in its
/// thread stays.
pub(super) fn remove_content(
    conn: &Connection,
    topic: TopicId,
    event: &SignedEvent,
) -> rusqlite::Result<()> {
    let removal = Removal {
        conn,
        topic,
        ids: ids_column(&[event.id()]),
        events: std::slice::from_ref(event),
    };
    removal.forget_content()
}

/// A set of events that are removed together.
struct Removal<'a> {
    conn: &'a Connection,
    topic: TopicId,
    ids: String,
    events: &'a [SignedEvent],
}

const FORGET_ANSWERS: &str = "
    DELETE FROM answers
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)
    RETURNING root";

const FORGET_WAITING: &str = "
    DELETE FROM missing_roots
    WHERE topic = ?1 AND root IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)
        AND NOT EXISTS (SELECT 1 FROM answers a
            WHERE a.topic = missing_roots.topic AND a.root = missing_roots.root)";

// Replies whose root is removed become top-level posts.
const ORPHANED: &str = "
    UPDATE topic_events SET is_post = 1
    WHERE topic = ?1 AND (created_at, ms, id) IN (
        SELECT a.created_at, a.ms, a.id FROM json_each(?2) wanted
        CROSS JOIN answers a ON a.topic = ?1 AND a.root = unhex(wanted.value))";

const WAIT_AGAIN: &str = "
    INSERT OR IGNORE INTO missing_roots (topic, root)
    SELECT ?1, unhex(wanted.value) FROM json_each(?2) wanted
    WHERE EXISTS (SELECT 1 FROM answers a WHERE a.topic = ?1 AND a.root = unhex(wanted.value))";

const FORGET_REACTIONS: &str = "
    DELETE FROM reactions INDEXED BY reactions_by_id
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_EDITS: &str = "
    DELETE FROM edits INDEXED BY edits_by_id
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_QUOTES: &str = "
    DELETE FROM quotes INDEXED BY quotes_by_id
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_FILE_USES: &str = "
    DELETE FROM file_uses INDEXED BY file_uses_by_id
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_PHOTOS: &str = "
    DELETE FROM photos INDEXED BY photos_by_id
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_QUEUED: &str = "
    DELETE FROM erase_queue
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_SPARED: &str = "
    DELETE FROM spared_deletions
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_OWN: &str = "
    DELETE FROM own_events
    WHERE (topic, created_at, ms, id) IN (
        SELECT ?1, e.created_at, e.ms, e.id FROM json_each(?2) wanted
        CROSS JOIN events e ON e.id = unhex(wanted.value))";

const FORGET_RECEIPTS: &str = "
    DELETE FROM receipts
    WHERE (topic, created_at, ms, event) IN (
        SELECT ?1, e.created_at, e.ms, e.id FROM json_each(?2) wanted
        CROSS JOIN events e ON e.id = unhex(wanted.value))";

const FORGET_AUTHOR_POSTS: &str = "
    DELETE FROM author_posts
    WHERE (topic, author, created_at, ms, id) IN (
        SELECT ?1, e.author, e.created_at, e.ms, e.id FROM json_each(?2) wanted
        CROSS JOIN events e ON e.id = unhex(wanted.value))";

const FORGET_TOPIC_EVENTS: &str = "
    DELETE FROM topic_events
    WHERE (topic, created_at, ms, id) IN (
        SELECT ?1, e.created_at, e.ms, e.id FROM json_each(?2) wanted
        CROSS JOIN events e ON e.id = unhex(wanted.value))";

// Deletes the events, except those that another topic holds.
const FORGET_EVENTS: &str = "
    DELETE FROM events
    WHERE id IN (SELECT unhex(wanted.value) FROM json_each(?1) wanted)
        AND NOT EXISTS (
            SELECT 1 FROM topic_totals totals CROSS JOIN topic_events t
                ON t.topic = totals.topic AND t.created_at = events.created_at
                    AND t.ms = events.ms AND t.id = events.id)";

const FORGET_SLOT: &str = "
    DELETE FROM places
    WHERE topic = ?1 AND author = ?2 AND place = ?3 AND created_at = ?4 AND ms = ?5 AND id = ?6";

const FORGET_TAKEN_BACK: &str = "
    DELETE FROM taken_back
    WHERE (topic, target, author, at) IN (
        SELECT ?1, unhex(wanted.value), ?3, ?4 FROM json_each(?2) wanted)";

// Keeps the row while the target is stored, so that a deletion that is dated before its target goes
// on hiding it.
const FORGET_DELETION: &str = "
    DELETE FROM deletions
    WHERE (topic, target, author) IN (
            SELECT ?1, unhex(wanted.value), ?3 FROM json_each(?2) wanted)
        AND NOT EXISTS (SELECT 1 FROM taken_back b WHERE b.topic = deletions.topic
            AND b.target = deletions.target AND b.author = deletions.author)
        AND NOT EXISTS (
            SELECT 1 FROM events e CROSS JOIN topic_events t
                ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
            WHERE e.id = deletions.target)";

const FORGET_DELETIONS_OF: &str = "
    DELETE FROM deletions
    WHERE topic = ?1 AND target IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)
        AND NOT EXISTS (SELECT 1 FROM taken_back b WHERE b.topic = deletions.topic
            AND b.target = deletions.target AND b.author = deletions.author)";

const LESS: &str = "
    UPDATE topic_totals SET
        events = events - ?2, posts = posts - ?3, unread = unread - ?4,
        bytes = MAX(bytes - ?5, 0)
    WHERE topic = ?1";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[
    FORGET_ANSWERS,
    FORGET_WAITING,
    ORPHANED,
    WAIT_AGAIN,
    FORGET_REACTIONS,
    FORGET_EDITS,
    FORGET_QUOTES,
    FORGET_FILE_USES,
    FORGET_PHOTOS,
    FORGET_QUEUED,
    FORGET_SPARED,
    FORGET_OWN,
    FORGET_RECEIPTS,
    FORGET_AUTHOR_POSTS,
    FORGET_TOPIC_EVENTS,
    FORGET_EVENTS,
    FORGET_SLOT,
    FORGET_TAKEN_BACK,
    FORGET_DELETION,
    FORGET_DELETIONS_OF,
    LESS,
];

impl Removal<'_> {
    fn forget(&self) -> rusqlite::Result<()> {
        sizes::subtract(self.conn, self.topic, &self.ids)?;
        late::clear_removed(self.conn, self.topic, &self.ids)?;
        self.forget_content()?;
        self.forget_answers()?;
        self.of_topic(FORGET_QUOTES, &self.ids)?;
        self.of_topic(FORGET_PHOTOS, &self.ids)?;
        self.of_topic(FORGET_OWN, &self.ids)?;
        self.of_topic(FORGET_RECEIPTS, &self.ids)?;
        self.of_topic(FORGET_AUTHOR_POSTS, &self.ids)?;
        self.of_topic(FORGET_TOPIC_EVENTS, &self.ids)?;
        self.run(FORGET_EVENTS, [&self.ids])?;
        self.forget_endings()?;
        let authors = self.events.iter().map(SignedEvent::author);
        first_seen::forget_gone(self.conn, self.topic, authors.collect())?;
        self.count()
    }

    fn forget_content(&self) -> rusqlite::Result<()> {
        self.unindex()?;
        for entry in self.events.iter().filter_map(SignedEvent::entry) {
            entries::forget(self.conn, self.topic, &entry)?;
        }
        self.of_topic(FORGET_REACTIONS, &self.ids)?;
        self.of_topic(FORGET_EDITS, &self.ids)?;
        self.of_topic(FORGET_FILE_USES, &self.ids)?;
        self.of_topic(FORGET_SPARED, &self.ids)?;
        self.of_topic(FORGET_QUEUED, &self.ids)
    }

    fn run(&self, text: &str, values: impl Params) -> rusqlite::Result<()> {
        sql::execute(self.conn, text, values)?;
        Ok(())
    }

    /// Runs a statement whose parameters are the topic and these ids.
    fn of_topic(&self, text: &str, ids: &str) -> rusqlite::Result<()> {
        self.run(text, params![self.topic.0, ids])
    }

    fn posts(&self) -> impl Iterator<Item = &SignedEvent> {
        self.events.iter().filter(|event| is_post(event.kind()))
    }

    fn unindex(&self) -> rusqlite::Result<()> {
        let indexed = Vec::from_iter(self.events.iter().filter(|event| has_words(event.kind())));
        index::remove(self.conn, self.topic, &indexed)
    }

    fn forget_answers(&self) -> rusqlite::Result<()> {
        let values = params![self.topic.0, self.ids];
        let roots = sql::rows(self.conn, FORGET_ANSWERS, values, event_id)?;
        let roots: BTreeSet<EventId> = roots.into_iter().collect();
        if !roots.is_empty() {
            self.of_topic(FORGET_WAITING, &ids_column(&roots))?;
        }
        self.of_topic(ORPHANED, &self.ids)?;
        self.of_topic(WAIT_AGAIN, &self.ids)
    }

    /// Removes the rows about slots and deletions, both those that these events caused and those
    /// that name them.
    fn forget_endings(&self) -> rusqlite::Result<()> {
        for event in self.events {
            let (created_at, ms, id) = position_of(event.order());
            let topic = self.topic.0;
            let author = event.author().0;
            if let Some(slot) = event.slot() {
                let values = params![topic, author, slot, created_at, ms, id];
                self.run(FORGET_SLOT, values)?;
            } else if let Meaning::Deletion { targets } = event.meaning() {
                let at = to_column(event.order().at().0);
                let targets = ids_column(&targets);
                self.run(FORGET_TAKEN_BACK, params![topic, targets, author, at])?;
                self.run(FORGET_DELETION, params![topic, targets, author])?;
            }
        }
        self.of_topic(FORGET_DELETIONS_OF, &self.ids)
    }

    fn count(&self) -> rusqlite::Result<()> {
        let mark = read_mark(self.conn, self.topic)?;
        let unread = self.posts().filter(|event| Some(event.order()) > mark);
        let bytes = self.events.iter().map(|event| {
            let tags = tags_column(event.tags());
            bytes_of(event.kind(), tags.len(), event.content().len())
        });
        let values = params![
            self.topic.0,
            to_column(self.events.len() as u64),
            to_column(self.posts().count() as u64),
            to_column(unread.count() as u64),
            to_column(bytes.sum()),
        ];
        self.run(LESS, values)
    }
}
