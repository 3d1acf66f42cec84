//! Updates the reader's view when events arrive or an author is muted.
//!
//! Owns a topic's counters, which change in the transaction of the events that they count, and the
//! queue of the search index. Must never count an event twice, so it receives only events that are
//! new in their topic.

use std::collections::BTreeMap;

use kukuri_domain::{
    Attachment, AuthorId, EventOrder, TopicId,
    entry::Hlc,
    event::{Meaning, has_words, is_post},
};
use rusqlite::{Connection, Row, params};

use super::{
    conversation::{self, Reference},
    events::Candidate,
    late,
    marks::MarksBefore,
    membership::time,
    quotes,
};
use crate::{
    convert::{event_order, position_of, to_column},
    erasing::is_erased,
    files::{self, has_file_tag},
    sql,
};

/// The amounts by which a topic grew in one batch.
#[derive(Default)]
pub(super) struct Gain {
    events: i64,
    posts: i64,
    unread: i64,
    bytes: i64,
    /// The greatest clock of its entries.
    clock: Option<Hlc>,
}

/// The overhead of an event beside its texts: its row, its index entries and their slack. It is
/// calibrated so that the estimate for 100,000 posts of 300 bytes matches their file. A post's text
/// counts twice, because the search index holds it too.
const ROW_BYTES: usize = 512;

/// Estimates the bytes that an event takes in the file.
pub(super) fn bytes_of(kind: u16, tags: usize, content: usize) -> u64 {
    (ROW_BYTES + tags + content * (1 + usize::from(is_post(kind)))) as u64
}

/// A topic's totals after a batch.
pub(super) struct Total {
    pub(super) topic: TopicId,
    /// The bytes that count towards the quota.
    pub(super) bytes: u64,
    /// The greatest logical timestamp of all its entries, if the batch had any entries.
    pub(super) clock: Option<Hlc>,
}

impl Total {
    /// Reads the totals from a row that has the size, `entry_ms` and `entry_counter`.
    pub(super) fn of(topic: TopicId, row: &Row<'_>) -> rusqlite::Result<Self> {
        let bytes: i64 = row.get(0)?;
        let clock = Hlc {
            ms: time(row, 1)?.0,
            counter: row.get(2)?,
        };
        Ok(Self {
            topic,
            // SQLite has only signed numbers. A sum of lengths is never below zero.
            bytes: u64::try_from(bytes).unwrap_or(0),
            clock: Some(clock),
        })
    }
}

/// Records new posts for their author's pages and for the search index, and the references of new
/// events. `bytes` has the size of each event. Returns how much each topic grew.
pub(super) fn record_new(
    conn: &Connection,
    fresh: &[&Candidate<'_>],
    bytes: &[u64],
    marks: &MarksBefore,
) -> rusqlite::Result<BTreeMap<TopicId, Gain>> {
    let posts: Vec<_> = fresh.iter().filter(|c| is_post(c.event.kind())).collect();
    insert_author_posts(conn, &posts)?;
    insert_unindexed(conn, fresh)?;
    for post in &posts {
        quotes::record(conn, post.topic, post.event.order(), post.event.quote())?;
    }
    record_said(conn, fresh, &posts)?;
    let mut gains: BTreeMap<TopicId, Gain> = BTreeMap::new();
    for (new, bytes) in fresh.iter().zip(bytes) {
        let gain = gains.entry(new.topic).or_default();
        gain.events += 1;
        gain.bytes = gain.bytes.saturating_add(to_column(*bytes));
        gain.clock = gain.clock.max(new.event.entry().map(|e| e.rank.clock));
        if is_post(new.event.kind()) {
            gain.posts += 1;
            gain.unread += i64::from(Some(new.event.order()) > marks[&new.topic]);
        }
    }
    Ok(gains)
}

/// Adds the gains to the topics' totals, and returns the new totals.
pub(super) fn count(
    conn: &Connection,
    gains: BTreeMap<TopicId, Gain>,
) -> rusqlite::Result<Vec<Total>> {
    let mut totals = Vec::with_capacity(gains.len());
    for (topic, gain) in gains {
        let clock = gain.clock.unwrap_or_default();
        let values = params![
            topic.0,
            gain.events,
            gain.posts,
            gain.unread,
            gain.bytes,
            to_column(clock.ms),
            clock.counter,
        ];
        sql::execute(conn, GAIN, values)?;
        let gained = sql::first(conn, TOTAL, [topic.0], |row| Total::of(topic, row))?;
        totals.extend(gained.map(|total| Total {
            clock: total.clock.filter(|_| gain.clock.is_some()),
            ..total
        }));
    }
    Ok(totals)
}

/// Records the replies, edits, reactions, deletions and profiles among the new events.
fn record_said(
    conn: &Connection,
    fresh: &[&Candidate<'_>],
    posts: &[&&Candidate<'_>],
) -> rusqlite::Result<()> {
    let references = fresh.iter().map(|new| Reference {
        topic: new.topic,
        author: new.event.author(),
        order: new.event.order(),
        meaning: new.event.meaning(),
    });
    let says_something = |reference: &Reference<'_>| {
        use Meaning::{Endpoint, Other, Post};
        !matches!(
            reference.meaning,
            Post { reply: None } | Endpoint(_) | Meaning::Entry(_) | Meaning::Invitation(_) | Other
        )
    };
    let references: Vec<Reference<'_>> = references.filter(says_something).collect();
    let posts: Vec<_> = posts.iter().map(|c| (c.topic, c.event.id())).collect();
    if references.is_empty() && posts.is_empty() {
        return Ok(());
    }
    conversation::record(conn, &references, &posts)
}

const GAIN: &str = "
    INSERT INTO topic_totals (topic, events, posts, unread, bytes, entry_ms, entry_counter)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
    ON CONFLICT (topic) DO UPDATE SET
        events = events + excluded.events,
        posts = posts + excluded.posts,
        unread = unread + excluded.unread,
        bytes = bytes + excluded.bytes,
        entry_ms = max(entry_ms, excluded.entry_ms),
        entry_counter = CASE
            WHEN (excluded.entry_ms, excluded.entry_counter) > (entry_ms, entry_counter)
            THEN excluded.entry_counter ELSE entry_counter END";

// A separate query, because for `RETURNING` SQLite would create a temporary table in each commit.
const TOTAL: &str = "
    SELECT bytes - current_bytes - spared_bytes, entry_ms, entry_counter
    FROM topic_totals WHERE topic = ?1";

const INSERT_AUTHOR_POST: &str = "
    INSERT OR FAIL INTO author_posts (topic, author, created_at, ms, id)
    VALUES (?1, ?2, ?3, ?4, ?5)";

fn insert_author_posts(conn: &Connection, posts: &[&&Candidate<'_>]) -> rusqlite::Result<()> {
    let mut insert = conn.prepare_cached(INSERT_AUTHOR_POST)?;
    for post in posts {
        let (created_at, ms, id) = position_of(post.event.order());
        insert.execute(params![
            post.topic.0,
            post.event.author().0,
            created_at,
            ms,
            id
        ])?;
    }
    Ok(())
}

const INSERT_UNINDEXED: &str = "INSERT OR FAIL INTO unindexed (topic, id) VALUES (?1, ?2)";

fn insert_unindexed(conn: &Connection, fresh: &[&Candidate<'_>]) -> rusqlite::Result<()> {
    let mut insert = conn.prepare_cached(INSERT_UNINDEXED)?;
    for new in fresh.iter().filter(|c| has_words(c.event.kind())) {
        insert.execute([new.topic.0, new.event.id().0])?;
    }
    Ok(())
}

/// Mutes an author or shows it again; returns whether that changed anything.
pub(super) fn set_muted(
    conn: &Connection,
    author: &AuthorId,
    is_muted: bool,
) -> rusqlite::Result<bool> {
    let text = if is_muted {
        "INSERT OR IGNORE INTO muted (author) VALUES (?1)"
    } else {
        "DELETE FROM muted WHERE author = ?1"
    };
    let has_changed = sql::execute(conn, text, [author.0])? > 0;
    if has_changed && is_muted {
        late::clear_author(conn, *author)?;
    }
    Ok(has_changed)
}

/// A post or an edit that waits for the search index.
pub(super) struct Waiting {
    pub(super) seq: i64,
    pub(super) topic: TopicId,
    pub(super) order: EventOrder,
    pub(super) kind: u16,
    pub(super) content: String,
    pub(super) files: Vec<Attachment>,
    /// Its position, if the index has it already and lacks only the terms of its loose spelling.
    pub(super) indexed_at: Option<i64>,
}

const WAITING: &str = concat!(
    "
    SELECT e.created_at, e.ms, e.id, e.kind, e.content, u.topic, u.seq, ",
    has_file_tag!(),
    ", u.place
    FROM unindexed u CROSS JOIN events e ON e.id = u.id
    CROSS JOIN topic_events t
        ON t.topic = u.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE u.seq > ?1 AND NOT ",
    is_erased!(),
    " ORDER BY u.seq LIMIT ?2"
);

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[TOTAL, WAITING];

/// Returns up to `limit` queued posts after the queue position `after`.
pub(super) fn waiting(
    conn: &Connection,
    after: i64,
    limit: usize,
) -> rusqlite::Result<Vec<Waiting>> {
    let read = |row: &Row<'_>| {
        let order = event_order(row)?;
        Ok(Waiting {
            order,
            kind: row.get(3)?,
            content: row.get(4)?,
            topic: TopicId(row.get(5)?),
            seq: row.get(6)?,
            files: files::of_event(conn, order.id, row.get(7)?)?,
            indexed_at: row.get(8)?,
        })
    };
    sql::rows(conn, WAITING, params![after, to_column(limit as u64)], read)
}
