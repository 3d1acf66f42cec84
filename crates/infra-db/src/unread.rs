//! The queries for unread posts.
//!
//! The writer keeps two counters for each topic: the posts after the read mark, and the late posts.
//! These queries subtract the posts that do not count as unread, and must never scan all the
//! others.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, EventId, TopicId};
use kukuri_ports::{Reading, Readings, StoredPost};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{event_id, ids_column, number},
    expiry::{ended_posts, has_expired, is_there},
    posts::View,
    sql,
};

/// Whether the author of the post `e`, which stands at `t`, has deleted it.
macro_rules! is_deleted {
    () => {
        "EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = t.topic AND d.target = t.id AND d.author = e.author)"
    };
}

// The counter includes all authors, so subtract the posts of the reader and of muted people.
const AFTER_MARK: &str = "
    SELECT s.unread
        - (SELECT COUNT(*) FROM author_posts p
            WHERE p.topic = s.topic AND p.author = ?2
                AND (p.created_at, p.ms, p.id) > (s.read_at, s.read_ms, s.read_id))
        - (SELECT COUNT(*) FROM muted m CROSS JOIN author_posts p
            ON p.topic = s.topic AND p.author = m.author
                AND (p.created_at, p.ms, p.id) > (s.read_at, s.read_ms, s.read_id)
            WHERE m.author <> ?2)
    FROM topic_totals s
    WHERE s.topic = ?1";

/// Counts the deleted or expired posts among those that `AFTER_MARK` counts.
pub(crate) const ENDED_AFTER_MARK: &str = concat!(
    "
    SELECT COUNT(*) FROM topic_totals s
    CROSS JOIN topic_events t
        ON t.topic = s.topic AND (t.created_at, t.ms, t.id) > (s.read_at, s.read_ms, s.read_id)
    CROSS JOIN events e ON e.id = t.id
    WHERE s.topic = ?1 AND t.is_post AND t.until IS NOT NULL
        AND e.author <> ?2 AND e.author NOT IN (SELECT author FROM muted)
        AND (",
    is_deleted!(),
    " OR ",
    has_expired!("e.", "t.", "?3"),
    ")"
);

const LATE: &str = concat!(
    "
    SELECT posts - (
        SELECT COUNT(*) FROM events e
        CROSS JOIN late_posts l
            ON l.topic = ?1 AND l.created_at = e.created_at AND l.ms = e.ms AND l.id = e.id
        WHERE ",
    ended_posts!("e.", "?2"),
    ")
    FROM late_totals WHERE topic = ?1"
);

const LATE_POSTS: &str = "
    SELECT id FROM late_posts WHERE topic = ?1 ORDER BY created_at, ms, id LIMIT ?2";

const AMONG: &str = concat!(
    "
    SELECT e.id FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    CROSS JOIN topic_totals s ON s.topic = t.topic
    WHERE t.is_post AND e.author <> ?3 AND e.author NOT IN (SELECT author FROM muted)
        AND ((t.created_at, t.ms, t.id) > (s.read_at, s.read_ms, s.read_id)
            OR EXISTS (SELECT 1 FROM late_posts l
                WHERE l.topic = t.topic AND l.created_at = t.created_at AND l.ms = t.ms AND l.id = t.id))
        AND NOT ",
    is_deleted!(),
    " AND ",
    is_there!("e.", "t.", "?4"),
);

const READINGS: &str = "SELECT topic, device, reading FROM readings";

const READINGS_OF: &str = "SELECT topic, device, reading FROM readings WHERE topic = ?1";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[AFTER_MARK, ENDED_AFTER_MARK, LATE, LATE_POSTS, AMONG];

impl View {
    /// The numbers of unread posts after the read mark, and of late ones.
    pub(crate) fn count_unread(self, conn: &Connection) -> rusqlite::Result<(u64, u64)> {
        let count = |query, values: &[&dyn rusqlite::ToSql]| -> rusqlite::Result<u64> {
            Ok(sql::first(conn, query, values, |row| number(row, 0))?.unwrap_or(0))
        };
        let after = count(AFTER_MARK, params![self.topic.0, self.reader.0])?;
        let values = params![self.topic.0, self.reader.0, self.now];
        let ended = if after == 0 {
            0
        } else {
            count(ENDED_AFTER_MARK, values)?
        };
        let late = count(LATE, params![self.topic.0, self.now])?;
        // Saturate, because the counts come from different snapshots.
        Ok((after.saturating_sub(ended), late))
    }

    /// See `Timeline::late_posts`.
    pub(crate) fn late_posts(
        self,
        conn: &Connection,
        limit: u32,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        let ids = sql::rows(conn, LATE_POSTS, params![self.topic.0, limit], event_id)?;
        let mut posts = self.of_ids(conn, &BTreeSet::from_iter(ids))?;
        posts.sort_by_key(|post| post.event.order());
        Ok(posts)
    }

    /// See `Timeline::unread_among`.
    pub(crate) fn unread_among(
        self,
        conn: &Connection,
        ids: &[EventId],
    ) -> rusqlite::Result<BTreeSet<EventId>> {
        let values = params![self.topic.0, ids_column(ids), self.reader.0, self.now];
        Ok(BTreeSet::from_iter(sql::rows(
            conn, AMONG, values, event_id,
        )?))
    }
}

/// See `PreferenceStore::readings`.
pub(crate) fn readings(conn: &Connection) -> rusqlite::Result<Readings> {
    Ok(Readings::from_iter(sql::rows(conn, READINGS, [], reading)?))
}

/// The readings of one topic, by device.
pub(crate) fn readings_of(
    conn: &Connection,
    topic: TopicId,
) -> rusqlite::Result<BTreeMap<Option<DeviceId>, Reading>> {
    let readings = sql::rows(conn, READINGS_OF, [topic.0], reading)?.into_iter();
    Ok(readings
        .map(|((_, device), reading)| (device, reading))
        .collect())
}

fn reading(row: &Row<'_>) -> rusqlite::Result<((TopicId, Option<DeviceId>), Reading)> {
    // This device's own reading has no id.
    let device = row.get_ref(1)?.as_blob()?.try_into().ok().map(DeviceId);
    let reading = serde_json::from_str(row.get_ref(2)?.as_str()?).map_err(sql::damaged)?;
    Ok(((TopicId(row.get(0)?), device), reading))
}
