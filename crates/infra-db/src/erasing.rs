//! Selects the events that are to be erased.
//!
//! Owns the queue of deleted events and the queries for those that are due; `writer::erasing`
//! erases them. Must never select an event that has neither expired nor been deleted by its author,
//! except in the copy for a backup.

use kukuri_domain::{
    AuthorId, EventId, SignedEvent, TopicId, UnixMs, entry::EntryRank, limits::EVENT_FUTURE_MS_MAX,
};
use kukuri_ports::{QUEUED_MS_LEAST, erasable_until};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{event_id, ids_column, signed_event, to_column},
    expiry::{end, has_end},
    kinds::kinds,
    sql,
};

/// The most events of each category that one transaction erases. A local post may have to wait for
/// that transaction. A smaller batch writes more, because each changes pages all over the indexes.
const BATCH: u32 = 128;

/// The same in the copy for a backup, for which nobody else waits.
const BACKUP_BATCH: u32 = 2_048;

/// Whether the event in `e` was erased. See `SignedEvent::is_erased`.
macro_rules! is_erased {
    () => {
        "(e.sig = zeroblob(64))"
    };
}

pub(crate) use is_erased;

/// Tests whether the event `e` has one of the `ERASABLE_KINDS`. It repeats the condition of the
/// index `events_expiring`, so that SQLite uses the index.
macro_rules! is_erasable {
    () => {
        concat!(
            "(e.kind IN ",
            kinds!(posts),
            " OR e.kind IN ",
            kinds!(other_erasable),
            ")"
        )
    };
}

/// The rows `t` of the event in `e`, in all topics.
macro_rules! holders {
    () => {
        " topic_totals totals CROSS JOIN topic_events t
            ON t.topic = totals.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id "
    };
}

const QUEUE: &str = concat!(
    "
    INSERT INTO erase_queue (id, topic, author, ended_at, queued_at, is_own)
    SELECT e.id, t.topic, e.author, b.at, ?4, ?5 FROM events e
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    CROSS JOIN taken_back b ON b.topic = ?1 AND b.target = e.id AND b.author = e.author
    WHERE e.id = ?2 AND e.author = ?3 AND b.at >= e.created_at * 1000 + e.ms AND ",
    is_erasable!(),
    " AND NOT ",
    is_erased!(),
    "
    ON CONFLICT DO UPDATE SET
        ended_at = min(ended_at, excluded.ended_at), is_own = is_own OR excluded.is_own"
);

const QUEUE_WRITE: &str = "
    INSERT INTO erase_queue (id, topic, author, ended_at, queued_at, is_own) VALUES (?1, ?2, ?3, ?4, ?5, ?6)
    ON CONFLICT DO UPDATE SET ended_at = excluded.ended_at, is_own = is_own OR excluded.is_own";

const DEQUEUE: &str = "DELETE FROM erase_queue WHERE topic = ?1 AND id = ?2";

// Selects the queued events that are due. If `queued_at` lies in the future, the clock has been set
// back since, and the row does not wait any longer. A write to an entry that was queued long before
// its end is erased only when a second clock confirms that end.
const DELETED: &str = concat!(
    "
    SELECT e.* FROM erase_queue q CROSS JOIN events e ON e.id = q.id
    WHERE q.ended_at <= ?1 AND NOT (q.queued_at > ?2 AND q.queued_at <= ?3)
        AND (e.kind <> ",
    kinds!(entry),
    " OR q.ended_at <= max(?5, q.queued_at + ?6))
        AND NOT EXISTS (SELECT 1 FROM",
    holders!(),
    "WHERE t.until IS NULL OR t.until > ?1)
    LIMIT ?4"
);

const EXPIRED: &str = concat!(
    "SELECT e.* FROM events e WHERE ",
    is_erasable!(),
    " AND ",
    has_end!("e."),
    " AND ",
    end!("e."),
    " <= ?1 / 1000"
);

const REPLACED: &str = "
    SELECT e.* FROM entry_writes w
    CROSS JOIN topic_events t
        ON t.topic = w.topic AND t.created_at = w.ms / 1000 AND t.ms = w.ms % 1000 AND t.id = w.id
    CROSS JOIN events e ON e.id = w.id
    WHERE w.topic = ?1 AND w.key >= ?2 AND w.key < ?3 AND t.replaced_at IS NOT NULL AND t.until <= ?4
    LIMIT ?5";

const HOLDERS: &str = concat!(
    "SELECT t.topic FROM events e CROSS JOIN",
    holders!(),
    "WHERE e.id = ?1"
);

// The next three statements scan the whole queue. It is small: it holds the deleted messages of a
// few minutes, and the values of up to 30 days.
const DELETERS: &str = "SELECT DISTINCT topic, author FROM erase_queue WHERE NOT is_own";
const SPARE: &str = "
    INSERT OR IGNORE INTO spared_deletions (topic, id)
    SELECT topic, id FROM erase_queue WHERE topic = ?1 AND author = ?2 AND NOT is_own";
const CANCEL: &str = "DELETE FROM erase_queue WHERE topic = ?1 AND author = ?2 AND NOT is_own";

const SPARED: &str = "
    SELECT id FROM spared_deletions
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)";

const FORGET_SPARED: &str = "DELETE FROM spared_deletions WHERE topic = ?1 AND id = ?2";

// Goes through the edits of a topic.
const STRAY_EDITS: &str = concat!(
    "
    SELECT c.id FROM edits c
    CROSS JOIN deletions p ON p.topic = c.topic AND p.target = c.target AND p.author = c.author
    CROSS JOIN events e ON e.id = c.target AND e.author = c.author
    WHERE c.topic = ?1 AND c.author = ?2
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = c.topic AND d.target = c.id AND d.author = c.author)
        AND (EXISTS (SELECT 1 FROM erase_queue q WHERE q.id = e.id AND q.topic = c.topic) OR ",
    is_erased!(),
    ")"
);

/// The edits, reactions, small copies and pointers of the post `?2`. A small copy has the time of its post. A pointer
/// has the same kind and no content, and is one millisecond later.
const PARTS: &str = concat!("
    SELECT e.* FROM events e WHERE e.id IN (
        SELECT id FROM edits WHERE topic = ?1 AND target = ?2
        UNION ALL SELECT id FROM reactions WHERE topic = ?1 AND target = ?2
        UNION ALL SELECT c.id FROM events p
            CROSS JOIN topic_events t ON t.topic = ?1 AND t.created_at = p.created_at AND t.ms = p.ms
            CROSS JOIN events c ON c.id = t.id
            WHERE p.id = ?2 AND c.author = p.author AND c.content <> '' AND c.kind = ", kinds!(small_copy), "
        UNION ALL SELECT c.id FROM events p
            CROSS JOIN topic_events t
                ON t.topic = ?1 AND t.created_at = p.created_at + (p.ms + 1) / 1000 AND t.ms = (p.ms + 1) % 1000
            CROSS JOIN events c ON c.id = t.id
            WHERE p.id = ?2 AND c.author = p.author AND c.content = '' AND c.kind = ", kinds!(small_copy), ")");

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[QUEUE, DELETED, EXPIRED, REPLACED, HOLDERS, PARTS, SPARED];

/// The criteria by which a batch is selected.
#[derive(Clone)]
pub(crate) enum Selection {
    /// See `Erasing::erase_ended`.
    Ended {
        now: UnixMs,
        agreed_now: Option<UnixMs>,
    },
    /// See `Erasing::erase_replaced`.
    Replaced {
        topic: TopicId,
        prefix: String,
        until: UnixMs,
    },
}

/// The events of one transaction. An event may be in it twice.
#[derive(Default)]
pub(crate) struct Batch {
    /// Events whose content is erased, but whose rows stay.
    pub(crate) deleted: Vec<SignedEvent>,
    /// Events that are removed from the given topic altogether.
    pub(crate) removed: Vec<(TopicId, SignedEvent)>,
}

impl Batch {
    pub(crate) fn select(conn: &Connection, selection: &Selection) -> rusqlite::Result<Self> {
        let mut batch = Self::default();
        match selection {
            Selection::Ended { now, agreed_now } => {
                let agreed_until = agreed_now.map(|agreed| erasable_until(agreed.min(*now)));
                if let Some(until) = agreed_until {
                    for event in list_expired(conn, until, BATCH, |_| true)? {
                        batch.remove_everywhere(conn, &event)?;
                    }
                }
                batch.deleted = list_deleted(conn, *now, agreed_until, BATCH)?;
            }
            Selection::Replaced {
                topic,
                prefix,
                until,
            } => {
                // The byte 0xff does not occur in UTF-8, so this sorts after every key with the
                // prefix.
                let end = [prefix.as_bytes(), &[0xff]].concat();
                let values = params![topic.0, prefix.as_bytes(), end, to_column(until.0), BATCH];
                let read = |row: &Row<'_>| Ok((*topic, signed_event(row)?));
                batch.removed = sql::rows(conn, REPLACED, values, read)?;
            }
        }
        Ok(batch)
    }

    /// Selects the next events that a backup leaves out, including those whose end is still to
    /// come.
    pub(crate) fn select_for_backup(conn: &Connection) -> rusqlite::Result<Self> {
        let mut batch = Self {
            deleted: list_deleted(conn, UnixMs(u64::MAX), None, BACKUP_BATCH)?,
            removed: Vec::new(),
        };
        for event in list_ending_messages(conn)? {
            for topic in list_holders(conn, event.id())? {
                let parts = sql::rows(conn, PARTS, [topic.0, event.id().0], signed_event)?;
                let all = parts.into_iter().chain([event.clone()]);
                batch.removed.extend(all.map(|event| (topic, event)));
            }
        }
        Ok(batch)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.deleted.is_empty() && self.removed.is_empty()
    }

    fn remove_everywhere(
        &mut self,
        conn: &Connection,
        event: &SignedEvent,
    ) -> rusqlite::Result<()> {
        for topic in list_holders(conn, event.id())? {
            self.removed.push((topic, event.clone()));
        }
        Ok(())
    }
}

/// Queues an event of `author` for erasing, if the topic holds both the event and its deletion.
pub(crate) fn queue(
    conn: &Connection,
    (topic, id): (TopicId, EventId),
    author: AuthorId,
    now: UnixMs,
    is_own: bool,
) -> rusqlite::Result<()> {
    let values = params![topic.0, id.0, author.0, to_column(now.0), is_own];
    if sql::execute(conn, QUEUE, values)? > 0 {
        sql::execute(conn, FORGET_SPARED, [topic.0, id.0])?;
    }
    Ok(())
}

/// Queues a write to an entry, which leaves the sync set at `end`.
pub(crate) fn queue_write(
    conn: &Connection,
    topic: TopicId,
    EntryRank { id, author, .. }: EntryRank,
    end: UnixMs,
    now: UnixMs,
    is_own: bool,
) -> rusqlite::Result<()> {
    let (end, now) = (to_column(end.0), to_column(now.0));
    let values = params![id.0, topic.0, author.0, end, now, is_own];
    sql::execute(conn, QUEUE_WRITE, values)?;
    sql::execute(conn, FORGET_SPARED, [topic.0, id.0]).map(drop)
}

/// Takes an event out of the queue, because its deletion is gone.
pub(crate) fn dequeue(conn: &Connection, topic: TopicId, id: EventId) -> rusqlite::Result<()> {
    sql::execute(conn, DEQUEUE, [topic.0, id.0]).map(drop)
}

/// See `Erasing::cancel_erasing`.
pub(crate) fn cancel(conn: &Connection, topic: TopicId, author: AuthorId) -> rusqlite::Result<()> {
    sql::execute(conn, SPARE, [topic.0, author.0])?;
    sql::execute(conn, CANCEL, [topic.0, author.0]).map(drop)
}

/// See `Erasing::list_spared`.
pub(crate) fn list_spared(
    conn: &Connection,
    topic: TopicId,
    ids: &[EventId],
) -> rusqlite::Result<Vec<EventId>> {
    sql::rows(conn, SPARED, params![topic.0, ids_column(ids)], event_id)
}

/// See `Erasing::list_deleters`.
pub(crate) fn list_deleters(conn: &Connection) -> rusqlite::Result<Vec<(TopicId, AuthorId)>> {
    let read = |row: &Row<'_>| Ok((TopicId(row.get(0)?), AuthorId(row.get(1)?)));
    sql::rows(conn, DELETERS, [], read)
}

/// See `Erasing::list_stray_edits`.
pub(crate) fn list_stray_edits(
    conn: &Connection,
    topic: TopicId,
    author: AuthorId,
) -> rusqlite::Result<Vec<EventId>> {
    sql::rows(conn, STRAY_EDITS, [topic.0, author.0], event_id)
}

/// The topics that hold an event.
pub(crate) fn list_holders(conn: &Connection, id: EventId) -> rusqlite::Result<Vec<TopicId>> {
    sql::rows(conn, HOLDERS, [id.0], |row| row.get(0).map(TopicId))
}

/// Lists the next posts, edits and reactions that have an expiration. It works on every schema.
pub(crate) fn list_ending_messages(conn: &Connection) -> rusqlite::Result<Vec<SignedEvent>> {
    list_expired(
        conn,
        UnixMs(u64::MAX),
        BACKUP_BATCH,
        SignedEvent::is_message_part,
    )
}

fn list_deleted(
    conn: &Connection,
    now: UnixMs,
    agreed_until: Option<UnixMs>,
    limit: u32,
) -> rusqlite::Result<Vec<SignedEvent>> {
    let until = to_column(erasable_until(now).0);
    let lately = to_column(now.0.saturating_sub(QUEUED_MS_LEAST));
    let agreed_until = to_column(agreed_until.unwrap_or_default().0);
    let ahead = to_column(EVENT_FUTURE_MS_MAX);
    let values = params![until, lately, to_column(now.0), limit, agreed_until, ahead];
    sql::rows(conn, DELETED, values, signed_event)
}

fn list_expired(
    conn: &Connection,
    until: UnixMs,
    limit: u32,
    is_meant: impl Fn(&SignedEvent) -> bool,
) -> rusqlite::Result<Vec<SignedEvent>> {
    let mut statement = conn.prepare_cached(EXPIRED)?;
    let events = statement.query_map([to_column(until.0)], signed_event)?;
    // The SQL reads a non-numeric tag as time 0, so check each event again.
    let stays = |event: &SignedEvent| !event.has_expired(until) || !is_meant(event);
    let events = events.filter(|event| !event.as_ref().is_ok_and(stays));
    events.take(limit as usize).collect()
}
