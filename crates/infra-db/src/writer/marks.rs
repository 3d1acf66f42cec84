//! The read mark of each topic, and what each device has read there.
//!
//! Owns the number of posts after the mark; the unread ones before it are in `late`. Must never move a mark back
//! over a post of somebody else.

use std::collections::{BTreeMap, btree_map::Entry};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, EventOrder, TopicId, UnixMs, event::is_post,
    limits::EVENT_FUTURE_MS_MAX,
};
use kukuri_ports::{LISTED_POSTS_MAX, LISTED_POSTS_MIN, Reading};
use rusqlite::{Connection, Row, params};

use super::{events::Candidate, late};
use crate::{
    convert::{BEFORE_ALL, event_order, mark_of, position_of, to_column},
    sql, unread,
};

const MARK: &str = "
    SELECT read_at, read_ms, read_id FROM topic_totals WHERE topic = ?1 AND read_at >= 0";

const SET_MARK: &str = "
    INSERT INTO topic_totals (topic, read_at, read_ms, read_id) VALUES (?1, ?2, ?3, ?4)
    ON CONFLICT (topic) DO UPDATE SET
        read_at = excluded.read_at, read_ms = excluded.read_ms, read_id = excluded.read_id";

const AFTER: &str = "
    SELECT COUNT(*) FROM topic_events
    WHERE topic = ?1 AND is_post AND (created_at, ms, id) > (?2, ?3, ?4)";

const SET_UNREAD: &str = "UPDATE topic_totals SET unread = ?2 WHERE topic = ?1";

/// Selects the newest post up to a position, skipping own posts that are dated after `?5`.
const TRUSTED: &str = "
    SELECT t.created_at, t.ms, t.id FROM topic_events t
    WHERE t.topic = ?1 AND t.is_post AND (t.created_at, t.ms, t.id) <= (?2, ?3, ?4)
        AND (t.created_at * 1000 + t.ms <= ?5
            OR NOT EXISTS (SELECT 1 FROM own_events o
                WHERE o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id))
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC LIMIT 1";

/// Selects the posts between two positions whose author is not `?8`, newest first.
const PASSED: &str = "
    SELECT t.created_at, t.ms, t.id, e.author FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.is_post AND e.author IS NOT ?8
        AND (t.created_at, t.ms, t.id) > (?2, ?3, ?4) AND (t.created_at, t.ms, t.id) <= (?5, ?6, ?7)
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC LIMIT ?9";

const SET_READING: &str =
    "INSERT OR REPLACE INTO readings (topic, device, reading) VALUES (?1, ?2, ?3)";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[MARK, AFTER, SET_UNREAD, TRUSTED, PASSED];

/// The stored read mark; `None` if the topic was never read.
pub(super) fn read_mark(conn: &Connection, topic: TopicId) -> rusqlite::Result<Option<EventOrder>> {
    sql::first(conn, MARK, [topic.0], event_order)
}

/// The read marks of the topics that get posts, by topic. They must be read before those posts are inserted.
pub(super) type MarksBefore = BTreeMap<TopicId, Option<EventOrder>>;

/// Reads the mark of each topic that gets a post, and moves it back if it rests on own posts that
/// are dated ahead.
pub(super) fn before_arrivals(
    conn: &Connection,
    candidates: &[Candidate<'_>],
) -> rusqlite::Result<MarksBefore> {
    let mut before = MarksBefore::new();
    for post in candidates.iter().filter(|it| is_post(it.event.kind())) {
        if let Entry::Vacant(unknown) = before.entry(post.topic) {
            let marks = Marks {
                conn,
                topic: post.topic,
                user: None,
                now: post.received_at,
            };
            let stored = read_mark(conn, post.topic)?;
            let mark = *unknown.insert(marks.trusted(stored)?);
            if mark != stored {
                marks.set(mark)?;
            }
        }
    }
    Ok(before)
}

/// The read mark of one topic, for one write.
pub(super) struct Marks<'a> {
    pub(super) conn: &'a Connection,
    pub(super) topic: TopicId,
    pub(super) user: Option<AuthorId>,
    pub(super) now: UnixMs,
}

impl Marks<'_> {
    /// See `PreferenceStore::mark_read`.
    pub(super) fn mark_read(
        &self,
        up_to: EventOrder,
        seen: Option<&[EventId]>,
    ) -> rusqlite::Result<()> {
        let stored = read_mark(self.conn, self.topic)?;
        let earlier = self.trusted(stored)?;
        let mut read = late::clear_up_to(self.conn, self.topic, up_to, seen)?;
        let passed = self.passed(earlier, up_to, LISTED_POSTS_MAX + 1)?;
        read.extend(passed.into_iter().rev().map(|(post, _)| post));
        let mut readings = unread::readings_of(self.conn, self.topic)?;
        if let Some(behind) = earlier.min(Some(up_to)) {
            let room = LISTED_POSTS_MIN.saturating_sub(read.len());
            let mut history = self.history_up_to(behind, room)?;
            history.retain(|post| {
                seen.is_none_or(|seen| seen.contains(&post.id))
                    && !readings.values().any(|it| it.lists(post.id))
            });
            read.splice(..0, history);
        }
        let read = &read[read.len().saturating_sub(LISTED_POSTS_MAX + 1)..];
        let mark = self.trusted(earlier.max(Some(up_to)))?;
        if mark != stored {
            self.set(mark)?;
        }
        let Some(mark) = mark else {
            return Ok(());
        };
        let own = readings.remove(&None);
        let mut own = own.unwrap_or_else(|| Reading::first(earlier, mark));
        own.record(mark, read);
        self.store(None, &own)
    }

    /// See `PreferenceStore::merge_reading`.
    pub(super) fn merge(
        &self,
        device: Option<DeviceId>,
        reading: &Reading,
    ) -> rusqlite::Result<()> {
        let stored = read_mark(self.conn, self.topic)?;
        let ours = self.trusted(stored)?;
        let known = unread::readings_of(self.conn, self.topic)?;
        let earlier = device.and_then(|_| known.get(&device));
        let missed_before = reading.missed_before(earlier, ours, self.now);
        let missed_before = missed_before.unwrap_or_default();
        late::end_history(self.conn, self.topic, missed_before)?;
        late::clear_read(self.conn, self.topic, reading, missed_before)?;
        if device.is_some() {
            self.store(device, reading)?;
        }
        let theirs = reading.mark(self.now);
        if let Some(theirs) = theirs {
            // Start after the history, so that its posts are not read from the disk at all.
            let end = late::history_end(self.conn, self.topic, self.now)?.max(missed_before);
            let from = ours.max(Some(EventOrder::before(end)));
            let passed = self.passed(from, theirs, usize::MAX)?;
            late::add(self.conn, self.topic, passed, self.now)?;
        }
        let mark = ours.max(theirs);
        if mark != stored {
            self.set(mark)?;
        }
        Ok(())
    }

    /// Returns `mark`, unless it rests on own posts that are dated ahead. Then it returns the last
    /// post before those.
    fn trusted(&self, mark: Option<EventOrder>) -> rusqlite::Result<Option<EventOrder>> {
        let Some(ahead) = mark.filter(|mark| mark.at().is_ahead_of(self.now)) else {
            return Ok(mark);
        };
        let (created_at, ms, id) = position_of(ahead);
        let latest = to_column(self.now.0.saturating_add(EVENT_FUTURE_MS_MAX));
        let values = params![self.topic.0, created_at, ms, id, latest];
        sql::first(self.conn, TRUSTED, values, event_order)
    }

    /// Stores the mark, and recounts the posts after it. Usually there are none.
    fn set(&self, mark: Option<EventOrder>) -> rusqlite::Result<()> {
        let (created_at, ms, id) = mark.map_or(BEFORE_ALL, mark_of);
        let values = params![self.topic.0, created_at, ms, id];
        sql::execute(self.conn, SET_MARK, values)?;
        let after: Option<i64> = sql::first(self.conn, AFTER, values, |row| row.get(0))?;
        sql::execute(self.conn, SET_UNREAD, params![self.topic.0, after]).map(drop)
    }

    /// The newest `limit` posts of others that a mark passes between two positions, newest first.
    fn passed(
        &self,
        from: Option<EventOrder>,
        to: EventOrder,
        limit: usize,
    ) -> rusqlite::Result<Vec<(EventOrder, AuthorId)>> {
        let from = from.map_or(BEFORE_ALL, mark_of);
        let to = position_of(to);
        let user = self.user.map(|user| user.0);
        let limit = to_column(limit as u64);
        let values = params![
            self.topic.0,
            from.0,
            from.1,
            from.2,
            to.0,
            to.1,
            to.2,
            user,
            limit
        ];
        let post = |row: &Row<'_>| Ok((event_order(row)?, AuthorId(row.get(3)?)));
        sql::rows(self.conn, PASSED, values, post)
    }

    /// Returns the posts of other people that count as history, among the newest `limit` posts up
    /// to a position, oldest first.
    fn history_up_to(&self, to: EventOrder, limit: usize) -> rusqlite::Result<Vec<EventOrder>> {
        let end = late::history_end(self.conn, self.topic, self.now)?;
        // Own posts count towards the limit, or this would go through all of them.
        let of_anybody = Self {
            user: None,
            ..*self
        };
        let newest = of_anybody.passed(None, to, limit)?.into_iter().rev();
        let history = newest.filter(|(post, by)| post.at() < end && Some(*by) != self.user);
        Ok(history.map(|(post, _)| post).collect())
    }

    fn store(&self, device: Option<DeviceId>, reading: &Reading) -> rusqlite::Result<()> {
        let device = device.map_or(Vec::new(), |device| device.0.to_vec());
        let reading = serde_json::to_string(reading).map_err(sql::damaged)?;
        sql::execute(
            self.conn,
            SET_READING,
            params![self.topic.0, device, reading],
        )
        .map(drop)
    }
}
